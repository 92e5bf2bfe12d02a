package io.dbfs.admin;

import io.dbfs.admin.check.CheckAdmin;
import io.dbfs.admin.check.ReplicaAdmin;
import io.dbfs.admin.check.RollbackAdmin;
import io.dbfs.admin.connection.FailureCauses;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.connection.UsageAge;
import io.dbfs.admin.node.EncryptionAdmin;
import io.dbfs.admin.node.NodeAdmin;
import io.dbfs.admin.node.SupernodeAdmin;
import io.dbfs.admin.security.CertificateAdmin;
import io.dbfs.admin.security.ConsoleAdmin;
import io.dbfs.admin.security.ExportAdmin;
import io.dbfs.admin.security.ServerProtection;
import io.dbfs.admin.security.TokenAdmin;
import io.dbfs.admin.security.UserAdmin;
import io.dbfs.admin.status.HealthAdmin;
import io.dbfs.admin.tree.BackupTargetAdmin;
import io.dbfs.admin.tree.CountedUsage;
import io.dbfs.admin.tree.MirrorAdmin;
import io.dbfs.admin.tree.PathFinder;
import io.dbfs.admin.tree.PolicyAdmin;
import io.dbfs.admin.tree.QuotaAdmin;
import io.dbfs.admin.tree.ReplicaCountAdmin;
import io.dbfs.admin.tree.RetainedAdmin;
import io.dbfs.admin.tree.SnapshotAdmin;
import io.dbfs.admin.tree.SystemTree;
import io.dbfs.admin.tree.UsageRow;
import io.dbfs.admin.tree.UsageWalk;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
import io.dbfs.common.Progress;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Administers one system. Calls block, follow the leaders, and are retried until the timeout. They throw {@link
 * CommandFailure} or {@link FsException} with a message for the user. Thread-safe.
 */
public record AdminClient(SystemAccess access) implements AutoCloseable {
    /** Connects, on the first call, to the system of these supernode processes. */
    public AdminClient(List<String> supernodes, Duration timeout, TransportSecurity security) {
        this(new SystemAccess(supernodes, timeout, security, FailureCauses.NONE, null));
    }

    /** Returns the status. If the supernode has no leader, this is the last known state with a refusal. */
    public GetStatusReply status() {
        return access.status();
    }

    /** Returns the current status, and fails if the supernode has no leader. */
    public GetStatusReply statusFromLeader() {
        return access.statusFromLeader();
    }

    /** Returns the current status of the selected clusters. */
    public List<ClusterStatus> clusters() {
        return statusFromLeader().getClustersList();
    }

    /** Returns the addresses of all gateways, including the storage nodes. */
    public List<String> gateways() {
        return access.gateways();
    }

    /**
     * Returns the usage of a file, or of a directory and those below it.
     *
     * @param scan whether to traverse the tree even if the supernode has its totals
     */
    public List<UsageRow> usage(String path, int depth, boolean scan, Progress progress) {
        Inode top = SystemTree.find(access, path);
        Optional<List<UsageRow>> counted = scan || top.getType() != InodeType.DIRECTORY
                ? Optional.empty()
                : CountedUsage.run(access, top.getId(), path, depth, UsageAge.CURRENT);
        return counted.orElseGet(() -> UsageWalk.run(access, top, path, depth, progress));
    }

    /** Returns the recent size of the files below a directory, or 0 if the supernode has not counted them. */
    public long estimateBytes(String path) {
        return CountedUsage.run(access, SystemTree.find(access, path).getId(), path, 0, UsageAge.RECENT).stream()
                .flatMap(List::stream)
                .mapToLong(UsageRow::bytes)
                .sum();
    }

    /** Returns the administration of quotas. */
    public QuotaAdmin quotas() {
        return new QuotaAdmin(access);
    }

    /** Returns the paths of each inode that has a name. This scans all directories. */
    public Map<Long, List<String>> paths(Collection<Long> inodes, Progress progress) {
        return PathFinder.find(access, inodes, progress);
    }

    /** Returns whether each server encrypts its connections. */
    public List<ServerProtection> protection(GetStatusReply status) {
        return ServerProtection.all(access, status);
    }

    public NodeAdmin nodes() {
        return new NodeAdmin(access);
    }

    public SupernodeAdmin supernodes() {
        return new SupernodeAdmin(access);
    }

    public MirrorAdmin mirrors() {
        return new MirrorAdmin(access);
    }

    public RetainedAdmin retained() {
        return new RetainedAdmin(access);
    }

    public PolicyAdmin policies() {
        return new PolicyAdmin(access);
    }

    public ReplicaCountAdmin replicaCounts() {
        return new ReplicaCountAdmin(access);
    }

    public ReplicaAdmin replicas() {
        return new ReplicaAdmin(access);
    }

    public CheckAdmin checks() {
        return new CheckAdmin(access);
    }

    public RollbackAdmin rollbacks() {
        return new RollbackAdmin(access);
    }

    public HealthAdmin health() {
        return new HealthAdmin(access);
    }

    public EncryptionAdmin encryption() {
        return new EncryptionAdmin(access);
    }

    public TokenAdmin tokens() {
        return new TokenAdmin(access.encrypted());
    }

    public CertificateAdmin certificates() {
        return new CertificateAdmin(access.encrypted());
    }

    public UserAdmin users() {
        return new UserAdmin(access.encrypted());
    }

    public ExportAdmin exports() {
        return new ExportAdmin(access.encrypted());
    }

    /** Returns the operations on web consoles and audit logs. */
    public ConsoleAdmin consoles() {
        return new ConsoleAdmin(access);
    }

    @Override
    public void close() {
        access.close();
    }

    /** Returns the administration of snapshots. */
    public SnapshotAdmin snapshots() {
        return new SnapshotAdmin(access);
    }

    public BackupTargetAdmin backupTargets() {
        return new BackupTargetAdmin(access);
    }
}
