package io.dbfs.backup.restore;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.tree.DiskPolicyView;
import io.dbfs.admin.tree.ErasurePolicyView;
import io.dbfs.admin.tree.ReplicaCountAdmin;
import io.dbfs.backup.Manifest;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.ExitCode;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.StorageClasses;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.ClassParts;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.StorageClass;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Applies the policies of a backup. A policy that this system cannot provide is reported, and the files get the default instead. */
final class PolicyRestore {
    private static final int BATCH = 1000;

    private final AdminClient admin;
    private final Inodes inodes;
    private final boolean hasDiskClasses;
    private final Consumer<String> skipped;

    /** Why a replica count is impossible, if it is. */
    private final Map<Integer, Optional<String>> obstacles = new HashMap<>();

    private final Map<ErasurePolicy, Optional<String>> erasureObstacles = new HashMap<>();
    private final Map<ReplicaCountAdmin.Change, List<Long>> pendingFiles = new HashMap<>();

    PolicyRestore(AdminClient admin, Inodes inodes, Consumer<String> skipped) {
        this.admin = admin;
        this.inodes = inodes;
        this.skipped = skipped;
        hasDiskClasses = admin.replicaCounts().hasDiskClasses();
    }

    /** Sets the policy of a directory at once, and that of a file at the latest in {@link #flush}. */
    void apply(String path, InodeId inode, Manifest.Policy policy) {
        Optional<String> obstacle = obstacles.computeIfAbsent(
                policy.replicas(),
                replicas -> obstacle(() -> admin.replicaCounts().requireHosts(replicas)));
        obstacle.ifPresent(reason -> skipped.accept("the replica count of " + Quoting.name(path) + ": " + reason));
        DiskPolicy disks = Optional.ofNullable(policy.disks())
                .map(DiskPolicyView::toPolicy)
                .orElse(DiskPolicy.getDefaultInstance());
        if (!hasDiskClasses && policy.disks() != null) {
            skipped.accept("the disk class of " + Quoting.name(path) + ": "
                    + StorageClasses.unsupported().explanation());
        }
        StorageClass.Builder storage = StorageClasses.of(
                obstacle.isPresent() ? 0 : policy.replicas(), hasDiskClasses ? disks : DiskPolicy.getDefaultInstance())
                .toBuilder();
        ErasurePolicy erasure = Optional.ofNullable(policy.erasure())
                .map(ErasurePolicyView::toPolicy)
                .filter(wanted -> isPossible(path, wanted))
                .orElse(ErasurePolicy.getDefaultInstance());
        if (hasDiskClasses) {
            storage.setErasure(erasure);
        }
        ReplicaCountAdmin.Change change = new ReplicaCountAdmin.Change(
                storage.build(), hasDiskClasses ? ClassParts.PARTS_ALL : ClassParts.PART_REPLICAS);
        if (!policy.directory()) {
            List<Long> batch = pendingFiles.computeIfAbsent(change, _ -> new ArrayList<>());
            batch.add(inode.value());
            if (batch.size() == BATCH) {
                flush();
            }
            return;
        }
        // The supernode ignores a directory that exists only under this client's lease.
        inodes.sync(inode);
        admin.replicaCounts().set(Inode.newBuilder().setId(inode.value()).build(), change);
        try {
            var _ = admin.policies().set(inode.value(), policy.mirrored());
        } catch (FsException refused) {
            if (refused.errno() != Errno.EBUSY) {
                throw refused;
            }
            skipped.accept("the mirror policy of " + Quoting.name(path) + ": " + refused.explanation());
        }
    }

    private boolean isPossible(String path, ErasurePolicy erasure) {
        Optional<String> obstacle = hasDiskClasses
                ? erasureObstacles.computeIfAbsent(
                        erasure, unseen -> obstacle(() -> admin.replicaCounts().forecast(erasure)))
                : Optional.of(StorageClasses.unsupported().explanation());
        obstacle.ifPresent(reason -> skipped.accept("the erasure policy of " + Quoting.name(path) + ": " + reason));
        return obstacle.isEmpty();
    }

    private static Optional<String> obstacle(Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (CommandFailure refused) {
            if (refused.exitCode() == ExitCode.UNAVAILABLE) {
                throw refused;
            }
            return Optional.ofNullable(refused.getMessage());
        }
    }

    void flush() {
        pendingFiles.forEach((change, files) -> admin.replicaCounts().setFiles(files, change));
        pendingFiles.clear();
    }

    /** Gives an existing directory the policy of the restored directory whose entries it receives. */
    void copy(InodeId from, String destination) {
        Inode source = admin.access()
                .supernode(
                        NamesGrpc.getGetInodesMethod(),
                        GetInodesRequest.newBuilder().addIds(from.value()).build())
                .getInodes(0);
        apply(
                destination,
                new InodeId(admin.policies().find(destination).getId()),
                Manifest.Policy.of(/* directory= */ true, source));
    }
}
