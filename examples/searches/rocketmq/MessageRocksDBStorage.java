package org.apache.rocketmq.store.rocksdb;

import org.apache.rocketmq.store.config.MessageStoreConfig;

/**
 * Replaces the class with which each broker opens a RocksDB, since native code cannot be simulated. Only features that
 * are off by default store anything there.
 */
public final class MessageRocksDBStorage {

    public MessageRocksDBStorage(MessageStoreConfig config) {}

    public boolean shutdown() {
        return true;
    }
}
