package io.dbfs.client.contents;

import io.dbfs.client.chunk.ChunkUpload;
import io.dbfs.client.chunk.ChunkUploadException;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsCommand.Commit;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.model.StoredChunk;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.concurrent.CallDeadline;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the first contents of several files in one chunk, with one sync and one commit. Thread-safe; blocks. */
public final class PackUploader {
    private static final Logger LOG = LoggerFactory.getLogger(PackUploader.class);

    /** The same size as the packs that a cluster writes. */
    public static final int BYTES_MAX = 4 << 20;

    private static final int CHAINS_MAX = 3;

    private final BufferPool buffers = BufferPool.of(BYTES_MAX);

    /** Returns the size of a full pack in a cluster. */
    public static int capacity(HomeCluster home) {
        return Math.min(BYTES_MAX, home.placements().chunkSizeBytes());
    }

    /**
     * Commits files whose extents are all in memory, and that fit into a pack together. Files that the cluster already has
     * are skipped.
     *
     * @param isWanted is checked before each attempt to commit
     * @param timeout applies to the upload, and again to the commit
     * @return empty if the pack has failed or is no longer wanted
     * @throws FsException if the commit has an unknown outcome
     */
    public Optional<ContentsOutcome> store(
            HomeCluster home, List<Commit> files, BooleanSupplier isWanted, Duration timeout) {
        Optional<Pack> pack;
        ByteBuffer buffer = buffers.takeBeyondLimit(BYTES_MAX);
        try {
            for (Commit file : files) {
                for (Extent extent : file.data().extents()) {
                    ExtentSource.Inline bytes = (ExtentSource.Inline) extent.source();
                    buffer.put(bytes.bytes().slice(bytes.from(), (int) extent.length()));
                }
            }
            pack = upload(home, buffer.flip(), timeout);
        } finally {
            buffers.release(buffer);
        }

        return pack.flatMap(stored -> commit(home, stored, files, isWanted, timeout));
    }

    private record Pack(ChunkPlacement placement, StoredChunk chunk) {}

    private static Optional<Pack> upload(HomeCluster home, ByteBuffer bytes, Duration timeout) {
        CallDeadline deadline = CallDeadline.after(timeout, home.nanoTime());
        for (int attempt = 0; attempt < CHAINS_MAX && !deadline.hasPassed(); attempt++) {
            try {

                return Optional.of(send(
                        home,
                        home.placements().takeWithin(bytes.limit(), deadline.remaining()),
                        bytes,
                        attempt,
                        deadline));
            } catch (ChunkUploadException e) {
                LOG.warn("attempt {} to store a pack of new files failed: {}", attempt + 1, e.getMessage());
                e.failedNode().ifPresent(node -> home.placements().discard(node, e.errno() == Errno.ETIMEDOUT));
            } catch (FsException e) {
                LOG.warn("a pack of new files cannot be stored: {}", e.getMessage());
                break;
            }
        }
        return Optional.empty();
    }

    private static Pack send(
            HomeCluster home, ChunkPlacement placement, ByteBuffer bytes, int attempt, CallDeadline deadline) {
        ChunkUpload upload =
                home.transport().open(placement, bytes.limit(), home.stalls().uploadLimit(attempt));
        try {
            upload.append(bytes);
            long sealedNanos = home.nanoTime().getAsLong();
            CompletableFuture<StoredChunk> stored = upload.seal(/* sync= */ true);
            deadline.awaitDone("the nodes to store a pack", stored);
            Pack pack = new Pack(placement, stored.join());
            home.stalls().stored(home.nanoTime().getAsLong() - sealedNanos);
            return pack;
        } catch (RuntimeException e) {
            upload.cancel();
            home.abandoned().add(placement);
            throw e instanceof CompletionException && e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static Optional<ContentsOutcome> commit(
            HomeCluster home, Pack pack, List<Commit> files, BooleanSupplier isWanted, Duration timeout) {
        Optional<ContentsOutcome> outcome = Optional.empty();
        try {
            outcome = home.contents()
                    .initialize(
                            new ContentsCommand.Initialize(slices(pack, files), Optional.of(pack.chunk())),
                            isWanted,
                            timeout);
        } catch (FsException e) {
            if (e.isUnanswered()) {
                throw e;
            }
            LOG.warn("the cluster has refused a pack of new files: {}", e.getMessage());
            home.placements().expire();
        } finally {
            if (outcome.isEmpty()) {
                // This does not affect a pack that was committed after all.
                home.abandoned().add(pack.placement());
            }
        }
        return outcome;
    }

    private static List<Commit> slices(Pack pack, List<Commit> files) {
        List<Commit> packed = new ArrayList<>();
        int position = 0;
        for (Commit file : files) {
            List<Extent> extents = new ArrayList<>();
            for (Extent extent : file.data().extents()) {
                extents.add(new Extent(
                        extent.offset(),
                        extent.length(),
                        new ExtentSource.Stored(pack.placement(), pack.chunk().length(), position)));
                position += (int) extent.length();
            }
            ContentsCommand.NewData data = new ContentsCommand.NewData(
                    List.of(), extents, file.data().writtenNanos(), ContentsCommand.Durability.NONE);
            packed.add(new Commit(file.inode(), data, file.minSizeBytes(), file.atimeNanos(), file.mtimeNanos()));
        }
        return packed;
    }
}
