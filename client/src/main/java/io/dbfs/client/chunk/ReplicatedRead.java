package io.dbfs.client.chunk;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.rpc.bulk.ChunkRead;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One read of a chunk, which tries replica after replica. A slow replica is hedged by a second one: one attempt reads into the
 * target, the other into a buffer of its own. The result completes only when no attempt can write into the target any more.
 *
 * <p>The range of an encoded chunk is first read from its shard. The further attempts ask nodes to rebuild it.
 */
final class ReplicatedRead {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedRead.class);

    private final ChunkPlacement chunk;
    private final int offset;
    private final ByteBuffer target;
    private final List<ChunkReplica> order;
    /** The shard that the first attempt reads. */
    private final Optional<ChunkPlacement> shard;

    private final Function<ChunkReplica, ChunkRead> reads;
    private final Executor executor;
    private final LateReads lateReads;
    private final ReplicaOrder replicas;
    private final UnusableReplicas unusable;
    private final BadReplicaListener listener;
    private final CompletableFuture<Void> result = new ChunkFetch<>(this::nodes);
    private final Object lock = new Object();
    private final List<Attempt> running = new ArrayList<>();
    /** The failure of an unreachable node takes precedence, because that node may have an intact replica. */
    private @Nullable FsException lastFailure;
    /** Data read by the attempt with its own buffer, until the target is free. */
    private @Nullable ByteBuffer hedgedData;

    private int tried;
    /** The number of reads that the next replica's node had completed when the last attempt began. */
    private long completedByNext;

    private boolean targetInUse;
    private boolean over;
    private boolean damageFound;

    /** A read from one replica. */
    private record Attempt(
            ChunkPlacement file,
            int offset,
            ChunkReplica replica,
            ChunkRead read,
            ByteBuffer buffer,
            boolean intoTarget) {}

    /**
     * @param reads creates a read from one replica, without starting it
     * @param executor runs the reads, which block
     */
    ReplicatedRead(
            ChunkPlacement chunk,
            int offset,
            ByteBuffer target,
            Function<ChunkReplica, ChunkRead> reads,
            Executor executor,
            LateReads lateReads,
            ReplicaOrder replicas,
            UnusableReplicas unusable,
            BadReplicaListener listener) {
        this.chunk = chunk;
        this.offset = offset;
        this.target = target.slice();
        this.reads = reads;
        this.executor = executor;
        this.lateReads = lateReads;
        this.replicas = replicas;
        this.unusable = unusable;
        this.listener = listener;
        List<ChunkReplica> nodes = unusable.last(chunk.chunk(), replicas.order(chunk.replicas(), chunk.slow()));
        this.shard = chunk.layout()
                .holding(offset, target.remaining())
                .filter(direct -> !replicas.isAvoided(direct.replicas().get(0)));
        this.order = shard.map(direct -> startingWith(direct.replicas().get(0), nodes))
                .orElse(nodes);
    }

    /** If the shard's process is slow, another one should rebuild the range. */
    private static List<ChunkReplica> startingWith(ChunkReplica holder, List<ChunkReplica> nodes) {
        return Stream.concat(
                        Stream.of(holder),
                        nodes.stream()
                                .sorted(Comparator.comparing(
                                        node -> node.address().equals(holder.address()))))
                .toList();
    }

    CompletableFuture<Void> result() {
        return result;
    }

    private String nodes() {
        synchronized (lock) {
            return running.stream()
                    .map(attempt -> "node " + attempt.replica().address())
                    .collect(Collectors.joining(", "));
        }
    }

    /** Whether a replica had damaged blocks; another may have those intact. */
    boolean isDamageFound() {
        synchronized (lock) {
            return damageFound;
        }
    }

    /** Starts a read from the next replica; false when there is none left or the read is done. */
    boolean readNext() {
        Attempt attempt;
        synchronized (lock) {
            if (over || tried == order.size()) {
                return false;
            }
            boolean isDirect = tried == 0 && shard.isPresent();
            ChunkReplica replica = order.get(tried++);
            boolean intoTarget = !targetInUse;
            targetInUse = true;
            ByteBuffer buffer = intoTarget ? target.duplicate() : ByteBuffer.allocateDirect(target.remaining());
            attempt = new Attempt(
                    isDirect ? shard.orElseThrow() : chunk,
                    isDirect ? chunk.layout().offsetInShard(offset) : offset,
                    replica,
                    reads.apply(replica),
                    buffer,
                    intoTarget);
            running.add(attempt);
            completedByNext = tried < order.size() ? replicas.completedBy(order.get(tried)) : 0;
            replicas.started(replica);
        }
        executor.execute(() -> run(attempt));
        return true;
    }

    /**
     * Also reads from the next replica if that one is faster. Returns true if that attempt has started or the read is
     * complete.
     */
    boolean readFromQuicker() {
        synchronized (lock) {
            if (!over && tried < order.size() && !replicas.isQuicker(order.get(tried), completedByNext)) {
                return false;
            }
        }
        var _ = readNext();
        return true;
    }

    private void run(Attempt attempt) {
        FsException failure = null;
        try {
            attempt.read()
                    .read(attempt.file().chunk(), attempt.file().capability(), attempt.offset(), attempt.buffer());
            if (attempt.read().wasFromShards()) {
                unusable.readIndirectly(chunk);
            }
        } catch (FsException e) {
            failure = e;
        }
        replicas.ended(attempt.replica());
        if (failure == null) {
            succeeded(attempt);
        } else {
            failed(attempt, failure);
        }
        lateReads.share();
    }

    private void succeeded(Attempt attempt) {
        List<Attempt> others;
        synchronized (lock) {
            running.remove(attempt);
            if (attempt.intoTarget()) {
                targetInUse = false;
                hedgedData = null;
            } else if (!over) {
                hedgedData = attempt.buffer().flip();
            }
            over = true;
            others = List.copyOf(running);
        }
        others.forEach(other -> other.read().cancel());
        finishWhenFree();
    }

    private void failed(Attempt attempt, FsException failure) {
        synchronized (lock) {
            running.remove(attempt);
            if (attempt.intoTarget()) {
                targetInUse = false;
            }
            if (lastFailure == null
                    || ChunkTransport.isUnreachable(failure)
                    || !ChunkTransport.isUnreachable(lastFailure)) {
                lastFailure = failure;
            }
            damageFound |= failure.errno() == Errno.EIO;
        }
        if (isOver()) {
            finishWhenFree();
            return;
        }
        note(attempt.file(), attempt.replica(), failure);
        if (!readNext()) {
            failIfIdle();
        }
    }

    private boolean isOver() {
        synchronized (lock) {
            return over;
        }
    }

    /** Completes the result once no attempt writes into the target. */
    private void finishWhenFree() {
        synchronized (lock) {
            if (targetInUse) {
                return;
            }
            if (hedgedData != null) {
                target.duplicate().put(hedgedData);
                hedgedData = null;
            }
        }
        result.complete(null);
    }

    private void note(ChunkPlacement file, ChunkReplica replica, FsException failure) {
        boolean damaged = failure.errno() == Errno.EIO;
        if (damaged || isElsewhere(failure)) {
            // Not an error: replicas move, and files are overwritten while they are read.
            LOG.debug("read of chunk {} from {}: {}", chunk.chunk(), replica.node(), failure.getMessage());
            if (unusable.found(file.chunk(), replica.node(), !damaged)) {
                listener.badReplica(file, replica.node(), !damaged);
            }
        } else if (failure.errno() == Errno.EACCES) {
            // The capability has expired. The reader fetches the extents again, which brings new capabilities.
            LOG.debug("read of chunk {} from {}: {}", chunk.chunk(), replica.node(), failure.getMessage());
        } else {
            LOG.warn(
                    "reading chunk {} from another replica; the node at {} failed: {}",
                    chunk.chunk(),
                    replica.address(),
                    failure.getMessage());
            replicas.failed(replica);
        }
    }

    /** ENOENT: the node does not have the chunk; ESTALE: another node now uses the address. */
    private static boolean isElsewhere(FsException failure) {
        return failure.errno() == Errno.ENOENT || failure.errno() == Errno.ESTALE;
    }

    /** A hedged request can start at any time, so the check for running attempts and the decision share one lock. */
    private void failIfIdle() {
        FsException cause;
        synchronized (lock) {
            if (over || !running.isEmpty()) {
                return;
            }
            over = true;
            cause = Objects.requireNonNull(lastFailure);
        }
        if (chunk.hasDeadReplica() && !ChunkTransport.isUnreachable(cause)) {
            cause = new FsException(Errno.ENOTCONN, cause.getMessage() + "; another replica is on a dead node", cause);
        }
        result.completeExceptionally(new FsException(
                cause.errno() == Errno.ETIMEDOUT ? Errno.ETIMEDOUT : Errno.EIO,
                "chunk " + chunk.chunk() + ": no replica could be read; last: " + cause.getMessage(),
                cause));
    }
}
