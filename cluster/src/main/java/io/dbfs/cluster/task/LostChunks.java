package io.dbfs.cluster.task;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.Redundancy;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ListLostReply;
import io.dbfs.proto.ListLostRequest;
import io.dbfs.proto.LostChunk;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the chunks without an intact replica that can be read. The replicated state only indexes the chunks of which no replica
 * counts, and these include the chunks that wait to be moved from a draining node. Thread-safe.
 */
public final class LostChunks {
    /** Maximum number of files listed for one chunk, which clones may share. */
    private static final int INODES_MAX = 100;

    /** Bounds the work of one call of {@link #count}. */
    public static final int SCAN_MAX = 2000;

    private final IntPredicate isDead;

    @GuardedBy("this")
    private Scan previous = new Scan();

    @GuardedBy("this")
    private Scan current = new Scan();

    @GuardedBy("this")
    private boolean incomplete;

    /** One pass over the index. */
    private static final class Scan {
        private long after;
        private long lost;
        private boolean foundReadable;

        /** The readable nodes when a pass over a large index began. */
        private Optional<Set<Integer>> readable = Optional.empty();
    }

    /** @param isDead whether a node has stopped responding, which the record of a draining node does not show */
    public LostChunks(IntPredicate isDead) {
        this.isDead = isDead;
    }

    /** Counts the lost chunks. A large index is scanned over several calls, so the result can lag during a drain. */
    public long count(ContentsView view) {
        long indexed = view.cluster().getChunksLost();
        Set<Integer> readable = indexed == 0 ? Set.of() : readableNodes(view);
        synchronized (this) {
            Scan scan = indexed <= SCAN_MAX ? new Scan() : current;
            if (indexed > SCAN_MAX && scan.readable.isEmpty()) {
                scan.readable = Optional.of(readable);
            }
            if (indexed == 0 || advance(scan, view, readable)) {
                previous = scan;
                current = new Scan();
            }
            incomplete = indexed > SCAN_MAX && !previous.readable.equals(Optional.of(readable));
            return previous.foundReadable || current.foundReadable
                    ? Math.min(indexed, Math.max(previous.lost, current.lost))
                    : indexed;
        }
    }

    /** An incomplete count may be too low: no pass has finished since the readable nodes changed. */
    public record Count(long chunks, boolean incomplete) {}

    /** As {@link #count}, for callers that must not mistake an incomplete count for the absence of loss. */
    public synchronized Count countWithProgress(ContentsView view) {
        long chunks = count(view);
        return new Count(chunks, incomplete);
    }

    /** Returns whether the scan has reached the end of the index. */
    private static boolean advance(Scan scan, ContentsView view, Set<Integer> readable) {
        int[] left = {SCAN_MAX};
        view.belowCopies(0, scan.after, chunk -> {
            if (--left[0] < 0) {
                return false;
            }
            scan.after = chunk.value();
            if (ifLost(view, chunk, readable).isPresent()) {
                scan.lost++;
            } else {
                scan.foundReadable = true;
            }
            return true;
        });
        return left[0] >= 0;
    }

    /** Whether a file refers to a lost chunk. */
    public boolean affect(ContentsView view, InodeId inode) {
        boolean[] found = {false};
        if (view.cluster().getChunksLost() > 0) {
            Predicate<ChunkId> isLost = filter(view);
            view.bareExtents(inode, 0, extent -> {
                found[0] = extent.hasChunk()
                        && isLost.test(new ChunkId(extent.getChunk().getChunkId()));
                return !found[0];
            });
        }
        return found[0];
    }

    /** Returns a predicate that accepts the lost chunks. */
    Predicate<ChunkId> filter(ContentsView view) {
        Set<Integer> readable = readableNodes(view);
        return chunk -> ifLost(view, chunk, readable).isPresent();
    }

    /** Lists one page of the lost chunks, with their files. */
    public ListLostReply list(ContentsView view, ListLostRequest request) {
        int requested = request.getLimit();
        int limit = requested <= 0
                ? ContentsLimits.REPLY_ENTRIES_MAX
                : Math.min(requested, ContentsLimits.REPLY_ENTRIES_MAX);
        Set<Integer> readable = readableNodes(view);
        ListLostReply.Builder reply = ListLostReply.newBuilder()
                .setEnd(true)
                .setRollback(view.timeline().rollback());
        view.belowCopies(0, request.getAfter(), chunk -> {
            if (reply.getChunksCount() == limit) {
                reply.setEnd(false);
                return false;
            }
            ifLost(view, chunk, readable)
                    .ifPresent(record -> reply.addChunks(describe(view, chunk, record, readable::contains)));
            return true;
        });
        return reply.build();
    }

    private static Optional<ChunkRecord> ifLost(ContentsView view, ChunkId chunk, Set<Integer> readable) {
        return view.chunk(chunk).filter(record -> Redundancy.fatalDisks(record, readable::contains) == 0);
    }

    /** Returns the nodes that can serve reads. Active nodes are included because their chunks stay in the index for a while after a drain is cancelled. */
    public Set<Integer> readableNodes(ContentsView view) {
        return view.nodes().stream()
                .filter(node -> node.getState() == NodeState.ACTIVE
                        || (node.getState() == NodeState.LEAVING
                                && !node.getForced()
                                && !isDead.test(node.getNodeId())))
                .map(NodeRecord::getNodeId)
                .collect(Collectors.toSet());
    }

    /** A chunk with the files that refer to it. */
    static LostChunk describe(ContentsView view, ChunkId chunk, ChunkRecord record, IntPredicate isReadable) {
        LostChunk.Builder lost = LostChunk.newBuilder()
                .setChunk(ChunkInfo.newBuilder()
                        .setId(chunk.value())
                        .setLength(record.getLength())
                        .addAllReplicas(record.getReplicasList()))
                .addAllDamaged(record.getDamagedList());
        Redundancy.allShards(record)
                .filter(shard -> shard.getDamaged() || !isReadable.test(shard.getNodeId()))
                .forEach(shard -> {
                    lost.getChunkBuilder().addReplicas(shard.getNodeId());
                    if (shard.getDamaged()) {
                        lost.addDamaged(shard.getNodeId());
                    }
                });

        if (record.getLiveBytes() > 0) {
            lost.addInodes(record.getInode());
        }
        view.sharers(chunk, inode -> {
            if (lost.getInodesCount() == INODES_MAX) {
                lost.setMoreInodes(true);
                return false;
            }
            lost.addInodes(inode.value());
            return true;
        });
        return lost.build();
    }
}
