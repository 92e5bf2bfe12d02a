package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ExtentMap;
import io.dbfs.common.InodeId;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.DropOperation;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ReleaseExtents;

/** Releases files' contents; for a file with many extents in several steps, so that each command is bounded. */
final class Drop {
    private Drop() {}

    static ContentsOutcome apply(ContentsState state, DropOperation operation) {
        operation.getInodesList().stream().filter(id -> id != 0).forEach(id -> release(state, new InodeId(id)));
        return ContentsOutcome.getDefaultInstance();
    }

    static void apply(ContentsState state, ReleaseExtents command) {
        InodeId inode = InodeId.of(command.getInode());
        if (ContentsTables.RELEASING.contains(state.changes(), inode)) {
            release(state, inode);
        }
    }

    /** Releases a file's contents, or begins to. */
    static void release(ContentsState state, InodeId inode) {
        release(state, inode, ContentsLimits.RELEASE_EXTENTS_MAX);
    }

    /** The same with another limit for this command. */
    static void release(ContentsState state, InodeId inode, int extentsMax) {
        state.file(inode).ifPresent(record -> {
            FileRecord.Builder file = record.toBuilder();
            boolean done = new ExtentMap(state, file).release(extentsMax);
            if (done) {
                if (record.getPackable()) {
                    ContentsTables.PACKABLE.remove(state.changes(), inode);
                }
                remove(state, inode);
            } else {
                state.putFile(file.build());
                ContentsTables.RELEASING.add(state.changes(), inode);
            }
        });
    }

    private static void remove(ContentsState state, InodeId inode) {
        ContentsTables.FILES.delete(state.changes(), inode);
        ContentsTables.CROWDED.remove(state.changes(), inode);
        ContentsTables.RELEASING.remove(state.changes(), inode);
        state.cluster().setFiles(state.cluster().getFiles() - 1);
        state.changes()
                .publish(Change.newBuilder()
                        .setKind(ChangeKind.DROPPED)
                        .setInode(inode.value())
                        .setType(InodeType.REGULAR));
    }
}
