package io.dbfs.test.disk;

/** Named disks that can fail. */
public interface FaultyDisks {
    /** Discards what was not synced. No process may use the disk. */
    void losePower(String name);

    /** Changes what the disk does with writes. */
    void become(DiskState state, String name);
}
