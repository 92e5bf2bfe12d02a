package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ExtentMap;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.CommitPack;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.RewriteExtents;
import java.util.Optional;

/**
 * Replaces extents by equal data that was packed into new chunks. Ranges written after {@code version}, at which the data was
 * read, are skipped. The file's version does not change, because readers see the same data.
 */
final class RewriteFile {
    private RewriteFile() {}

    static void apply(ContentsState state, RewriteExtents command) {
        FileRecord.Builder file = find(state, command)
                .orElseThrow(() -> new FsException(Errno.ENOENT, "file " + command.getInode() + " is gone"));
        state.setWriterClass(command.getStorageClass());
        rewrite(state, file, command);
        if (command.hasMerge() && state.changes().at().level() >= FeatureLevel.RELEASE_0_4) {
            command.getNewChunksList().stream()
                    .flatMap(chunk -> state.chunks().find(new ChunkId(chunk.getId())).stream())
                    .forEach(record -> record.setMerged(true)
                            .setCreatedSeconds(command.getMerge().getCreatedSeconds()));
        }
    }

    /** Rewrites many files into one pack. If none of them refers to it afterwards, the pack is deleted. */
    static void apply(ContentsState state, CommitPack command) {
        ChunkId pack = new ChunkId(command.getPack().getId());
        if (command.getFilesCount() == 0 || state.chunks().find(pack).isPresent()) {
            return;
        }
        state.setWriterClass(command.getStorageClass());
        state.chunks()
                .registerPack(command.getPack(), InodeId.of(command.getFiles(0).getInode()));

        for (RewriteExtents rewrite : command.getFilesList()) {
            find(state, rewrite).ifPresent(file -> {
                long inlineBytes = file.getInlineBytes();
                rewrite(state, file, rewrite);
                state.cluster().setPackedBytes(state.cluster().getPackedBytes() + inlineBytes - file.getInlineBytes());
            });
        }
    }

    private static Optional<FileRecord.Builder> find(ContentsState state, RewriteExtents command) {
        InodeId inode = InodeId.of(command.getInode());
        return state.file(inode)
                .filter(record -> !ContentsTables.RELEASING.contains(state.changes(), inode))
                .map(FileRecord::toBuilder);
    }

    private static void rewrite(ContentsState state, FileRecord.Builder file, RewriteExtents command) {
        InodeId inode = InodeId.of(command.getInode());
        NewExtents.accept(state, inode, command.getNewChunksList(), command.getExtentsList(), 0);
        if (hasGoneBack(state, file, command)) {
            return;
        }
        ExtentMap map = new ExtentMap(state, file);
        for (Extent extent : command.getExtentsList()) {
            if (extent.getSourceCase() != Extent.SourceCase.CHUNK) {
                throw new FsException(Errno.EINVAL, "rewrite: extent without a chunk");
            }
            ExtentRecord whole = ExtentRecord.newBuilder()
                    .setExtent(extent)
                    .setVersion(command.getVersion())
                    .build();
            for (ExtentMap.Range old : map.writtenBy(command.getVersion(), extent.getOffset(), ExtentMap.end(extent))) {
                map.write(ExtentMap.slice(whole, old.from(), old.to()).getExtent(), command.getVersion());
            }
        }
        state.putFile(file.build());
    }

    /**
     * A mirror's copy returns to an earlier version if its source is restored from a backup. Its extents then look older than the
     * data that was read, although they were written later.
     */
    private static boolean hasGoneBack(ContentsState state, FileRecord.Builder file, RewriteExtents command) {
        return state.changes().at().level() >= FeatureLevel.RELEASE_0_3
                && Long.compareUnsigned(file.getAttributes().getVersion(), command.getVersion()) < 0;
    }
}
