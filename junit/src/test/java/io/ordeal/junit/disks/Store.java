package io.ordeal.junit.disks;

import java.io.IOException;
import java.util.Collection;

/** A set of numbers in a folder. Its constructor recovers what is there. All methods may be called by several threads. */
interface Store {

    /** Returns when the store claims that the element is durable. After an exception the process has to end. */
    void add(long element) throws IOException;

    /** Returns the elements that were recovered or added. */
    Collection<Long> read();
}
