package io.dbfs.test.disk;

/** What a disk does with writes. */
public enum DiskState {
    GOOD,
    /** Each write and each sync takes a third of a second. */
    SLOW,
    /** ENOSPC for writes. */
    FULL,
    /** EIO for reads, writes and syncs. */
    BROKEN
}
