package io.dbfs.client.contents;

import io.dbfs.client.chunk.ChunkTransport;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.model.FileExtents;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.common.fs.Whence;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads one file from memory, read-ahead, the block cache or nodes. Thread-safe; blocks. */
public final class FileReader {
    private static final Logger LOG = LoggerFactory.getLogger(FileReader.class);
    /** Longer parts bypass the block cache, so that they do not evict blocks that are read repeatedly. */
    private static final int CACHED_PART_BYTES_MAX = 2 * BlockCache.BLOCK_BYTES;
    /** Attempts of a read whose extents change meanwhile. */
    private static final int ATTEMPTS_MAX = 4;
    /** Limit of extent pages per read. */
    private static final int PAGES_MAX = 64;
    /** A read that needs more pages of extents than this is split, because they might not fit into the cache together. */
    private static final int PAGES_AT_ONCE_MAX = 8;

    /** Limit of extent pages per search for data, enough for the largest file. */
    private static final int SEEK_PAGES_MAX = 100_000;

    /** Size of the file range whose extents are fetched at once. */
    private static final long WINDOW_BYTES = 1L << 30;
    /** Smaller range after a reply with much inline data, so that distant inline data is not transferred for nothing. */
    private static final long INLINE_WINDOW_BYTES = 256 << 10;

    private static final long INLINE_REPLY_BYTES = 512 << 10;
    /** Extents per request. */
    public static final int EXTENTS_MAX = 500;

    private final InodeId inode;
    private final FileState file;
    private final HomeCluster home;
    private final Extents extents;
    private final BlockCache blocks;
    private final ReadSources sources;
    private final Consumer<InodeId> outdatedMaps;
    private final PlacementRenewal renewal;
    private volatile long windowBytes = WINDOW_BYTES;

    /** Fetches the extents of a range of the file from its cluster. */
    @FunctionalInterface
    public interface Extents {
        FileExtents fetch(InodeId inode, long offset, long length, int extentsMax);
    }

    FileReader(
            InodeId inode,
            FileState file,
            HomeCluster home,
            Extents extents,
            BlockCache blocks,
            ReadSources sources,
            Consumer<InodeId> outdatedMaps,
            LongSupplier nanoTime) {
        this.inode = inode;
        this.file = file;
        this.home = home;
        this.extents = extents;
        this.blocks = blocks;
        this.sources = sources;
        this.outdatedMaps = outdatedMaps;
        this.renewal = new PlacementRenewal(nanoTime);
    }

    /** Reads into {@code target} until it is full or the file ends. Moves its position. */
    public int read(long offset, ByteBuffer target, ReadAhead readAhead) {
        readAhead.advance(offset, target.remaining(), file);
        int start = target.position();
        boolean continues = true;
        while (continues) {
            continues = readPart(offset + target.position() - start, target, readAhead);
        }
        return target.position() - start;
    }

    /** Reads as much as one plan covers, which is usually everything. Returns whether the read must continue. */
    private boolean readPart(long offset, ByteBuffer target, ReadAhead readAhead) {
        CallDeadline deadline = null;
        int attempt = 0;
        int waits = 0;
        while (true) {
            ByteBuffer part = target.duplicate();
            ReadPlan plan = plan(offset, part);
            try {
                fetch(plan, target, readAhead);
                renewIfOutdated(plan);
                target.position(target.position() + plan.length());
                return part.limit() < target.limit() && plan.length() == part.remaining();
            } catch (FsException e) {
                if (ChunkTransport.isUnreachable(e)) {
                    deadline = deadline == null ? home.deadline() : deadline;
                    deadline.backOff(waits++, e);
                    forgetPlacement();
                    continue;
                }
                attempt++;
                // Another mount may have overwritten the file, so that its old chunks are deleted: retry with the new
                // version. The cluster may also have moved chunks, which does not change the version: retry once for
                // that.
                if (attempt == ATTEMPTS_MAX || (!changedSince() && attempt > 1)) {
                    LOG.debug("read of {} at {} failed: {}", inode, offset, e.getMessage());
                    throw e;
                }
            }
        }
    }

    /** Lowers the limit of {@code target} if the range has too many extents to be planned at once. */
    private ReadPlan plan(long offset, ByteBuffer target) {
        long version = -1;
        for (int page = 0; page < PAGES_MAX; page++) {
            ReadPlan plan = file.plan(offset, target);
            if (!plan.isMissing()) {
                return plan;
            }
            long previous = version;
            version = file.committed().version();
            if (page >= PAGES_AT_ONCE_MAX && plan.missingFrom() > offset && version == previous) {
                target.limit(target.position() + (int) (plan.missingFrom() - offset));
            } else {
                fetchExtents(plan.missingFrom());
            }
        }
        throw new FsException(Errno.EIO, "extents of " + inode + " change faster than they can be read");
    }

    /**
     * lseek(2) with SEEK_DATA or SEEK_HOLE, including uncommitted writes.
     *
     * @throws FsException ENXIO at or beyond the end of the file, or when no data follows
     */
    public long seek(long offset, Whence whence) {
        for (int page = 0; page < SEEK_PAGES_MAX; page++) {
            SeekPlan plan = file.seek(offset, whence);
            if (!plan.isMissing()) {
                if (plan.offset() == SeekPlan.NONE) {
                    throw new FsException(Errno.ENXIO);
                }
                return plan.offset();
            }
            fetchExtents(plan.missingFrom());
            ThreadOperation.current().progressed();
        }
        throw new FsException(Errno.EIO, "extents of " + inode + " change faster than they can be searched");
    }

    private void fetchExtents(long from) {
        FileExtents reply = extents.fetch(inode, from, Math.min(windowBytes, Long.MAX_VALUE - from), EXTENTS_MAX);
        if (reply.inlineBytes() > INLINE_REPLY_BYTES) {
            windowBytes = INLINE_WINDOW_BYTES;
        }
        file.addExtents(from, reply);
    }

    private void fetch(ReadPlan plan, ByteBuffer target, ReadAhead readAhead) {
        List<CompletableFuture<Void>> fetches = new ArrayList<>(plan.parts().size());
        try {
            for (ReadPlan.Part part : plan.parts()) {
                ByteBuffer slice = target.slice(target.position() + part.at(), part.length());
                if (!tryRead(part, slice, readAhead)) {
                    fetches.add(home.transport()
                            .read(part.source().chunk(), part.source().from(), slice));
                    sources.nodes().add(part.length());
                }
            }
        } finally {
            // Wait for all, even if a part has failed, because they write into the caller's buffer.
            Fetch.awaitAll(fetches);
        }
    }

    /** Reads a part that is prefetched or short. Returns false if it must be requested from a node. */
    private boolean tryRead(ReadPlan.Part part, ByteBuffer target, ReadAhead readAhead) {
        if (readAhead.read(part, target)) {
            sources.readAhead().add(part.length());
        } else if (part.length() > CACHED_PART_BYTES_MAX) {
            return false;
        } else if (home.transport()
                .readLocal(part.source().chunk(), part.source().from(), target)) {
            sources.files().add(part.length());

        } else {
            sources.blocks().add(part.length());
            blocks.read(home.id(), home.transport(), part.source(), part.length(), target);
        }
        return true;
    }

    /** Refetches the file's extents after a node reported that it does not have a chunk any more. */
    private void renewIfOutdated(ReadPlan plan) {
        boolean outdated = plan.parts().stream()
                .anyMatch(part -> home.transport().isOutdated(part.source().chunk()));
        if (outdated && renewal.isDue()) {
            LOG.debug("refetching the placement of {}", inode);
            forgetPlacement();
        }
    }

    private void forgetPlacement() {
        outdatedMaps.accept(inode);
        file.forgetExtents();
    }

    /** Refetches the extents. Returns whether the file has a new version. */
    private boolean changedSince() {
        long before = file.committed().version();
        forgetPlacement();
        fetchExtents(0);
        return file.committed().version() != before;
    }

    /** Drops the cached extents of a file that is no longer open. */
    public void close() {
        file.forgetExtents();
    }

    /**
     * Limits how often a file's placement is refetched after a node did not have a chunk: at once the first time, then with
     * exponential backoff, because the cluster may not know yet either. Thread-safe.
     */
    private static final class PlacementRenewal {
        static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
        static final Duration MAX_PAUSE = Duration.ofMinutes(5);

        private final LongSupplier nanoTime;
        private boolean renewed;
        private long renewedNanos;
        private long pauseNanos = FIRST_PAUSE.toNanos();

        PlacementRenewal(LongSupplier nanoTime) {
            this.nanoTime = nanoTime;
        }

        /** Whether to refetch now. The caller must do so if this returns true. */
        synchronized boolean isDue() {
            long now = nanoTime.getAsLong();
            long since = now - renewedNanos;
            if (renewed && since < pauseNanos) {
                return false;
            }
            // After a long time, the cause must be a new one: start again with the first pause.
            boolean again = renewed && since < 2 * MAX_PAUSE.toNanos();
            pauseNanos = again ? Math.min(2 * pauseNanos, MAX_PAUSE.toNanos()) : FIRST_PAUSE.toNanos();
            renewed = true;
            renewedNanos = now;
            return true;
        }
    }
}
