package io.dbfs.client.connection;

import io.dbfs.client.codec.SnapshotCalls;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RemoteCall;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Sends the requests of {@link SnapshotCalls}, with the capabilities that they need. Thread-safe; blocks the caller. */
public final class SnapshotClient {
    private final GroupCalls supernode;
    private final Function<ClusterId, GroupCalls> clusters;
    private final FileCapabilities capabilities;

    SnapshotClient(GroupCalls supernode, Function<ClusterId, GroupCalls> clusters, FileCapabilities capabilities) {
        this.supernode = supernode;
        this.clusters = clusters;
        this.capabilities = capabilities;
    }

    /** Sends a request to the supernode. */
    public <R> R call(RemoteCall<R> call) {
        return supernode.call(call);
    }

    /** Returns the attributes of files of one cluster, except those that the export of this mount does not let it read. */
    public List<ContentsAttributes> stat(long epoch, ClusterId home, List<InodeId> files) {
        return capabilities.with(epoch, () -> files, rights -> {
            List<InodeId> allowed = IntStream.range(0, files.size())
                    .filter(at -> rights.isEmpty() || !rights.get(at).isEmpty())
                    .mapToObj(files::get)
                    .toList();
            List<SignedCapability> granted =
                    rights.stream().filter(right -> !right.isEmpty()).toList();
            return allowed.isEmpty()
                    ? List.of()
                    : callCluster(epoch, home, SnapshotCalls.stat(epoch, allowed, granted));
        });
    }

    public FileExtents open(long epoch, Identity file, int extentsMax) {
        return capabilities.with(
                epoch,
                () -> List.of(file.inode()),
                rights -> callCluster(epoch, file.home(), SnapshotCalls.open(epoch, file.inode(), extentsMax, rights)));
    }

    public FileExtents extents(long epoch, Identity file, long offset, long length, int extentsMax) {
        return capabilities.with(
                epoch,
                () -> List.of(file.inode()),
                rights -> callCluster(
                        epoch,
                        file.home(),
                        SnapshotCalls.extents(epoch, file.inode(), offset, length, extentsMax, rights)));
    }

    /** A cluster lacks a snapshot that still exists if it took over as a mirror, or was restored from an earlier backup. */
    private <R> R callCluster(long epoch, ClusterId home, RemoteCall<R> call) {
        try {
            return clusters.apply(home).call(call);
        } catch (FsException refused) {
            if (refused.errno() != Errno.ESTALE) {
                throw refused;
            }
            // This fails with ESTALE if the snapshot was deleted.
            var _ = supernode.call(SnapshotCalls.inode(epoch, InodeId.ROOT));
            throw new FsException(
                    Errno.EIO, "the servers of " + clusters.apply(home) + " do not have this snapshot", refused);
        }
    }
}
