package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ExtentMap;
import io.dbfs.common.InodeId;
import io.dbfs.common.InternalInodes;
import io.dbfs.common.security.Sha256;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.DiscardRetainedRequest;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.RetainContents;
import io.dbfs.proto.RetainedFile;
import java.nio.ByteBuffer;

/**
 * Sets a version of a file aside before a copy replaces it. The version becomes an internal file that shares the chunks, so repair and
 * compaction treat it like any other.
 */
final class Retain {
    private Retain() {}

    static void apply(ContentsState state, RetainContents command) {
        MirrorFile.requireCopying(state, command.getEpoch());
        InodeId inode = Files.requireInode(command.getInode());
        // A file that is being released was deleted, and has lost some of its extents already.
        if (!ContentsTables.RELEASING.contains(state.changes(), inode)) {
            state.file(inode).ifPresent(file -> retain(state, file.getAttributes()));
        }
        if (command.getDrop()) {
            // The file still has a name, so a gradual release could delete data that is written later.
            Drop.release(state, inode, Integer.MAX_VALUE);
        }
    }

    private static void retain(ContentsState state, FileAttributes original) {
        InodeId id = idOf(original);
        if (ContentsTables.RETAINED.get(state.changes(), id).isPresent()) {
            return;
        }
        // The same version may have been discarded a moment ago.
        Drop.release(state, id, Integer.MAX_VALUE);
        FileRecord.Builder file = Files.openOrCreate(state, id, 0, 0);
        file.setAttributes(original.toBuilder().setInode(id.value()).clearAllocatedBytes());
        ExtentMap map = new ExtentMap(state, file);
        ExtentMap.first(
                        state.changes(),
                        new InodeId(original.getInode()),
                        0,
                        original.getSize(),
                        Integer.MAX_VALUE,
                        Long.MAX_VALUE)
                .forEach(piece -> map.write(piece.getExtent(), original.getVersion()));
        state.putFile(file.build());
        ContentsTables.RETAINED.put(
                state.changes(),
                id,
                RetainedFile.newBuilder()
                        .setId(id.value())
                        .setAttributes(original)
                        .build());
        count(state, original, 1);
    }

    /** Versions repeat after a failover or a restore, so the ID also depends on the times and the size. */
    private static InodeId idOf(FileAttributes file) {
        ByteBuffer stamp = ByteBuffer.allocate(5 * Long.BYTES)
                .putLong(file.getInode())
                .putLong(file.getVersion())
                .putLong(file.getSize())
                .putLong(file.getMtimeNanos())
                .putLong(file.getCtimeNanos());
        return new InodeId(InternalInodes.retained(
                ByteBuffer.wrap(Sha256.of(stamp.array())).getLong()));
    }

    static void discard(ContentsState state, DiscardRetainedRequest command) {
        InodeId id = Files.requireInode(command.getId());
        ContentsTables.RETAINED.get(state.changes(), id).ifPresent(retained -> {
            ContentsTables.RETAINED.delete(state.changes(), id);
            count(state, retained.getAttributes(), -1);
            Drop.release(state, id);
        });
    }

    private static void count(ContentsState state, FileAttributes file, int sign) {
        ContentsRecord.Builder cluster = state.cluster();
        cluster.setRetainedFiles(cluster.getRetainedFiles() + sign)
                .setRetainedBytes(cluster.getRetainedBytes() + sign * file.getAllocatedBytes());
    }
}
