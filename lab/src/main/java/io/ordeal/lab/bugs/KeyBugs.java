package io.ordeal.lab.bugs;

import static io.ordeal.lab.bugs.SeededBug.change;

import io.ordeal.server.keys.Applied;
import io.ordeal.server.keys.Child;
import io.ordeal.server.keys.Command;
import io.ordeal.server.keys.Command.Extent;
import io.ordeal.server.keys.Condition;
import io.ordeal.server.keys.File;
import io.ordeal.server.keys.Key;
import io.ordeal.server.keys.KeyError;
import io.ordeal.server.keys.KeyEvent;
import io.ordeal.server.keys.KeySpace;
import io.ordeal.server.keys.Text;
import java.util.List;
import java.util.Optional;
import net.bytebuddy.asm.Advice;

/** Bugs of the key space: commands that do not do what clients rely on. */
@SuppressWarnings("UnusedVariable") // What advice assigns to its parameters, the instrumented method reads.
final class KeyBugs {

    static final List<SeededBug> ALL = List.of(
            new SeededBug(
                    "delete-ignores-condition",
                    "A compare-and-delete deletes the key whatever its value.",
                    "etcd v2 API: compareAndDelete",
                    "element of a queue that is taken twice, or lost",
                    change("keys.KeySpace", "compareAndDelete", DeletesAnyway.class)),
            new SeededBug(
                    "swap-ignores-index",
                    "A compare-and-swap with a condition on the index always succeeds.",
                    "etcd v2 API: compareAndSwap",
                    "lost update",
                    change("keys.Condition", "failure", WithoutIndex.class)),
            new SeededBug(
                    "names-counted",
                    "Names keys that are created in order after the number of keys in the directory.",
                    "etcd v2 API: in-order keys",
                    "name twice, and a lost element",
                    change("keys.KeySpace", "apply", NamesByCount.class)),
            new SeededBug(
                    "create-overwrites",
                    "Creating a key that must not exist overwrites it if it does.",
                    "etcd v2 API: prevExist=false",
                    "lock with two holders",
                    change("keys.KeySpace", "apply", CreateIsSet.class)),
            new SeededBug(
                    "recursive-delete-incomplete",
                    "Deleting a directory leaves the last key in it.",
                    "etcd v2 API: recursive delete",
                    "deleted key that is still there",
                    change("keys.KeySpace", "apply", LeavesLastKey.class)));

    private KeyBugs() {}

    static final class DeletesAnyway {
        @Advice.OnMethodExit
        static void exit(
                @Advice.This KeySpace keys,
                @Advice.Argument(0) Key key,
                @Advice.Return(readOnly = false) Applied applied) {
            if (applied.result() instanceof KeyError) {
                applied = keys.apply(new Command.Delete(key, Command.Extent.FILE));
            }
        }
    }

    static final class WithoutIndex {
        @Advice.OnMethodExit
        static void exit(@Advice.This Condition condition, @Advice.Return(readOnly = false) Optional<Text> failure) {
            if (condition.index().isPresent()) {
                failure = Optional.empty();
            }
        }
    }

    static final class NamesByCount {
        @Advice.OnMethodEnter
        static void enter(@Advice.This KeySpace keys, @Advice.Argument(value = 0, readOnly = false) Command command) {
            if (command instanceof Command.CreateInOrder create) {
                command = WrongCommands.named(
                        create, WrongCommands.children(keys, create.key()).size() + 1);
            }
        }
    }

    static final class CreateIsSet {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) Command command) {
            if (command instanceof Command.Create create) {
                command = new Command.Set(create.key(), create.value(), create.expires());
            }
        }
    }

    static final class LeavesLastKey {
        @Advice.OnMethodExit
        static void exit(
                @Advice.This KeySpace keys,
                @Advice.Argument(0) Command command,
                @Advice.Return(readOnly = false) Applied applied) {
            if (command instanceof Command.Delete delete
                    && delete.extent() == Extent.SUBTREE
                    && applied.result() instanceof KeyEvent) {
                List<Child> children = WrongCommands.children(keys, delete.key());
                if (!children.isEmpty() && children.getLast().node() instanceof File file) {
                    Key last = delete.key().child(children.getLast().name());
                    KeySpace left = applied.next()
                            .apply(new Command.Set(last, Optional.of(file.value()), file.expires()))
                            .next();
                    applied = new Applied(left, applied.result(), applied.changes());
                }
            }
        }
    }
}
