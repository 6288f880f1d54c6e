package io.ordeal.server.edge;

/**
 * Unsafe optimizations that the operator has enabled.
 *
 * @param leaseReads a leader answers reads without contacting the others while its lease lasts
 * @param noFsync files are never synced to the disk
 */
record Shortcuts(boolean leaseReads, boolean noFsync) {}
