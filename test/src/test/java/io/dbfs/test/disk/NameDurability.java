package io.dbfs.test.disk;

/** Determines when the creation, renaming or removal of a name becomes durable. */
public enum NameDurability {
    /** Every fsync makes all earlier changes of names durable, as a commit of the ext4 journal does. */
    JOURNALED,
    /**
     * Only an fsync of a directory makes the changes of its entries durable. At a power loss, each directory keeps a prefix of its
     * unsynced changes, which is often empty, independently of the other directories.
     */
    STRICT
}
