package io.ordeal.jvm.hook;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the garbage collector from deciding when the weak, soft and phantom references of programs are cleared. Their
 * referents are held strongly, and only {@link #collect} clears and enqueues references, at moments that the seed decides.
 *
 * <p>If the heap is about to run out, the collector may drop all that is held. The run then goes on, but may not repeat.
 */
public final class References {
    /** Null outside of simulations. The JVM makes references while it boots, so this class has no initializer. */
    private static @Nullable Holder holder;

    private static boolean dropped;

    private References() {}

    private record Held(Reference<?> reference, Object referent) {}

    /** Subclasses in the JDK are not held, so neither is this one. */
    private static final class Holder extends SoftReference<List<Held>> {
        Holder() {
            super(new ArrayList<>());
        }
    }

    /** Shows whether an object has survived a collection. */
    private static final class Probe extends WeakReference<Object> {
        Probe(Object object) {
            super(object);
        }
    }

    /** @param kept the referent of a soft reference, which a collection does not clear */
    private record Probed(
            Probe reference, Probe referent, @Nullable Object kept) {}

    /** Members of {@link Reference}. Its public methods would not do, since programs may override them. */
    private static final class Members {
        private static final VarHandle REFERENT;
        private static final MethodHandle ENQUEUE;

        static {
            try {
                MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(Reference.class, MethodHandles.lookup());
                REFERENT = lookup.findVarHandle(Reference.class, "referent", Object.class);
                ENQUEUE = lookup.findVirtual(Reference.class, "enqueueFromPending", MethodType.methodType(void.class));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "programs cannot be simulated on Java %s, which differs from Java 25: %s"
                                .formatted(Runtime.version(), e),
                        e);
            }
        }

        static void set(Reference<?> reference, @Nullable Object referent) {
            REFERENT.set(reference, referent);
        }

        static void enqueue(Reference<?> reference) {
            try {
                ENQUEUE.invoke(reference);
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** A simulation begins. Lets go of what an earlier one has held. */
    public static void begin() {
        holder = new Holder();
        dropped = false;
    }

    /** A simulation has ended. Returns whether the collector has dropped what was held, for lack of memory. */
    public static boolean end() {
        boolean wasDropped = dropped || (holder != null && holder.refersTo(null));
        holder = null;
        return wasDropped;
    }

    /** Is called by the constructor of each reference. */
    public static void created(Reference<?> reference, @Nullable Object referent) {
        if (holder != null && referent != null && isVisible(reference.getClass()) && Machine.isSimulated()) {
            held().add(new Held(reference, referent));
        }
    }

    /** Other subclasses in the JDK belong to caches, thread-local variables and cleaners, and programs cannot see them. */
    private static boolean isVisible(Class<?> type) {
        return type == WeakReference.class
                || type == SoftReference.class
                || type == PhantomReference.class
                || type.getModule() != Reference.class.getModule()
                || type.getName().equals("java.util.WeakHashMap$Entry");
    }

    private static List<Held> held() {
        List<Held> all = holder == null ? null : holder.get();
        if (all != null) {
            return all;
        }
        dropped = true;
        holder = new Holder();
        return held();
    }

    /** Collects garbage. Then clears the weak and phantom references to it, and enqueues them in the order of their creation. */
    public static void collect() {
        List<Probed> all = detach();
        Runtime.getRuntime().gc();
        for (Probed probed : all) {
            Object referent = probed.referent().get();
            if (probed.reference().get() instanceof Reference<?> reference) {
                if (referent == null) {
                    Members.enqueue(reference);
                } else {
                    Members.set(reference, referent);
                    held().add(new Held(reference, referent));
                }
            }
        }
    }

    /** Takes the referents out of the references, so that the JDK's own thread enqueues none of them. */
    @SuppressWarnings("unchecked") // Only the identity of the referent matters.
    private static List<Probed> detach() {
        var all = new ArrayList<Probed>();
        List<Held> before = List.copyOf(held());
        held().clear();
        for (Held each : before) {
            if (((Reference<Object>) each.reference()).refersTo(each.referent())) {
                Object kept = each.reference() instanceof SoftReference ? each.referent() : null;
                all.add(new Probed(new Probe(each.reference()), new Probe(each.referent()), kept));
                Members.set(each.reference(), null);
            }
        }
        return all;
    }
}
