package io.dbfs.cluster.mirror;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.contents.operation.MirrorFile;
import io.dbfs.cluster.task.ParallelParts;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.MirrorVersions;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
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
    /** A file that changes all the time is copied again from where the last attempt was. */
    private static final int ATTEMPTS_MAX = 20;

    private static final int INLINE_BYTES_MAX = 512 << 10;
    private static final int INLINE_EXTENT_BYTES_MAX = 32 << 10;
    /** Data after which chunks are committed to a file of their own: they would become void if that took too long. */
    private static final long STAGED_BYTES = 1L << 30;
    /** Set in the inode id of such a file. */
    private static final long STAGED_INODE = 1L << 63;

    private final MirroredCluster from;
    private final MirrorStore to;
    private final Executor threads;
    private final long epoch;

    /** A part of a chunk of the other cluster. */
    private record ChunkPart(long chunk, int offset, int length) {
        static ChunkPart of(Extent extent) {
            ChunkSlice slice = extent.getChunk();
            return new ChunkPart(slice.getChunkId(), slice.getChunkOffset(), extent.getLength());
        }
    }

    /** {@code threads}: copy parts of files. */
    FileCopier(MirroredCluster from, MirrorStore to, Executor threads, long epoch) {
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
            List<NodeAddress> nodes) {}

    /**
     * Makes a file here what it is in the other cluster.
     *
     * @param copied is given the length of each part in bytes
     * @throws FsException if a cluster does not answer or data cannot be read; ESTALE once the epoch has ended
     */
    void copy(InodeId inode, LongConsumer copied) {
        Copy copy = new Copy(inode, copied);
        try {
            for (int attempt = 1; !copy.tryOnce(attempt == ATTEMPTS_MAX); attempt++) {
                LOG.debug("{} has changed while it was copied", inode);
            }
        } finally {
            copy.end();
        }
    }

    /** Drops what earlier copies have left that did not end. */
    void clean() {
        for (FileAttributes staged : to.files(STAGED_INODE - 1, 1000)) {
            drop(staged.getInode());
        }
    }

    /** Whether the inode is that of a file which {@link #clean} drops. */
    static boolean isStaged(long inode) {
        return (inode & STAGED_INODE) != 0;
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
        FileAttributes first = page.getAttributes();
        while (true) {
            extents.addAll(page.getExtentsList());
            page.getChunksList().forEach(chunk -> chunks.put(chunk.getId(), chunk));
            page.getNodesList().forEach(node -> nodes.put(node.getNodeId(), node));
            if (page.getEnd()) {
                return new Source(first, extents, chunks, List.copyOf(nodes.values()));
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

    /** The attempts to copy one file. What one has copied the next one uses: chunks do not change. */
    private final class Copy {
        private final InodeId inode;
        private final LongConsumer progress;
        private final ChunkPacker packer = new ChunkPacker(to, threads);
        private final Map<ChunkPart, List<Extent>> copied = new HashMap<>();
        private final List<Extent> stored = new ArrayList<>();
        private long unstagedBytes;
        private boolean staged;

        Copy(InodeId inode, LongConsumer progress) {
            this.inode = inode;
            this.progress = progress;
        }

        /** Whether it is done; false if the file has changed meanwhile. */
        boolean tryOnce(boolean last) {
            try {
                Source source = read(inode);
                FileAttributes here = to.attributes(inode);
                if (MirrorFile.isCopyOf(here, source.attributes()) && hasSameAttributes(here, source.attributes())) {
                    return true;
                }
                replace(source, here);
                return true;
            } catch (FsException failure) {
                boolean changed = failure.errno() == Errno.ENOENT || failure.errno() == Errno.EAGAIN;
                if (last || !changed) {
                    throw failure;
                }
                return false;
            }
        }

        private void replace(Source source, FileAttributes here) {
            MirrorContents.Builder contents = MirrorContents.newBuilder().setSource(source.attributes());
            long sameUpTo = sameUpTo(source.attributes(), here);
            Predicate<ExtentRecord> isKept =
                    piece -> Long.compareUnsigned(piece.getVersion(), sameUpTo) <= 0 && here.getExists();
            try (ChunkReads reads = new ChunkReads(source, isKept)) {
                addExtents(source, isKept, reads, contents);
            }
            packer.flush();
            commit(contents.setBaseVersion(here.getVersion()).addAllNewChunks(packer.takeChunks()));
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
                    contents.addExtents(extent);
                } else {
                    chunks(extent, reads)
                            .forEach(part -> contents.addExtents(
                                    part.toBuilder().setOffset(extent.getOffset() + part.getOffset())));
                }
            }
        }

        private List<Extent> chunks(Extent extent, ChunkReads reads) {
            if (extent.hasInline()) {
                return packer.add(extent.getInline());
            }
            ChunkPart key = ChunkPart.of(extent);
            List<Extent> known = copied.get(key);
            if (known != null) {
                return known;
            }
            ByteString bytes = reads.next();
            progress.accept(bytes.size());
            List<Extent> parts = packer.add(bytes);
            copied.put(key, parts);
            stored.addAll(parts);
            unstagedBytes += bytes.size();
            if (unstagedBytes >= STAGED_BYTES) {
                stage();
            }
            return parts;
        }

        private void stage() {
            packer.flush();
            MirrorContents.Builder contents = MirrorContents.newBuilder()
                    .setSource(FileAttributes.newBuilder()
                            .setInode(inode.value() | STAGED_INODE)
                            .setExists(true))
                    .addAllNewChunks(packer.takeChunks());
            long offset = 0;
            for (Extent part : stored) {
                contents.addExtents(part.toBuilder().setOffset(offset));
                offset += Integer.toUnsignedLong(part.getLength());
            }
            commit(contents);
            staged = true;
            unstagedBytes = 0;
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
                drop(inode.value() | STAGED_INODE);
            }
        }
    }

    private static boolean hasSameAttributes(FileAttributes here, FileAttributes source) {
        return here.getSize() == source.getSize()
                && here.getAtimeNanos() == source.getAtimeNanos()
                && here.getMtimeNanos() == source.getMtimeNanos()
                && here.getCtimeNanos() == source.getCtimeNanos()
                && here.getFlags() == source.getFlags()
                && (!source.hasStorageClass() || here.getStorageClass().equals(source.getStorageClass()));
    }

    /** The version at the source up to which both have the same data; 0 if that is not known. */
    private static long sameUpTo(FileAttributes source, FileAttributes here) {
        if (MirrorFile.isCopyOf(source, here)) {
            // The source was the copy before, and has not changed since.
            return source.getVersion();
        }
        boolean isCopy = here.getVersion() == here.getMirroredVersion() + MirrorVersions.STEP
                && Long.compareUnsigned(here.getMirroredVersion(), source.getVersion()) <= 0;
        return isCopy ? here.getMirroredVersion() : 0;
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
