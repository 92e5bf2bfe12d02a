package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ExtentMap;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.StateReader;
import io.dbfs.proto.CloneOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FileRecord;
import java.util.List;

/**
 * copy_file_range(2) without copying data: the target range refers to the source's chunks. A command clones a bounded number of
 * extents; the client continues from there.
 */
final class Clone {
    private Clone() {}

    static ContentsOutcome apply(ContentsState state, CloneOperation operation) {
        InodeId sourceId = Files.requireInode(operation.getSource());
        InodeId targetId = Files.requireInode(operation.getTarget());
        Files.requireSize(operation.getSourceOffset());
        Files.requireSize(operation.getTargetOffset());
        long from = operation.getSourceOffset();
        long epoch = operation.getSourceEpoch();
        StateReader sources = epoch == 0 ? state.changes() : ContentsTables.HISTORY.at(state.changes(), epoch);
        boolean released = epoch == 0 && ContentsTables.RELEASING.contains(sources, sourceId);
        long available =
                released ? 0 : Math.max(0, attributes(sources, sourceId).getSize() - from);
        long length = Long.compareUnsigned(operation.getLength(), available) < 0 ? operation.getLength() : available;
        if (length == 0) {
            return ContentsOutcome.newBuilder()
                    .setCloneComplete(true)
                    .setAttributes(state.file(targetId)
                            .map(FileRecord::getAttributes)
                            .orElseGet(() -> FileAttributes.newBuilder()
                                    .setInode(operation.getTarget())
                                    .build()))
                    .build();
        }
        Files.requireSize(operation.getTargetOffset() + length);
        if (epoch == 0
                && operation.getSource() == operation.getTarget()
                && Math.abs(operation.getTargetOffset() - from) < length) {
            throw new FsException(Errno.EINVAL, "clone: the ranges overlap");
        }
        return share(state, sources, operation, length);
    }

    private static FileAttributes attributes(StateReader state, InodeId inode) {
        return ContentsTables.FILES
                .get(state, inode)
                .orElse(FileRecord.getDefaultInstance())
                .getAttributes();
    }

    private static ContentsOutcome share(
            ContentsState state, StateReader sources, CloneOperation operation, long length) {
        long from = operation.getSourceOffset();
        long to = operation.getTargetOffset();
        InodeId sourceId = new InodeId(operation.getSource());
        InodeId targetId = new InodeId(operation.getTarget());
        FileRecord.Builder file =
                Files.openOrCreate(state, targetId, operation.getTimeNanos(), operation.getTimeNanos());
        ExtentMap target = new ExtentMap(state, file);
        List<ExtentRecord> pieces = firstOf(sources, sourceId, from, from + length);
        long done = Math.min(
                reach(pieces, from + length) - from,
                reach(firstOf(state.changes(), targetId, to, to + length), to + length) - to);

        FileAttributes.Builder attributes = file.getAttributesBuilder();
        Files.requireWrite(attributes, to);
        Files.changed(state, attributes);
        if (attributes(sources, sourceId).getUnsyncedVersion() != 0) {
            Durability.pending(attributes);
        }
        attributes.setMtimeNanos(operation.getTimeNanos());
        Files.touch(state, attributes, operation.getTimeNanos());
        target.cut(to, to + done);
        for (ExtentRecord piece : pieces) {
            long start = piece.getExtent().getOffset();
            long end = Math.min(ExtentMap.end(piece.getExtent()), from + done);
            if (start < end) {
                Extent extent = ExtentMap.slice(piece, start, end).getExtent();
                target.write(extent.toBuilder().setOffset(start - from + to).build(), attributes.getVersion());
            }
        }
        attributes.setSize(Math.max(attributes.getSize(), to + done));
        return Files.save(state, file)
                .setClonedBytes(done)
                .setCloneComplete(done == length)
                .build();
    }

    private static List<ExtentRecord> firstOf(StateReader state, InodeId inode, long from, long to) {
        return ExtentMap.first(
                state, inode, from, to, ContentsLimits.CLONE_EXTENTS_MAX, ContentsLimits.COMMIT_INLINE_BYTES_MAX);
    }

    /** End of the part that this command clones: {@code to}, unless the extents reached a limit. */
    private static long reach(List<ExtentRecord> pieces, long to) {
        long inlineBytes = pieces.stream()
                .mapToLong(piece -> piece.getExtent().getInline().size())
                .sum();
        boolean all = pieces.size() < ContentsLimits.CLONE_EXTENTS_MAX
                && inlineBytes <= ContentsLimits.COMMIT_INLINE_BYTES_MAX;
        return all ? to : ExtentMap.end(pieces.get(pieces.size() - 1).getExtent());
    }
}
