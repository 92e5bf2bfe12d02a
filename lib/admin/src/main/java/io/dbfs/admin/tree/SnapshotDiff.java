package io.dbfs.admin.tree;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.AbsolutePaths;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.Progress;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.ClusterHistoryGrpc;
import io.dbfs.proto.CompareSnapshotsReply;
import io.dbfs.proto.CompareSnapshotsRequest;
import io.dbfs.proto.ListWrittenFilesReply;
import io.dbfs.proto.ListWrittenFilesRequest;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.RemainingDifferences;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotDifference;
import io.dbfs.proto.SnapshotsGrpc;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Collects the differences between two snapshots: those of names from the supernode, and those of contents from the clusters. */
final class SnapshotDiff {
    /** Paths may be long, so replies are kept small. */
    private static final int FILES_PER_REQUEST = 250;

    private static final ByteString SEPARATOR = ByteString.copyFromUtf8("/");

    private final SystemAccess access;
    private final Snapshot from;
    private final long toEpoch;
    private final String path;
    private final List<Name> names;
    private final ByteString prefix;
    private final Consumer<SnapshotDifference> differences;

    /** @param toEpoch 0 for the live filesystem */
    SnapshotDiff(
            SystemAccess access, Snapshot from, long toEpoch, String path, Consumer<SnapshotDifference> differences) {
        this.access = access;
        this.from = from;
        this.toEpoch = toEpoch;
        this.path = path;
        this.names = AbsolutePaths.names(ByteText.encode(path));
        this.prefix = names.stream()
                .map(name -> SEPARATOR.concat(ByteString.copyFrom(name.toBytes())))
                .reduce(ByteString.EMPTY, ByteString::concat)
                .concat(SEPARATOR);
        this.differences = differences;
    }

    void run(Progress progress) {
        if (!exists(from.getEpoch()) && !exists(toEpoch)) {
            throw CommandFailure.failed(Quoting.name(path)
                    + ": no such file or directory in either of the compared versions; check the path with `dbfs ls`");
        }
        try (Progress.Step step = progress.start("changes", 0)) {
            ByteString after = ByteString.EMPTY;
            do {
                after = compare(CompareSnapshotsRequest.newBuilder().setAfter(after), step);
            } while (!after.isEmpty());
            // The files of a cluster that was added later are all new.
            from.getClustersList().forEach(cluster -> compareContents(cluster, step));
        }
    }

    private boolean exists(long epoch) {
        long inode = InodeId.ROOT.value();
        try {
            for (Name name : names) {
                LookupRequest request = LookupRequest.newBuilder()
                        .setEpoch(epoch)
                        .setParent(inode)
                        .setName(ByteString.copyFrom(name.toBytes()))
                        .build();
                inode = access.supernode(NamesGrpc.getLookupMethod(), request)
                        .getInode()
                        .getId();
            }
            return true;
        } catch (FsException missing) {
            if (missing.errno() != Errno.ENOENT && missing.errno() != Errno.ENOTDIR) {
                throw missing;
            }
            return false;
        }
    }

    private void compareContents(int cluster, Progress.Step step) {
        ByteString after = ByteString.EMPTY;
        do {
            ListWrittenFilesReply page = access.contents(
                    cluster,
                    ClusterHistoryGrpc.getListWrittenFilesMethod(),
                    ListWrittenFilesRequest.newBuilder()
                            .setFromEpoch(from.getEpoch())
                            .setToEpoch(toEpoch)
                            .setAfter(after)
                            .build());
            List<Long> files = page.getInodesList();
            for (int at = 0; at < files.size(); at += FILES_PER_REQUEST) {
                compare(
                        CompareSnapshotsRequest.newBuilder()
                                .addAllWrittenFiles(files.subList(at, Math.min(files.size(), at + FILES_PER_REQUEST))),
                        step);
            }
            after = page.getNext();
        } while (!after.isEmpty());
    }

    /** Returns the position of the next page. */
    @CanIgnoreReturnValue
    private ByteString compare(CompareSnapshotsRequest.Builder request, Progress.Step step) {
        CompareSnapshotsReply page = fetch(request, step);
        Deque<RemainingDifferences> remaining = new ArrayDeque<>(page.getRemainingList());
        while (!remaining.isEmpty()) {
            remaining.addAll(fetch(CompareSnapshotsRequest.newBuilder().setRemaining(remaining.removeLast()), step)
                    .getRemainingList());
        }
        return page.getNext();
    }

    private CompareSnapshotsReply fetch(CompareSnapshotsRequest.Builder request, Progress.Step step) {
        CompareSnapshotsReply page = access.supernode(
                SnapshotsGrpc.getCompareSnapshotsMethod(),
                request.setFromEpoch(from.getEpoch()).setToEpoch(toEpoch).build());
        page.getDifferencesList().stream()
                .filter(difference -> concerns(difference, difference.getPath())
                        || concerns(difference, difference.getOldPath())
                        || concerns(difference, difference.getVacatedPath()))
                .forEach(differences);
        step.add(page.getDifferencesCount());
        return page;
    }

    /** Whether a changed path is at or below the wanted one, or is a directory above it that was renamed. */
    private boolean concerns(SnapshotDifference difference, ByteString changed) {
        ByteString directory = changed.endsWith(SEPARATOR) ? changed : changed.concat(SEPARATOR);
        return !changed.isEmpty()
                && (directory.startsWith(prefix)
                        || (difference.getKind() == SnapshotDifference.Kind.RENAMED && prefix.startsWith(directory)));
    }
}
