package io.dbfs.supernode.namespace;

import io.dbfs.common.InodeId;
import io.dbfs.proto.ListFilesReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Drops files' contents in their clusters. Thread-safe. */
public interface ContentsDropper {
    /**
     * Drops the contents of these files. Completes when the cluster has committed that; after a failure the outcome is unknown.
     * Does not block.
     *
     * @param leader "host:port" of the API of the cluster's leader, as last reported
     */
    CompletableFuture<Void> drop(String leader, List<InodeId> inodes);

    /** Returns the next page of the files that have contents in a cluster, in the order of their inodes. Does not block. */
    CompletableFuture<ListFilesReply> list(String leader, long after);
}
