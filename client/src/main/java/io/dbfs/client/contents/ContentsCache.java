package io.dbfs.client.contents;

import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.common.ClusterId;

/** Cached attributes of files' contents, updated by the reply to each commit. Thread-safe. */
public interface ContentsCache {
    /** Version stamp: take it before the request, and pass it to {@link #update} with the reply. */
    long stamp(ClusterId cluster);

    /** Caches the attributes unless newer ones are cached. */
    void update(ContentsAttributes received, long stamp);
}
