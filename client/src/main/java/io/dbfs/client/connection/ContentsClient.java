package io.dbfs.client.connection;

import io.dbfs.client.codec.ContentsCalls.FileSummaries;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.LockFence;
import io.dbfs.client.model.PlacementOffer;
import io.dbfs.client.model.RewrittenChunks;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.InodeId;
import io.dbfs.common.NodeId;
import io.dbfs.common.takeover.Intent;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Client for the contents' metadata of one cluster, served by its leader. Every method blocks until the reply or the operation
 * timeout, and throws {@link io.dbfs.common.FsException}: the server's errno, or ETIMEDOUT when no leader replied in time.
 * Thread-safe.
 */
public interface ContentsClient {
    /**
     * Applies a command exactly once for an intent, however often it is sent.
     *
     * @param fence identifies the lock under which the data was written; null if there is none
     */
    ContentsOutcome execute(Intent intent, ContentsCommand command, @Nullable LockFence fence);

    /**
     * Prepares the commit of written data, which a timeout must not abandon. The result sends it. After an {@linkplain
     * io.dbfs.common.FsException#isUnanswered unanswered} attempt it must be called again, and the command is still applied once.
     */
    Supplier<ContentsOutcome> prepare(Intent intent, ContentsCommand command, @Nullable LockFence fence);

    /** Returns the name of the cluster for messages, such as "cluster main". Does not block. */
    String describe();

    /** Returns whether none of the chunk's nodes belongs to the cluster any more, after their removal or a mirror failover. */
    boolean hasLostNodesOf(ChunkPlacement chunk);

    /**
     * Applies a command that may be repeated; ETIMEDOUT after this time, or the operation timeout if that is shorter.
     *
     * @return empty if {@code isWanted} was false before an attempt; an earlier attempt may have been applied
     */
    Optional<ContentsOutcome> initialize(ContentsCommand.Initialize files, BooleanSupplier isWanted, Duration timeout);

    /** Whether a first commit of inline bytes to this file would need no request now. */
    default boolean canDefer(InodeId inode) {
        return false;
    }

    /** Returns when the cluster has all commands on this file, and defers no more of them. Does nothing without directory leases. */
    default void storeDeferred(InodeId inode) {}

    /** Attributes and the first {@code extentsMax} extents, as needed by open(2). */
    FileExtents open(InodeId inode, int extentsMax);

    /** The extents that overlap [offset, offset + length), at most {@code extentsMax}; 0 for the server's limit. */
    FileExtents extents(InodeId inode, long offset, long length, int extentsMax);

    /** Attributes of at most 1000 files, in order. Omits those that are outside the export of this mount. */
    List<ContentsAttributes> stat(List<InodeId> inodes);

    /**
     * Prefetches attributes as {@link #stat} does, and the extents of files that have few, up to a total number of
     * inline bytes. Any file may be omitted.
     */
    default FileSummaries statWithMaps(List<InodeId> inodes, int inlineBytesMax) {
        return new FileSummaries(stat(inodes), List.of());
    }

    /**
     * Allocates up to {@code count} (1 to 64) placements for chunks, none of them on {@code avoid}; ENOSPC when nodes are full.
     * An empty reply with a retry time means that space is being reclaimed.
     *
     * @param bytes length of the longest chunk to be written now
     */
    PlacementOffer allocate(int count, int bytes, Collection<NodeId> avoid);

    /** Reports at most 1000 chunks that will never be committed, so that nodes delete them. */
    void abandonChunks(List<ChunkPlacement> chunks);

    /** Replaces chunks by others with the same bytes, in extents that were not written in the meantime. */
    void rewrite(RewrittenChunks chunks);

    /** Reports an unreadable replica. {@code missing}: the node does not have the chunk; otherwise the replica is damaged. */
    void reportBadReplica(ChunkPlacement chunk, NodeId node, boolean missing);

    /** Reports that the process at {@code server} did not reply to a request for chunks; it is probed before the next call. */
    void suspect(String server);

    /** Client for the locks of the same cluster. */
    LocksClient locks();

    /** Returns a client that places and commits data under a storage policy. */
    ContentsClient withPolicy(StoragePolicy policy);

    /** Allocates one placement, with a timeout of its own. */
    PlacementOffer allocateOne(int bytes, Collection<NodeId> avoid, Duration timeout);

    /** Returns whether the first contents of this file could wait for a pack, if they are too large to be inline. */
    default boolean canDeferToPack(InodeId inode) {
        return false;
    }

    /** Defers the first contents of a file until a pack is stored. Returns empty if they must be committed now. */
    default Optional<ContentsOutcome> deferToPack(Intent intent, ContentsCommand command) {
        return Optional.empty();
    }
}
