package io.ordeal.lab.bugs;

import io.ordeal.server.keys.Child;
import io.ordeal.server.keys.Command;
import io.ordeal.server.keys.Directory;
import io.ordeal.server.keys.Found;
import io.ordeal.server.keys.Key;
import io.ordeal.server.keys.KeySpace;
import io.ordeal.server.keys.Query;
import io.ordeal.server.keys.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Commands that do something else than they should. */
public final class WrongCommands {

    private WrongCommands() {}

    /** Returns what a directory contains; nothing if the key is none. */
    public static List<Child> children(KeySpace keys, Key key) {
        var children = new ArrayList<Child>();
        if (keys.read(new Query(key, true)) instanceof Found found && found.node() instanceof Directory directory) {
            directory.forEach(children::add);
        }
        return children;
    }

    /** Returns the command that gives a key that is created in order this number as its name. */
    public static Command named(Command.CreateInOrder create, long number) {
        Text name = Text.of(String.format(Locale.ROOT, "%020d", number));
        return new Command.Set(create.key().child(name), create.value(), create.expires());
    }
}
