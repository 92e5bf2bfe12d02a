package io.dbfs.client.chunk;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.common.FsException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/**
 * Transfers chunk data to and from storage nodes. Thread-safe. Every wait is bounded. Futures may complete on a network thread,
 * so dependent stages must not block.
 */
public interface ChunkTransport extends AutoCloseable {
    /**
     * Starts writing a chunk along the chain of its placement. Returns at once; a failed node shows up in a later call.
     *
     * @param bytesMax upper bound of its length, so that nodes can check their free space; 0: unknown
     * @param stallTimeout the chain fails after this long without progress, or after the transport's own limit if that is shorter
     */
    ChunkUpload open(ChunkPlacement placement, int bytesMax, Duration stallTimeout);

    /** Starts writing a chunk of unknown length, with the transport's own stall timeout. */
    default ChunkUpload open(ChunkPlacement placement) {
        return open(placement, 0, Duration.ofDays(1));
    }

    /**
     * Reads {@code target.remaining()} bytes from {@code offset} of a chunk: from the nearest replica, and from others if that
     * one fails, is damaged or slow. Does not move the target's position. The target's bytes are undefined until the future
     * completes, and are not touched afterwards.
     *
     * @return completes when all bytes have arrived and their checksums match, or exceptionally with an FsException: EIO when no
     *     replica could be read, ETIMEDOUT when none replied in time
     */
    CompletableFuture<Void> read(ChunkPlacement chunk, int offset, ByteBuffer target);

    /**
     * Reads synchronously from the chunk file of a node on this host, if the file has page checksums. Does not move the
     * target's position.
     *
     * @return false if nothing was read; the caller then uses {@link #read}, which reports any error
     */
    default boolean readLocal(ChunkPlacement chunk, int offset, ByteBuffer target) {
        return false;
    }

    /** Whether a node of this placement replied that it does not have the chunk, so that the cluster has a newer placement. */
    default boolean isOutdated(ChunkPlacement placement) {
        return false;
    }

    /**
     * Makes sealed chunks durable on one node.
     *
     * @return completes when the node has confirmed all of them, or exceptionally with an FsException: the node's own error when
     *     a chunk is missing or damaged there, otherwise ETIMEDOUT or ENOTCONN
     */
    CompletableFuture<Void> sync(ChunkReplica replica, Collection<ChunkPlacement> chunks);

    /** Cancels pending transfers. */
    @Override
    void close();

    /** Returns whether a read or sync has failed because a node is down or starting, so that it may succeed later. */
    static boolean isUnreachable(FsException failure) {
        return switch (failure.errno()) {
            case ETIMEDOUT, ENOTCONN, EAGAIN, ESTALE -> true;
            default -> failure.getCause() instanceof FsException cause && isUnreachable(cause);
        };
    }
}
