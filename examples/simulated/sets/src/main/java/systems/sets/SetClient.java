package systems.sets;

import io.ordeal.junit.Ordeal;
import io.ordeal.junit.Sets;

/** A connection to one node that serves sets. */
public interface SetClient extends AutoCloseable {

    int PORT = 8080;

    /** Returns the body of the response. Throws unless its status is 200. */
    String send(String method, String path) throws Exception;

    @Override
    void close();

    /** Returns a test that requires every read to have all elements that were added before it began. */
    static Sets<SetClient> sets(Ordeal store, Ordeal.Connector<SetClient> connector) {
        return store.sets(connector)
                .add((client, set, element) -> client.send("POST", "/" + set + "/" + element))
                .read((client, set) -> client.send("GET", "/" + set))
                .linearizable()
                .clients(6)
                .rate(40);
    }

    /** Returns that test with the JDK's HTTP client. */
    static Sets<SetClient> sets(Ordeal store) {
        return sets(store, node -> new JdkSetClient(node.getHost()));
    }
}
