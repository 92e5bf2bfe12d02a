package io.dbfs.client.takeover;

import io.dbfs.client.model.LockCommand;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.machine.lock.MountLocks;
import io.dbfs.proto.KeptDelegation;
import io.dbfs.proto.KeptLockHold;
import io.dbfs.proto.KeptLockOwner;
import io.dbfs.proto.ReleaseLock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the owners of file locks at one cluster, and which of them hold locks. Ranges are kept only for delegated files,
 * because the cluster has the others. Thread-safe.
 */
public record LockRecords(KeptStore store, ClusterId cluster) {

    /**
     * How the kernel refers to an owner.
     *
     * @param number the owner's number at the cluster
     * @param handles those through which it has requested locks; none if it has ended
     * @param retired its process is being killed
     */
    public record Mapping(
            InodeId inode, long number, boolean flock, long kernelId, Set<HandleId> handles, boolean retired) {}

    /** A mapping of an earlier daemon. */
    public record InheritedMapping(ClusterId cluster, Mapping mapping, KeptRecord record) {}

    /** An owner that was granted a lock under an earlier daemon; {@code lease} is 0 if the reply was lost. */
    public record InheritedHold(
            ClusterId cluster, InodeId inode, long number, long lease, Duration leaseLength, KeptRecord record) {}

    /** An unlock that an earlier daemon has deferred. */
    public record InheritedUnlock(ClusterId cluster, LockCommand.Release request, KeptRecord record) {}

    /** A delegation of an earlier daemon. It may already have been returned. */
    public record InheritedDelegation(
            ClusterId cluster, InodeId inode, long id, long lease, MountLocks locks, KeptRecord record) {}

    public KeptRecord delegated(InodeId inode, long id, long lease, MountLocks locks) {
        if (!store.isKept()) {
            return KeptRecord.NONE;
        }
        KeptDelegation message = KeptDelegation.newBuilder()
                .setCluster(cluster.value())
                .setLease(lease)
                .setLocks(locks.toMessage())
                .build();
        return store.add(RecordKind.DELEGATION, inode.value(), id, message);
    }

    public KeptRecord mapped(Mapping mapping) {
        KeptLockOwner.Builder owner = KeptLockOwner.newBuilder()
                .setCluster(cluster.value())
                .setFlock(mapping.flock())
                .setKernelId(mapping.kernelId())
                .setRetired(mapping.retired());
        mapping.handles().forEach(handle -> owner.addHandles(handle.value()));
        return store.add(RecordKind.LOCK_OWNER, mapping.inode().value(), mapping.number(), owner.build());
    }

    public KeptRecord granted(InodeId inode, long number, long lease, Duration leaseLength) {
        KeptLockHold hold = KeptLockHold.newBuilder()
                .setCluster(cluster.value())
                .setLease(lease)
                .setLeaseMillis(leaseLength.toMillis())
                .build();
        return store.add(RecordKind.LOCK_HOLD, inode.value(), number, hold);
    }

    public KeptRecord deferred(LockCommand.Release unlock) {
        ReleaseLock message = ReleaseLock.newBuilder()
                .setInode(unlock.inode().value())
                .setOwner(unlock.owner())
                .setFlock(unlock.lock().flock())
                .setStart(unlock.lock().start())
                .setEnd(unlock.lock().end())
                .build();
        return store.add(RecordKind.DEFERRED_UNLOCK, cluster.value(), 0, message);
    }

    /** As {@link #claimMappings}. */
    public static List<InheritedUnlock> claimUnlocks(KeptStore store) {
        return store.claim(RecordKind.DEFERRED_UNLOCK).stream()
                .map(record -> {
                    ReleaseLock message = record.parse(ReleaseLock.parser());
                    Lock range = new Lock(
                            message.getFlock(), /* exclusive= */ false, message.getStart(), message.getEnd(), 0);
                    return new InheritedUnlock(
                            new ClusterId((int) record.owner()),
                            new LockCommand.Release(new InodeId(message.getInode()), message.getOwner(), range),
                            record);
                })
                .toList();
    }

    /** Returns the mappings of the previous daemon at all clusters. The caller becomes the holder of their records. */
    public static List<InheritedMapping> claimMappings(KeptStore store) {
        return claim(store, RecordKind.LOCK_OWNER)
                .map(record -> {
                    KeptLockOwner owner = record.parse(KeptLockOwner.parser());
                    Set<HandleId> handles =
                            owner.getHandlesList().stream().map(HandleId::new).collect(Collectors.toSet());
                    Mapping mapping = new Mapping(
                            new InodeId(record.owner()),
                            record.key(),
                            owner.getFlock(),
                            owner.getKernelId(),
                            handles,
                            owner.getRetired());
                    return new InheritedMapping(new ClusterId(owner.getCluster()), mapping, record);
                })
                .toList();
    }

    /** As {@link #claimMappings}. */
    public static List<InheritedHold> claimHolds(KeptStore store) {
        return claim(store, RecordKind.LOCK_HOLD)
                .map(record -> {
                    KeptLockHold hold = record.parse(KeptLockHold.parser());
                    return new InheritedHold(
                            new ClusterId(hold.getCluster()),
                            new InodeId(record.owner()),
                            record.key(),
                            hold.getLease(),
                            Duration.ofMillis(hold.getLeaseMillis()),
                            record);
                })
                .toList();
    }

    /** As {@link #claimMappings}. The delegations of one file are in the order in which they started. */
    public static List<InheritedDelegation> claimDelegations(KeptStore store) {
        return claim(store, RecordKind.DELEGATION)
                .map(record -> {
                    KeptDelegation kept = record.parse(KeptDelegation.parser());
                    return new InheritedDelegation(
                            new ClusterId(kept.getCluster()),
                            new InodeId(record.owner()),
                            record.key(),
                            kept.getLease(),
                            MountLocks.of(MountLocks.THIS_MOUNT, kept.getLocks()),
                            record);
                })
                .toList();
    }

    private static Stream<KeptRecord> claim(KeptStore store, RecordKind kind) {
        return store.claimNewest(kind, record -> List.of(record.owner(), record.key())).values().stream();
    }
}
