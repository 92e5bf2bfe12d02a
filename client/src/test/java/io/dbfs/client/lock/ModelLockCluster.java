package io.dbfs.client.lock;

import io.dbfs.client.codec.LockWire;
import io.dbfs.client.lock.DelegationModelTest.Bug;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.LockCommand;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.model.LockRenewal;
import io.dbfs.client.model.LockRequest;
import io.dbfs.cluster.contents.LockMachine;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.machine.lock.LockTable;
import io.dbfs.machine.lock.MountLocks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A cluster for {@link DelegationModelTest}: the real state machine, with a simulated leader, clock and file contents. */
final class ModelLockCluster {
    static final Duration LEASE = Duration.ofSeconds(6);
    static final List<InodeId> FILES = List.of(new InodeId(5), new InodeId(6));

    final LockMachine machine = new LockMachine();
    final Bug bug;
    final List<ModelLockMount> mounts = new ArrayList<>();
    final Map<Cell, Long> committed = new HashMap<>();

    /** The value that the next holder of each lock must read. */
    final Map<Cell, Long> expected = new HashMap<>();

    long nanos;

    private final Map<Long, Long> heardNanos = new HashMap<>();
    private final Set<InodeId> recalled = new HashSet<>();

    /** A value, and the lock that protects it. Index 0 is the file's flock, and the others are single bytes. */
    record Cell(InodeId inode, int index) {
        Lock lock(boolean exclusive) {
            return new Lock(index == 0, exclusive, index, index == 0 ? Long.MAX_VALUE : index, 1);
        }
    }

    ModelLockCluster(Bug bug) {
        this.bug = bug;
    }

    LockOutcome execute(LockRequest request) {
        heardNanos.put(request.holder(), nanos);
        LockOutcome outcome = LockWire.apply(
                machine, new LockRequest(request.holder(), request.lease(), withBug(request.command())), LEASE);
        if (outcome.result() == LockOutcome.Result.UNDECIDED) {
            recalled.addAll(request.command().files());
            awaitRecalls();
        }
        return outcome;
    }

    private LockCommand withBug(LockCommand command) {
        if (!(command instanceof LockCommand.ReturnDelegation returned)) {
            return command;
        }
        return new LockCommand.ReturnDelegation(
                returned.inode(),
                returned.delegation(),
                returned.locks()
                        .map(locks -> new MountLocks(
                                bug == Bug.RETURN_OMITS_LOCKS ? List.of() : locks.held(),
                                bug == Bug.RETURN_OMITS_WAITS ? List.of() : locks.waiting())));
    }

    /** Lets the delegates work while a request is held. An unreachable one returns in time for that. */
    private void awaitRecalls() {
        for (ModelLockMount mount : mounts) {
            if (!recallsFor(mount.holder).isEmpty()) {
                mount.heal();
                mount.runTasks();
                mount.renew();
                mount.runTasks();
            }
        }
    }

    private List<LockEvents.Inquiry> recallsFor(long holder) {
        List<LockEvents.Inquiry> recalls = new ArrayList<>();
        for (InodeId inode : FILES) {
            LockTable table = machine.table(inode.value());
            if (table.delegate().isEmpty()) {
                recalled.remove(inode);
            } else if (table.delegate().get().holder() == holder
                    && (recalled.contains(inode) || !table.waiting().isEmpty())) {
                recalls.add(
                        new LockEvents.Inquiry(1, inode, table.delegate().get().delegation()));
            }
        }
        return recalls;
    }

    LockEvents keep(LockRenewal renewal) {
        if (machine.leaseOf(renewal.holder()) != renewal.lease()) {
            throw new FsException(Errno.ESTALE);
        }
        heardNanos.put(renewal.holder(), nanos);
        List<LockEvents.Grant> grants = renewal.waiting().stream()
                .filter(wait -> !machine.table(wait.inode().value()).isWaiting(wait.ticket()))
                .map(wait -> new LockEvents.Grant(wait.ticket(), ContentsAttributes.none(wait.inode()), false))
                .toList();
        return new LockEvents(grants, recallsFor(renewal.holder()), false);
    }

    /** Advances the clock by a second, in which the mounts renew their leases or lose them. */
    void tick() {
        nanos += TimeUnit.SECONDS.toNanos(1);
        mounts.forEach(ModelLockMount::renew);
        for (ModelLockMount mount : mounts) {
            if (machine.leaseOf(mount.holder) != 0
                    && nanos - heardNanos.getOrDefault(mount.holder, 0L) > LEASE.toNanos()) {
                machine.drop(mount.holder);
                mount.expired();
            }
        }
    }
}
