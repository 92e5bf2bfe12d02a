package io.dbfs.supernode.snapshot;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ListSnapshotsReply;
import io.dbfs.proto.ListSnapshotsRequest;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.supernode.export.ExportScope;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Lists all snapshots, or those that contain a directory. */
final class SnapshotListing {
    private SnapshotListing() {}

    /** @param limited the caller, if it is limited to an export; it sees a directory only for the times when it was in that export */
    static ListSnapshotsReply of(
            NamesReader names, ListSnapshotsRequest request, Optional<ExportScope.Holder> limited) {
        if (request.getDirectory() != 0) {
            return containing(names, request, limited);
        }
        if (limited.isPresent()) {
            throw new FsException(
                    Errno.EACCES, "a mount of an export may list the snapshots of its own directories only");
        }
        return ListSnapshotsReply.newBuilder()
                .addAllSnapshots(names.snapshots().visible())
                .addAllSchedule(names.snapshots().settings().getScheduleList())
                .build();
    }

    private static ListSnapshotsReply containing(
            NamesReader names, ListSnapshotsRequest request, Optional<ExportScope.Holder> limited) {
        InodeId id = new InodeId(request.getDirectory());
        List<Snapshot> snapshots = names.snapshots().visible();
        Deque<Snapshot> listed = new ArrayDeque<>();
        Deque<Inode> directories = new ArrayDeque<>();
        int limit = request.getNewest() > 0 ? request.getNewest() : Integer.MAX_VALUE;
        for (int at = snapshots.size() - 1; at >= 0 && listed.size() < limit; at--) {
            Snapshot snapshot = snapshots.get(at);
            if (!matches(snapshot, request)) {
                continue;
            }
            NamesReader then = names.at(snapshot.getEpoch());
            Optional<Inode> directory =
                    then.inode(id).filter(inode -> inode.getType() == InodeType.DIRECTORY && inode.getLinkCount() > 0);
            if (directory.isEmpty()) {
                // Inode numbers are not reused, so no earlier snapshot has a directory that exists now.
                break;
            }
            if (limited.isEmpty() || limited.get().in(then).contains(id)) {
                listed.addFirst(snapshot.toBuilder().clearUnflushedMounts().build());
                directories.addFirst(directory.get());
            }
        }
        return ListSnapshotsReply.newBuilder()
                .addAllSnapshots(listed)
                .addAllDirectories(directories)
                .build();
    }

    private static boolean matches(Snapshot snapshot, ListSnapshotsRequest request) {
        // A temporary snapshot is about to disappear, so only the program that knows its name sees it.
        boolean named = request.getName().isEmpty()
                ? snapshot.getKind() != SnapshotKind.SNAPSHOT_TEMPORARY
                : request.getName().equals(snapshot.getName());
        return named && (!request.hasBeforeNanos() || snapshot.getTimeNanos() < request.getBeforeNanos());
    }
}
