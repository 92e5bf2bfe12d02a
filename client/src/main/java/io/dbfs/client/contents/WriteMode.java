package io.dbfs.client.contents;

/** Selects the offset at which a write stores its data. */
public enum WriteMode {
    /** The data is written at its offset. */
    POSITIONED,

    /** The data is written at the end of the file as of the commit. */
    APPEND,

    /** An append through the page cache that the kernel may have split at a page boundary. The next write is then its rest. */
    APPEND_FIRST_PART,

    /** Any other append through the page cache. */
    APPEND_LAST_PART
}
