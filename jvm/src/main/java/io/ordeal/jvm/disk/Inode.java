package io.ordeal.jvm.disk;

/** A file or a folder, whatever its name is now. */
sealed interface Inode permits DiskFile, Folder {}
