package io.ordeal.jvm.jdk;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one subject changes in the classes of the JDK. Each change must find its place, or the JDK is refused.
 *
 * <p>A class is named as in {@code java/util/Random}. Calls and fields can also be replaced in {@code java/util/*}, which is all classes whose names begin so,
 * and in {@code *}, which is all of {@link JdkPatcher#MODULES}. A member is named as in {@code nanoTime}, {@code java/lang/System.nanoTime} or
 * {@code java/lang/System.nanoTime()J}.
 */
final class Patch {

    private final List<Replacement> replacements = new ArrayList<>();
    private final List<ClassChange> changes = new ArrayList<>();

    /** The descriptions of the changes that have found no place yet. */
    private final Set<String> missing = new TreeSet<>();

    /** The names of the members in {@link #replacements}. */
    private final Set<String> names = new TreeSet<>();

    private record Replacement(String in, String member, Predicate<CodeElement> only, CodeTransform how) {

        boolean appliesTo(String type) {
            return in.endsWith("*") ? type.regionMatches(0, in, 0, in.length() - 1) : in.equals(type);
        }

        boolean names(MemberRefEntry entry) {
            String name = entry.name().stringValue();
            if (!member.contains(name)) {
                return false;
            }
            String full = entry.owner().asInternalName() + "." + name;
            return member.equals(name)
                    || member.equals(full)
                    || member.equals(full + entry.type().stringValue());
        }

        boolean matches(CodeElement element) {
            return switch (element) {
                case InvokeInstruction call -> names(call.method()) && only.test(call);
                case FieldInstruction access -> names(access.field()) && only.test(access);
                default -> false;
            };
        }

        String description() {
            return "use of " + member + (in.equals("*") ? "" : " in " + in);
        }
    }

    /** @param how returns null if the class lacks what it changes */
    private record ClassChange(
            String type, String description, Function<ClassModel, ? extends @Nullable ClassTransform> how) {}

    /** Writes code in place of each call of a method. The code may contain the call. */
    void replaceCalls(String in, String method, BiConsumer<CodeBuilder, InvokeInstruction> how) {
        replaceCalls(in, method, _ -> true, how);
    }

    /** Writes code in place of some calls of a method. */
    void replaceCalls(
            String in,
            String method,
            Predicate<InvokeInstruction> only,
            BiConsumer<CodeBuilder, InvokeInstruction> how) {
        add(new Replacement(
                in,
                method,
                element -> element instanceof InvokeInstruction call && only.test(call),
                (code, element) -> how.accept(code, (InvokeInstruction) element)));
    }

    /** Writes code in place of some instructions that read or write a field. */
    void replaceAccesses(
            String in, String field, Predicate<FieldInstruction> only, BiConsumer<CodeBuilder, FieldInstruction> how) {
        add(new Replacement(
                in,
                field,
                element -> element instanceof FieldInstruction access && only.test(access),
                (code, element) -> how.accept(code, (FieldInstruction) element)));
    }

    private void add(Replacement replacement) {
        replacements.add(replacement);
        missing.add(replacement.description());
        String member = replacement.member().split("\\(", 2)[0];
        names.add(member.substring(member.indexOf('.') + 1));
    }

    /** Writes code at the start of a method, which is named as in {@code setDaemon(Z)V}. */
    void atStart(String type, String method, Consumer<CodeBuilder> start) {
        transformMethod(type, method, new CodeTransform() {
            @Override
            public void atStart(CodeBuilder code) {
                start.accept(code);
            }

            @Override
            public void accept(CodeBuilder code, CodeElement element) {
                code.with(element);
            }
        });
    }

    /** Writes code before each {@code return} of a method. The result is on the stack then. */
    void atReturn(String type, String method, Consumer<CodeBuilder> end) {
        transformMethod(type, method, (code, element) -> {
            if (element instanceof ReturnInstruction) {
                end.accept(code);
            }
            code.with(element);
        });
    }

    /** Changes the code of a method in any way. */
    void transformMethod(String type, String method, CodeTransform how) {
        Predicate<MethodModel> named = each -> each.code().isPresent()
                && method.equals(
                        each.methodName().stringValue() + each.methodType().stringValue());
        add(new ClassChange(
                type,
                "method " + type + "." + method,
                model -> model.methods().stream().anyMatch(named)
                        ? ClassTransform.transformingMethodBodies(named, how)
                        : null));
    }

    /** Changes a class in any way. */
    void transform(String type, ClassTransform how) {
        add(new ClassChange(type, "class " + type, _ -> how));
    }

    /** Changes a class in a way that depends on what it has. */
    void rebuild(String type, Function<ClassModel, ClassTransform> how) {
        add(new ClassChange(type, "class " + type, how));
    }

    private void add(ClassChange change) {
        changes.add(change);
        missing.add(change.description());
    }

    /** Returns the classes that are named one by one. */
    Stream<String> classes() {
        return Stream.concat(
                replacements.stream().map(Replacement::in).filter(in -> !in.endsWith("*")),
                changes.stream().map(ClassChange::type));
    }

    /** Returns the beginnings of the names of classes in which something is replaced. */
    Stream<String> prefixes() {
        return replacements.stream()
                .map(Replacement::in)
                .filter(in -> in.endsWith("*") && in.contains("/"))
                .map(in -> in.substring(0, in.length() - 1));
    }

    /** Returns the names of the methods and fields whose uses are replaced. A class that is not named and has none of them stays as it is. */
    Set<String> names() {
        return names;
    }

    Set<String> missing() {
        return missing;
    }

    /**
     * Returns a patched class; the same array if there is nothing to patch.
     *
     * @param members those that the class uses and that a patch may name
     */
    byte[] apply(ClassFile classFile, String type, byte[] original, List<MemberRefEntry> members) {
        List<Replacement> possible = replacements.stream()
                .filter(each -> each.appliesTo(type) && members.stream().anyMatch(each::names))
                .toList();
        byte[] bytes = possible.isEmpty() ? original : replace(classFile, original, possible);
        for (ClassChange change : changes) {
            if (change.type().equals(type)) {
                ClassModel model = classFile.parse(bytes);
                ClassTransform how = change.how().apply(model);
                if (how != null) {
                    missing.remove(change.description());
                    bytes = classFile.transformClass(model, how);
                }
            }
        }
        return bytes;
    }

    private byte[] replace(ClassFile classFile, byte[] bytes, List<Replacement> possible) {
        Predicate<MethodModel> concerned = method -> method.code().isPresent()
                && method.code().get().elementStream().anyMatch(element -> first(possible, element) != null);
        return classFile.transformClass(
                classFile.parse(bytes), ClassTransform.transformingMethodBodies(concerned, (code, element) -> {
                    Replacement replacement = first(possible, element);
                    if (replacement == null) {
                        code.with(element);
                    } else {
                        missing.remove(replacement.description());
                        replacement.how().accept(code, element);
                    }
                }));
    }

    private static @Nullable Replacement first(List<Replacement> possible, CodeElement element) {
        for (Replacement replacement : possible) {
            if (replacement.matches(element)) {
                return replacement;
            }
        }
        return null;
    }

    /** Writes a call of a static method of a class in {@code io.ordeal.jvm.hook}. */
    static CodeBuilder hook(CodeBuilder code, String simpleName, String method, String type) {
        return code.invokestatic(
                ClassDesc.of("io.ordeal.jvm.hook", simpleName), method, MethodTypeDesc.ofDescriptor(type));
    }

    /** Writes a call of a method of {@link io.ordeal.jvm.hook.Machine}. */
    static CodeBuilder machine(CodeBuilder code, String method, String type) {
        return hook(code, "Machine", method, type);
    }
}
