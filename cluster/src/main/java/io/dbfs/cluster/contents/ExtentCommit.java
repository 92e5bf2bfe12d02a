package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ExtentMap;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.Extent;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FileAttributesOrBuilder;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.InitializeOperation;

/** Commits a batch of written extents to a file. */
final class ExtentCommit {
    private ExtentCommit() {}

    static ContentsOutcome apply(ContentsState state, CommitOperation operation) {
        InodeId inode = Files.requireInode(operation.getInode());
        Files.requireSize(operation.getMinSize());
        NewExtents.accept(state, inode, operation.getNewChunksList(), operation.getExtentsList(), 0);
        FileRecord.Builder file = Files.openOrCreate(state, inode, operation.getTimeNanos(), operation.getTimeNanos());
        FileAttributes.Builder attributes = file.getAttributesBuilder();
        requireWrite(attributes, operation);
        Durability.reached(attributes, operation.getDurableVersion());
        long size = Math.max(attributes.getSize(), operation.getMinSize());
        boolean grows = size > attributes.getSize();
        if (operation.getExtentsCount() > 0 || grows) {
            Files.changed(state, attributes);
            attributes.setMtimeNanos(operation.getTimeNanos());
        }
        if (operation.getNewChunksCount() > 0 && !operation.getNewChunksDurable()) {
            Durability.pending(attributes);
        }
        ExtentMap map = new ExtentMap(state, file);
        for (Extent extent : operation.getExtentsList()) {
            map.write(extent, attributes.getVersion());
            size = Math.max(size, endOfData(extent));
        }
        attributes.setSize(size);
        if (operation.hasSetMtimeNanos()) {
            attributes.setMtimeNanos(operation.getSetMtimeNanos());
        }
        if (operation.hasSetAtimeNanos()) {
            attributes.setAtimeNanos(operation.getSetAtimeNanos());
        }
        Files.touch(state, attributes, operation.getTimeNanos());
        return operation.getExtentsCount() == 0
                ? Files.saveWithoutExtents(state, file, grows)
                : Files.save(state, file).build();
    }

    /** Commits the first contents of new files. A file that has a record got them from an earlier attempt, and may have changed since. */
    static ContentsOutcome apply(ContentsState state, InitializeOperation operation) {
        if (operation.getFilesCount() > ContentsLimits.INITIALIZED_FILES_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "files: " + operation.getFilesCount() + " (expected: at most "
                            + ContentsLimits.INITIALIZED_FILES_MAX + ")");
        }
        if (operation.hasPack()
                && operation.getFilesCount() > 0
                && state.changes().at().level() >= FeatureLevel.RELEASE_0_4) {
            state.chunks()
                    .registerPack(
                            operation.getPack(),
                            Files.requireInode(operation.getFiles(0).getInode()));
        }
        for (CommitOperation file : operation.getFilesList()) {
            if (state.file(Files.requireInode(file.getInode())).isEmpty()) {
                var _ = apply(state, file);
            }
        }
        return ContentsOutcome.getDefaultInstance();
    }

    /** A commit that only reports durability is always allowed. */
    private static void requireWrite(FileAttributesOrBuilder file, CommitOperation operation) {
        operation.getExtentsList().forEach(extent -> Files.requireWrite(file, extent.getOffset()));
        if (operation.getMinSize() > file.getSize() || operation.hasSetMtimeNanos() || operation.hasSetAtimeNanos()) {
            Files.requireWrite(file, file.getSize());
        }
    }

    /** A hole beyond the end does not extend the file. */
    private static long endOfData(Extent extent) {
        return extent.getSourceCase() == Extent.SourceCase.HOLE ? 0 : ExtentMap.end(extent);
    }
}
