package io.ordeal.jvm.disk;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A folder, which stays the same when it or a folder above it is renamed. */
final class Folder implements Inode {

    /** The folders in it that have been asked for. */
    private final Map<Path, Folder> children = new TreeMap<>();

    private @Nullable Folder parent;

    /** Its name in its parent; the whole path if it has none. */
    private Path name;

    Folder(Path name) {
        this.name = name;
    }

    /** Returns where it is now. */
    Path path() {
        return parent == null ? name : parent.path().resolve(name);
    }

    /** Returns the folder with a name in this one. */
    Folder child(Path childName) {
        Folder child = children.get(childName);
        if (child == null) {
            child = new Folder(childName);
            child.moveTo(this, childName);
        }
        return child;
    }

    /** Gives it another place, where it replaces any other folder. */
    void moveTo(Folder newParent, Path newName) {
        detach();
        parent = newParent;
        name = newName;
        newParent.children.put(newName, this);
    }

    /** Frees its name. */
    void detach() {
        if (parent != null) {
            parent.children.remove(name, this);
        }
    }
}
