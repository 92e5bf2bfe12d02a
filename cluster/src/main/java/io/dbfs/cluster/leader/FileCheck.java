package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.Redundancy;
import io.dbfs.cluster.task.LostChunks;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.proto.CheckFilesReply;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsFault;
import io.dbfs.proto.ContentsFaultKind;
import io.dbfs.proto.Extent;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FilePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares a bounded number of extents with the records of their chunks. Not thread-safe. */
final class FileCheck {
    /** A cluster has records of millions of extents: one request must not keep the leader busy for long. */
    private static final int EXTENTS_MAX = 10_000;

    private final ContentsView view;
    private final CheckFilesReply.Builder reply = CheckFilesReply.newBuilder();
    private final Set<Integer> living;
    private int extents;

    FileCheck(ContentsView view, LostChunks lost) {
        this.view = view;
        living = lost.readableNodes(view);
    }

    /** @param from the position at which to resume; the default instance starts at the first file */
    CheckFilesReply run(FilePosition from) {
        if (from.getOffset() != 0) {
            FileAttributes begun = view.attributes(new InodeId(from.getInode()));
            if (!check(begun, from.getOffset())) {
                return reply.build();
            }
        }
        long before = from.getInode();
        for (FileAttributes file : files(before)) {
            if (extents >= EXTENTS_MAX) {
                reply.getNextBuilder().setInode(before);
                return reply.build();
            }
            before = file.getInode();
            reply.addFiles(file);
            if (!check(file, 0)) {
                return reply.build();
            }
        }
        if (reply.getFilesCount() == ContentsLimits.REPLY_ENTRIES_MAX) {
            reply.getNextBuilder().setInode(before);
        }
        return reply.build();
    }

    private List<FileAttributes> files(long after) {
        List<FileAttributes> files = new ArrayList<>();
        view.files(after, file -> {
            files.add(file);
            return files.size() < ContentsLimits.REPLY_ENTRIES_MAX;
        });
        return files;
    }

    /** Returns whether the file is complete. Otherwise the reply holds the position at which to resume. */
    private boolean check(FileAttributes file, long from) {
        long[] end = {from};
        boolean[] done = {true};
        view.bareExtents(new InodeId(file.getInode()), from, extent -> {
            if (++extents > EXTENTS_MAX) {
                reply.getNextBuilder().setInode(file.getInode()).setOffset(end[0]);
                done[0] = false;
                return false;
            }
            long until = extent.getOffset() + Integer.toUnsignedLong(extent.getLength());
            if (extent.getOffset() < end[0] || until > file.getSize()) {
                report(file, extent, ContentsFaultKind.EXTENT_MISPLACED);
            }
            if (extent.hasChunk()) {
                fault(extent).ifPresent(kind -> report(file, extent, kind));
            }
            end[0] = until;
            return true;
        });
        return done[0];
    }

    Optional<ContentsFaultKind> fault(Extent extent) {
        Optional<ChunkRecord> chunk = view.chunk(new ChunkId(extent.getChunk().getChunkId()));
        if (chunk.isEmpty()) {
            return Optional.of(ContentsFaultKind.CHUNK_UNKNOWN);
        }
        long end =
                Integer.toUnsignedLong(extent.getChunk().getChunkOffset()) + Integer.toUnsignedLong(extent.getLength());
        if (end > Integer.toUnsignedLong(chunk.get().getLength())) {
            return Optional.of(ContentsFaultKind.CHUNK_TOO_SHORT);
        }
        boolean isLost = Redundancy.fatalDisks(chunk.get(), living::contains) == 0;
        return isLost ? Optional.of(ContentsFaultKind.CHUNK_LOST) : Optional.empty();
    }

    private void report(FileAttributes file, Extent extent, ContentsFaultKind kind) {
        reply.addFaults(ContentsFault.newBuilder()
                .setInode(file.getInode())
                .setKind(kind)
                .setOffset(extent.getOffset())
                .setLength(extent.getLength())
                .setChunk(extent.getChunk().getChunkId()));
    }
}
