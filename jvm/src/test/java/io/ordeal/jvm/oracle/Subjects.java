package io.ordeal.jvm.oracle;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** All subjects, by name. */
final class Subjects {

    interface Factory {
        Subject create(Scene scene) throws Exception;
    }

    private static final SortedMap<String, Factory> ALL = new TreeMap<>();

    static {
        // The network
        ALL.put("channels", scene -> new ConnectionSubject(scene, true));
        ALL.put("listeners", ListenerSubject::new);
        ALL.put("selectors", SelectorSubject::new);
        ALL.put("sockets", scene -> new ConnectionSubject(scene, false));

        // Files
        ALL.put("files", FileSubject::new);
        ALL.put("names", NameSubject::new);
        ALL.put("watches", WatchSubject::new);

        // Threads
        ALL.put("executors", _ -> new ExecutorSubject());
        ALL.put(ExitSubject.NAME, ExitSubject::new);
        ALL.put("locks", LockSubject::new);
        ALL.put("threads", ThreadSubject::new);

        // Pipes and asynchronous channels
        ALL.put("async-files", AsyncFileSubject::new);
        ALL.put("async-sockets", AsyncSocketSubject::new);
        ALL.put("datagrams", DatagramSubject::new);
        ALL.put("pipes", PipeSubject::new);
    }

    private Subjects() {}

    static List<String> names() {
        return List.copyOf(ALL.keySet());
    }

    static Subject create(String name, Scene scene) throws Exception {
        Factory factory = ALL.get(name);
        if (factory == null) {
            throw new IllegalArgumentException("there is no subject \"" + name + "\"; use one of " + names());
        }
        return factory.create(scene);
    }
}
