package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ExtentMap;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.AppendOperation;
import io.dbfs.proto.AppliedAppend;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.Extent;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.OpId;
import java.util.List;

/** One write(2) under O_APPEND: writes at the current end of the file. */
final class Append {
    /** The number of writers whose last append a file remembers. */
    private static final int WRITERS_MAX = 8;

    private Append() {}

    static ContentsOutcome apply(ContentsState state, AppendOperation operation, OpId op) {
        InodeId inode = Files.requireInode(operation.getInode());
        requireContiguous(operation);
        FileRecord.Builder file = Files.openOrCreate(state, inode, operation.getTimeNanos(), operation.getTimeNanos());
        FileAttributes.Builder attributes = file.getAttributesBuilder();
        for (AppliedAppend earlier : attributes.getAppendsList()) {
            if (earlier.getClient() == op.getClient() && earlier.getSequence() == op.getSequence()) {
                return ContentsOutcome.newBuilder()
                        .setAttributes(attributes)
                        .setAppendedAt(earlier.getOffset())
                        .setAppliedEarlier(true)
                        .build();
            }
        }
        long at = attributes.getSize();
        Files.requireWrite(attributes, at);
        NewExtents.accept(state, inode, operation.getNewChunksList(), operation.getExtentsList(), at);
        Durability.reached(attributes, operation.getDurableVersion());
        Files.changed(state, attributes);
        if (operation.getNewChunksCount() > 0 && !operation.getNewChunksDurable()) {
            Durability.pending(attributes);
        }
        ExtentMap map = new ExtentMap(state, file);
        for (Extent extent : operation.getExtentsList()) {
            Extent placed =
                    extent.toBuilder().setOffset(at + extent.getOffset()).build();
            map.write(placed, attributes.getVersion());
            attributes.setSize(ExtentMap.end(placed));
        }
        attributes.setMtimeNanos(operation.getTimeNanos());
        Files.touch(state, attributes, operation.getTimeNanos());
        if (op.getClient() != 0
                && state.cluster().getDuty().getEpoch() != 0
                && state.changes().at().level() >= FeatureLevel.RELEASE_0_4) {
            remember(attributes, op, at);
        }
        return Files.save(state, file).setAppendedAt(at).build();
    }

    /** The other cluster of a pair lacks the request IDs of this one. A writer has one append of a file in progress at most. */
    private static void remember(FileAttributes.Builder attributes, OpId op, long offset) {
        List<AppliedAppend> others = attributes.getAppendsList().stream()
                .filter(earlier -> earlier.getClient() != op.getClient())
                .toList();
        attributes
                .clearAppends()
                .addAllAppends(others.subList(Math.max(0, others.size() + 1 - WRITERS_MAX), others.size()))
                .addAppends(AppliedAppend.newBuilder()
                        .setClient(op.getClient())
                        .setSequence(op.getSequence())
                        .setOffset(offset));
    }

    private static void requireContiguous(AppendOperation operation) {
        long expected = 0;
        for (Extent extent : operation.getExtentsList()) {
            if (extent.getOffset() != expected || extent.getSourceCase() == Extent.SourceCase.HOLE) {
                throw new FsException(
                        Errno.EINVAL,
                        "append: extent at " + extent.getOffset() + " (expected: data at " + expected + ")");
            }
            expected = ExtentMap.end(extent);
        }
    }
}
