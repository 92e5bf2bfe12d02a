package io.dbfs.cluster.mirror;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.contents.MirrorFile;
import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.task.ParallelParts;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InternalInodes;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FileRange;
import io.dbfs.proto.MirrorContents;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.ReadFileReply;
import io.dbfs.proto.RetainContents;
import io.dbfs.proto.RollbackStatus;
import io.dbfs.proto.StorageClass;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies files from the other cluster. A file is replaced in one step, by a version that it had there; ranges that have not changed since
 * the last copy are kept. Several threads copy its parts. Blocks; not thread-safe.
 */
final class FileCopier {
    private static final Logger LOG = LoggerFactory.getLogger(FileCopier.class);
    /** The source holds the version that is being copied, unless its leader changes or runs a release before 0.4. */
    private static final int ATTEMPTS_MAX = 20;

    private static final int INLINE_BYTES_MAX = 512 << 10;
    private static final int INLINE_EXTENT_BYTES_MAX = 32 << 10;
    /** After this many bytes, chunks are committed to a staging file, because uncommitted chunks eventually expire. */
    private static final long STAGED_BYTES = 1L << 30;
    /** The same for a slow copy. */
    private static final long STAGED_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final MirroredCluster from;
    private final MirrorStore to;
    private final Executor threads;
    private final long epoch;
    private final SourceLog log;
    private final LongSupplier nanoClock;

    /** The reason for copying a file. */
    enum Cause {
        /** It has changed, and the change log has been followed since the file was last copied or compared. */
        CHANGED,
        /** The change log has recorded its deletion. */
        DROPPED,
        /** The two clusters may have different histories of it. */
        DIFFERS
    }

    /** A part of a chunk of the other cluster. */
    private record ChunkPart(long chunk, int offset, int length) {
        static ChunkPart of(Extent extent) {
            ChunkSlice slice = extent.getChunk();
            return new ChunkPart(slice.getChunkId(), slice.getChunkOffset(), extent.getLength());
        }
    }

    /** {@code threads}: copy parts of files. */
    FileCopier(
            MirroredCluster from, MirrorStore to, Executor threads, long epoch, SourceLog log, LongSupplier nanoClock) {
        this.log = log;
        this.nanoClock = nanoClock;
        this.from = from;
        this.to = to;
        this.threads = threads;
        this.epoch = epoch;
    }

    /** A file in the other cluster, as of one moment. */
    private record Source(
            FileAttributes attributes,
            List<ExtentRecord> extents,
            Map<Long, ChunkInfo> chunks,
            List<NodeAddress> nodes,
            RollbackStatus rollback) {}

    /**
     * Copies a file from the other cluster. A local version that the other cluster lacks is retained first.
     *
     * @param copied receives the length of each part in bytes
     * @throws FsException if a cluster does not respond or data cannot be read; ESTALE once the epoch has ended
     */
    void copy(InodeId inode, Cause cause, IntConsumer copied) {
        Copy copy = new Copy(inode, cause, copied);
        try {
            for (int attempt = 1; !copy.tryOnce(attempt == ATTEMPTS_MAX); attempt++) {
                LOG.debug("{} has changed while it was copied", inode);
            }
        } finally {
            copy.end();
        }
    }

    /** Deletes the leftovers of unfinished copies. */
    void clean() {
        for (FileAttributes staged : to.files(InternalInodes.STAGED - 1, 1000)) {
            drop(staged.getInode());
        }
    }

    private boolean canRetain() {
        return to.featureLevel() >= FeatureLevel.RELEASE_0_4;
    }

    private void retain(InodeId inode, boolean drop) {
        if (!canRetain()) {
            throw new FsException(
                    Errno.EOPNOTSUPP,
                    "this cluster has data that the source lacks, and can set it aside only after: dbfs upgrade finalize");
        }
        to.commit(ContentsCommand.newBuilder()
                .setRetainContents(RetainContents.newBuilder()
                        .setEpoch(epoch)
                        .setInode(inode.value())
                        .setDrop(drop))
                .build());
        LOG.info("retained a version of {} that the source lacks (see: dbfs retained list)", inode);
    }

    private void drop(long inode) {
        commit(MirrorContents.newBuilder().setSource(FileAttributes.newBuilder().setInode(inode)));
    }

    private void commit(MirrorContents.Builder contents) {
        to.commit(ContentsCommand.newBuilder()
                .setMirrorContents(contents.setEpoch(epoch))
                .build());
    }

    /** Reads a file's whole map; EAGAIN if it changes meanwhile. */
    private Source read(InodeId inode) {
        List<ExtentRecord> extents = new ArrayList<>();
        Map<Long, ChunkInfo> chunks = new HashMap<>();
        Map<Integer, NodeAddress> nodes = new LinkedHashMap<>();
        ReadFileReply page = from.file(inode, 0);
        log.require(page.getPosition());
        FileAttributes first = page.getAttributes();
        while (true) {
            extents.addAll(page.getExtentsList());
            page.getChunksList().forEach(chunk -> chunks.put(chunk.getId(), chunk));
            page.getNodesList().forEach(node -> nodes.put(node.getNodeId(), node));
            if (page.getEnd()) {
                return new Source(first, extents, chunks, List.copyOf(nodes.values()), page.getRollback());
            }
            page = from.file(inode, end(extents.get(extents.size() - 1).getExtent()));
            if (!page.getAttributes().equals(first)) {
                throw new FsException(Errno.EAGAIN, inode + " changed while it was being read");
            }
        }
    }

    private ByteString read(Source source, ChunkPart part) {
        ChunkInfo chunk = source.chunks().get(part.chunk());
        if (chunk == null) {
            throw new FsException(Errno.EIO, "chunk " + Long.toHexString(part.chunk()) + " is not described");
        }
        return from.read(chunk, part.offset(), part.length(), source.nodes());
    }

    private static long end(Extent extent) {
        return extent.getOffset() + Integer.toUnsignedLong(extent.getLength());
    }

    /** The attempts to copy one file. Chunks are immutable, so each attempt reuses the data of earlier ones. */
    private final class Copy {
        private final InodeId inode;
        private final Cause cause;
        private final IntConsumer progress;
        private final ChunkPacker packer = new ChunkPacker(to, threads);
        private final Map<ChunkPart, List<Extent>> copied = new HashMap<>();
        private final List<Extent> stored = new ArrayList<>();
        private long unstagedBytes;
        private long stagedNanos = nanoClock.getAsLong();
        private boolean staged;

        Copy(InodeId inode, Cause cause, IntConsumer progress) {
            this.cause = cause;
            this.inode = inode;
            this.progress = progress;
        }

        /** Whether it is done; false if the file has changed meanwhile. */
        boolean tryOnce(boolean last) {
            try {
                Source source = read(inode);
                FileAttributes here = to.attributes(inode);
                FileAttributes there = source.attributes();
                boolean isIntact = !to.hasLostChunks(inode);
                if (isIntact && VersionRules.isCurrent(here, there) && here.getAtimeNanos() == there.getAtimeNanos()) {
                    return true;
                }
                if (wouldLoseData(here, there, source.rollback())) {
                    retain(inode, !there.getExists());
                }
                replace(source, here, isIntact ? VersionRules.sameUpTo(here, there, cause == Cause.CHANGED) : 0);
                return true;
            } catch (FsException failure) {
                boolean changed = failure.errno() == Errno.ENOENT || failure.errno() == Errno.EAGAIN;
                if (last || !changed) {
                    throw failure;
                }
                return false;
            }
        }

        private boolean wouldLoseData(FileAttributes here, FileAttributes there, RollbackStatus rollback) {
            if (here.getSize() == 0) {
                return false;
            }
            if (!there.getExists()) {
                return cause != Cause.DROPPED && !from.isDeleted(inode);
            }
            boolean isDoubtful =
                    VersionRules.mayBeAhead(here, there) || VersionRules.isFromLostPeriod(here, there, rollback);
            // A mere doubt must not stall a cluster that cannot retain versions yet.
            return VersionRules.isAhead(here, there) || (cause != Cause.CHANGED && canRetain() && isDoubtful);
        }

        private void replace(Source source, FileAttributes here, long sameUpTo) {
            Predicate<ExtentRecord> isSame = piece ->
                    Long.compareUnsigned(piece.getVersion(), sameUpTo) <= 0 && sameUpTo != 0 && here.getExists();
            // Too many scattered changes for one command: a whole copy merges them into a few extents.
            boolean isScattered =
                    source.extents().stream().filter(isSame.negate()).count() > ContentsLimits.COMMIT_EXTENTS_MAX / 2;
            Predicate<ExtentRecord> isKept = isScattered ? piece -> false : isSame;
            MirrorContents.Builder contents = MirrorContents.newBuilder().setSource(source.attributes());
            StorageClass storage = source.attributes().getStorageClass();
            packer.placeBy(storage.getDisks());
            if ((storage.hasDisks() || storage.hasErasure()) && to.featureLevel() < FeatureLevel.RELEASE_0_4) {
                contents.getSourceBuilder()
                        .getStorageClassBuilder()
                        .clearDisks()
                        .clearErasure();
            }
            try (ChunkReads reads = new ChunkReads(source, isKept)) {
                addExtents(source, isKept, reads, contents);
            }
            packer.flush();
            if (to.featureLevel() >= FeatureLevel.RELEASE_0_4) {
                contents.setStamp(MirrorFile.stamp(source.attributes()));
            }
            commit(contents.setRecordsOrigin(canRetain())
                    .setBaseVersion(here.getVersion())
                    .addAllNewChunks(packer.takeChunks()));
        }

        private void addExtents(
                Source source, Predicate<ExtentRecord> isKept, ChunkReads reads, MirrorContents.Builder contents) {
            int inlineBytes = 0;
            for (ExtentRecord piece : source.extents()) {
                Extent extent = piece.getExtent();
                if (isKept.test(piece)) {
                    keep(contents, extent);
                } else if (extent.hasInline()
                        && extent.getLength() <= INLINE_EXTENT_BYTES_MAX
                        && inlineBytes + extent.getLength() <= INLINE_BYTES_MAX) {
                    inlineBytes += extent.getLength();
                    progress.accept(extent.getLength());
                    contents.addExtents(extent);
                } else {
                    chunks(extent, reads)
                            .forEach(part -> append(contents, part, extent.getOffset() + part.getOffset()));
                }
            }
        }

        private List<Extent> chunks(Extent extent, ChunkReads reads) {
            if (extent.hasInline()) {
                return store(extent.getInline());
            }
            ChunkPart key = ChunkPart.of(extent);
            List<Extent> known = copied.get(key);
            if (known != null) {
                return known;
            }
            List<Extent> parts = store(reads.next());
            copied.put(key, parts);
            return parts;
        }

        private List<Extent> store(ByteString bytes) {
            progress.accept(bytes.size());
            List<Extent> parts = packer.add(bytes);
            stored.addAll(parts);
            unstagedBytes += bytes.size();
            if (unstagedBytes >= STAGED_BYTES || nanoClock.getAsLong() - stagedNanos >= STAGED_NANOS) {
                stage();
            }
            return parts;
        }

        private void stage() {
            packer.flush();
            MirrorContents.Builder contents = MirrorContents.newBuilder()
                    .setSource(FileAttributes.newBuilder()
                            .setInode(inode.value() | InternalInodes.STAGED)
                            .setExists(true))
                    .addAllNewChunks(packer.takeChunks());
            long offset = 0;
            for (Extent part : stored) {
                append(contents, part, offset);
                offset += Integer.toUnsignedLong(part.getLength());
            }
            commit(contents);
            staged = true;
            unstagedBytes = 0;
            stagedNanos = nanoClock.getAsLong();
        }

        /** Reads the parts of chunks that are not copied yet, ahead of their use and in its order. */
        private final class ChunkReads implements AutoCloseable {
            private final Iterator<Supplier<ByteString>> following;
            private final ParallelParts<ByteString> reading = new ParallelParts<>(threads);

            ChunkReads(Source source, Predicate<ExtentRecord> isKept) {
                this.following = source.extents().stream()
                        .filter(isKept.negate())
                        .map(ExtentRecord::getExtent)
                        .filter(Extent::hasChunk)
                        .map(ChunkPart::of)
                        .distinct()
                        .filter(part -> !copied.containsKey(part))
                        .<Supplier<ByteString>>map(part -> () -> read(source, part))
                        .toList()
                        .iterator();
            }

            ByteString next() {
                return reading.next(following);
            }

            @Override
            public void close() {
                reading.close();
            }
        }

        void end() {
            packer.close();
            if (staged) {
                drop(inode.value() | InternalInodes.STAGED);
            }
        }
    }

    /** Adds a slice of a chunk at an offset, merged with the previous extent if it continues that. */
    private static void append(MirrorContents.Builder contents, Extent part, long offset) {
        int last = contents.getExtentsCount() - 1;
        Extent before = last < 0 ? Extent.getDefaultInstance() : contents.getExtents(last);
        if (before.hasChunk()
                && end(before) == offset
                && before.getChunk().getChunkId() == part.getChunk().getChunkId()
                && before.getChunk().getChunkOffset() + before.getLength()
                        == part.getChunk().getChunkOffset()) {
            contents.setExtents(last, before.toBuilder().setLength(before.getLength() + part.getLength()));
        } else {
            contents.addExtents(part.toBuilder().setOffset(offset));
        }
    }

    private static void keep(MirrorContents.Builder contents, Extent extent) {
        int last = contents.getKeptCount() - 1;
        long length = Integer.toUnsignedLong(extent.getLength());
        if (last >= 0) {
            FileRange before = contents.getKept(last);
            if (before.getOffset() + before.getLength() == extent.getOffset()) {
                contents.setKept(last, before.toBuilder().setLength(before.getLength() + length));
                return;
            }
        }
        contents.addKept(FileRange.newBuilder().setOffset(extent.getOffset()).setLength(length));
    }
}
