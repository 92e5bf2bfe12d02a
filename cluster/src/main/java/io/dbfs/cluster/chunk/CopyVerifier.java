package io.dbfs.cluster.chunk;

import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.CopyState;
import java.util.List;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies this node's replicas and reports bad ones for repair. Thread-safe. */
public final class CopyVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(CopyVerifier.class);

    private final ChunkStore store;
    private final BadCopies bad;
    private final ScrubProgress progress;

    /** {@code progress} counts what was found. */
    public CopyVerifier(ChunkStore store, BadCopies bad, ScrubProgress progress) {
        this.store = store;
        this.bad = bad;
        this.progress = progress;
    }

    /**
     * Reads a copy that is recorded on this node. Blocks on the disk.
     *
     * @param pace as of {@link ChunkStore#verify}
     * @throws FsException if the copy could not be read for another reason than damage; whatever {@code pace} throws
     */
    public CopyState verify(ChunkId chunk, IntConsumer pace) {
        return read(chunk, pace, /* countsMissing= */ true);
    }

    /**
     * Reads the copies that the leader has listed, each as {@link #verify} does.
     *
     * @param expectedMissing how many at the start of the list are reported but not counted if they are missing
     */
    public void verifyAll(List<Long> chunks, int expectedMissing, IntConsumer pace) {
        for (int at = 0; at < chunks.size(); at++) {
            CopyState _ = read(new ChunkId(chunks.get(at)), pace, /* countsMissing= */ at >= expectedMissing);
        }
    }

    private CopyState read(ChunkId chunk, IntConsumer pace, boolean countsMissing) {
        try {
            int length = store.verify(chunk, pace);
            LOG.debug("chunk {} of {} bytes is intact", chunk, length);
            return CopyState.COPY_INTACT;
        } catch (FsException failure) {
            if (failure.errno() == Errno.ENOENT) {
                LOG.debug("chunk {} is not stored here", chunk);
                if (countsMissing) {
                    progress.missing();
                }
                bad.missing(chunk);
                return CopyState.COPY_MISSING;
            }
            reportDamaged(chunk, failure);
            return CopyState.COPY_DAMAGED;
        }
    }

    /**
     * Reads a copy that may be deleted at any time. Blocks on the disk.
     *
     * @return its length in bytes; 0 if it is damaged or was deleted
     * @throws FsException as {@link #verify}
     */
    int verifyStored(ChunkId chunk, IntConsumer pace) {
        try {
            return store.verify(chunk, pace);
        } catch (FsException failure) {
            if (failure.errno() != Errno.ENOENT) {
                reportDamaged(chunk, failure);
            }
            return 0;
        }
    }

    /** Returns whether a damaged replica of the chunk is stored here, without reporting it. Blocks on the disk. */
    boolean isDamaged(ChunkId chunk, IntConsumer pace) {
        try {
            var _ = store.verify(chunk, pace);
            return false;
        } catch (FsException failure) {
            return switch (failure.errno()) {
                case EIO -> true;
                case ENOENT -> false;
                default -> throw failure;
            };
        }
    }

    private void reportDamaged(ChunkId chunk, FsException failure) {
        if (failure.errno() != Errno.EIO) {
            throw failure;
        }
        LOG.warn(
                "chunk {} is damaged on this node and will be repaired from its other replicas: {}",
                chunk,
                failure.getMessage());
        progress.damaged(chunk);
        bad.damaged(chunk);
    }
}
