package io.dbfs.client.contents;

import io.dbfs.client.chunk.ChunkUpload;
import io.dbfs.client.chunk.ChunkUploadException;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.StoredChunk;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.concurrent.CallDeadline;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads one buffer to a chain of nodes while it fills. If the chain fails, everything is sent again to another one, because
 * node failures are expected. Thread-safe; blocks while the chain does not keep up.
 */
final class ChunkUploader {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkUploader.class);

    /** After this many failed chains, each further attempt follows a pause and may use all nodes again. */
    private static final int EAGER_CHAINS_MAX = 6;

    private final ChunkBuffer log;
    private final HomeCluster home;
    private final LongSupplier nanoTime;
    private final Set<NodeId> avoid = new HashSet<>();
    /** Nodes that recently had no space. */
    private final Set<NodeId> full = new HashSet<>();

    private OptionalLong fullSinceNanos = OptionalLong.empty();
    private @Nullable ChunkUpload upload;
    private @Nullable ChunkPlacement placement;
    private volatile @Nullable CompletableFuture<StoredChunk> sealed;
    private volatile int checksum;
    /** The bytes while they are stored again and the buffer's memory is freed. */
    private @Nullable ByteBuffer storedBytes;

    private int sent;
    private int broken;
    private boolean cancelled;
    private volatile boolean started;
    private volatile boolean synced;
    private volatile @Nullable ChunkPlacement stored;

    ChunkUploader(ChunkBuffer log, HomeCluster home) {
        this.log = log;
        this.home = home;
        this.nanoTime = home.nanoTime();
    }

    /** Whether an upload has started. */
    boolean isStarted() {
        return started;
    }

    /** Whether the chunk is complete, so that nothing can be added. */
    boolean isSealed() {
        return sealed != null;
    }

    /** Whether {@link #seal} itself made the chunk durable. */
    boolean isSynced() {
        return synced;
    }

    /** The nodes that store the chunk; null until it is stored. */
    @Nullable
    ChunkPlacement stored() {
        return stored;
    }

    /**
     * Sends the buffer's bytes up to {@code until}, which must be frozen.
     *
     * @throws FsException ETIMEDOUT, after which the upload can be continued; or a refusal of the cluster
     */
    void send(int until) {
        send(until, home.deadline());
    }

    private synchronized void send(int until, CallDeadline deadline) {
        while (sealed == null && !cancelled) {
            try {
                ChunkUpload open = open();
                ThreadOperation operation = ThreadOperation.current();
                operation.waitFor(chain(), null);
                while (sent < until) {
                    ByteBuffer part = part(until);
                    open.append(part);
                    sent += part.remaining();
                }
                operation.proceed();
                return;
            } catch (ChunkUploadException e) {
                leave(e, deadline);
            }
        }
    }

    /** Describes the chain that a sending or sealing thread waits for. */
    private synchronized Object chain() {
        ChunkPlacement chain = placement;
        return chain == null ? "placement of a chunk" : new Chain(chain);
    }

    private record Chain(ChunkPlacement chunk) {
        @Override
        public String toString() {
            return "chain "
                    + chunk.replicas().stream().map(ChunkReplica::address).collect(Collectors.joining(", "));
        }
    }

    private ChunkUpload open() {
        ChunkUpload current = upload;
        if (current == null) {
            started = true;
            int bytesMax = log.lengthMax();
            ChunkPlacement next = place(bytesMax);
            current = home.transport().open(next, bytesMax, home.stalls().uploadLimit(broken));
            placement = next;
            upload = current;
        }
        return current;
    }

    private ChunkPlacement place(int bytesMax) {
        while (true) {
            Set<NodeId> unwanted = new HashSet<>(avoid);
            unwanted.addAll(full);
            try {
                return home.placements().take(bytesMax, unwanted);
            } catch (FsException e) {
                if (e.errno() != Errno.ENOSPC || full.isEmpty() || isFullForLong()) {
                    throw e;
                }
                // Space of deleted files is released in the background, so these nodes may have space again.
                full.clear();
                home.placements().discardAll();
            }
        }
    }

    private boolean isFullForLong() {
        return fullSinceNanos.isPresent()
                && nanoTime.getAsLong() - fullSinceNanos.getAsLong() >= PlacementPool.RECLAIM_TIMEOUT.toNanos();
    }

    private void leave(ChunkUploadException failure, CallDeadline deadline) {
        ChunkUpload left = upload;
        if (left != null) {
            left.cancel();
        }
        releasePlacement();
        upload = null;
        sealed = null;
        sent = 0;
        if (failure.errno() == Errno.ENOSPC) {
            leaveFull(failure);
            return;
        }
        failure.failedNode().ifPresent(node -> {
            boolean stalled = failure.errno() == Errno.ETIMEDOUT;
            avoid.add(node);
            home.placements().discard(node, stalled);
            if (stalled) {
                // Counts the attempt; the remaining budget determines the next stall timeout.
                var _ = home.stalls().spend();
            }
        });
        broken++;
        if (broken <= EAGER_CHAINS_MAX) {
            LOG.warn(
                    "writing chunk {} again to other nodes after attempt {} failed: {}",
                    failure.chunk(),
                    broken,
                    failure.getMessage());
        }
        if (broken >= EAGER_CHAINS_MAX || deadline.hasPassed()) {
            avoid.clear();
            deadline.backOff(
                    Math.max(0, broken - EAGER_CHAINS_MAX),
                    new FsException(
                            Errno.ETIMEDOUT, "storing a chunk failed on every chain; last: " + failure.getMessage()));
        }
    }

    /** A full node is not a failure: tries other nodes, and then all of them again, as long as space may be released. */
    private void leaveFull(ChunkUploadException failure) {
        home.placements().discardAll();
        failure.failedNode().ifPresent(full::add);
        if (isFullForLong()) {
            throw new FsException(Errno.ENOSPC, "no nodes with space for a chunk; last: " + failure.getMessage());
        }
        if (fullSinceNanos.isEmpty()) {
            fullSinceNanos = OptionalLong.of(nanoTime.getAsLong());
        }
    }

    /**
     * Ends the chunk after all data, which must be frozen. {@code sync} only has an effect in the first call.
     *
     * @return completes when the chunk is stored, or exceptionally when the chain failed
     */
    CompletableFuture<StoredChunk> seal(boolean sync) {
        return seal(sync, home.deadline());
    }

    private synchronized CompletableFuture<StoredChunk> seal(boolean sync, CallDeadline deadline) {
        CompletableFuture<StoredChunk> result = sealed;
        while (result == null) {
            if (cancelled) {
                return CompletableFuture.failedFuture(new FsException(Errno.ECANCELED));
            }
            send(log.frozen(), deadline);
            ChunkUpload open = upload;
            ChunkPlacement chain = placement;
            if (open != null && chain != null) {
                long sealedNanos = nanoTime.getAsLong();
                result = open.seal(sync).thenApply(chunk -> {
                    home.stalls().stored(nanoTime.getAsLong() - sealedNanos);
                    checksum = chunk.checksum();
                    stored = holders(chain, chunk);
                    return chunk;
                });
                sealed = result;
                synced = sync;
            }
        }
        return result;
    }

    /** Starts {@link #seal} with a sync; {@link #await} must follow. */
    void startSeal() {
        if (seal(/* sync= */ true).isCancelled()) {
            throw new FsException(Errno.ECANCELED);
        }
    }

    /** Returns the CRC32C of the chunk once it is stored. */
    int checksum() {
        return checksum;
    }

    private static ChunkPlacement holders(ChunkPlacement chain, StoredChunk chunk) {
        return chain.on(chain.replicas().stream()
                .filter(replica -> chunk.replicas().contains(replica.node()))
                .toList());
    }

    /**
     * Seals the chunk with a sync, unless it is sealed, and waits until it is stored, trying further chains after failures.
     *
     * @throws FsException as {@link #send}
     */
    ChunkPlacement await() {
        ThreadOperation operation = ThreadOperation.current();
        CallDeadline deadline = home.deadline();
        while (true) {
            CompletableFuture<StoredChunk> result = seal(/* sync= */ true, deadline);
            boolean wasDone = result.isDone();
            operation.waitFor(chain(), null);
            try {
                deadline.awaitDone("the nodes to store a chunk", result);
                result.join();
                if (!wasDone) {
                    operation.progressed();
                }
                synchronized (this) {
                    storedBytes = null;
                }
                return Objects.requireNonNull(stored);
            } catch (CompletionException e) {
                retry(result, e.getCause(), deadline);
            } finally {
                operation.proceed();
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // Futures are compared by identity.
    private synchronized void retry(
            CompletableFuture<StoredChunk> failed, @Nullable Throwable cause, CallDeadline deadline) {
        if (cause instanceof ChunkUploadException failure) {
            if (sealed == failed) {
                leave(failure, deadline);
            }
        } else if (cause instanceof FsException failure) {
            throw failure;
        } else {
            throw new FsException(Errno.EIO, "storing a chunk failed: " + cause);
        }
    }

    /**
     * Stores a buffer once more, durably, in another chunk, because the cluster does not accept the first one. After a timeout,
     * {@link #await} continues the upload.
     *
     * @param bytes a copy of the buffer's contents, whose own memory may be freed
     */
    ChunkPlacement storeAgain(ByteBuffer bytes) {
        synchronized (this) {
            storedBytes = bytes;
            placement = null;
            upload = null;
            sealed = null;
            sent = 0;
        }
        return await();
    }

    private ByteBuffer part(int until) {
        ByteBuffer bytes = storedBytes;
        return bytes == null
                ? log.part(sent, until)
                : bytes.slice(sent, Math.min(until - sent, ChunkBuffer.LARGE_SEGMENT_BYTES));
    }

    /**
     * Cancels the upload and reports the chunk for deletion, whether or not it was stored, because it will not be
     * committed.
     */
    synchronized void abandon() {
        cancel();
        releasePlacement();
    }

    private void releasePlacement() {
        ChunkPlacement left = placement;
        if (left != null) {
            home.abandoned().add(left);
        }
        placement = null;
    }

    /** Cancels the upload, unless the chunk is already stored. */
    synchronized void cancel() {
        cancelled = true;
        ChunkUpload open = upload;
        if (open != null && stored == null) {
            open.cancel();
        }
    }
}
