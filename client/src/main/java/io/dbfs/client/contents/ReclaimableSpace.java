package io.dbfs.client.contents;

/** Space that can be reclaimed when a write finds none. */
public interface ReclaimableSpace {
    /** Releases what this mount holds. Returns whether space may become free soon. */
    boolean release();
}
