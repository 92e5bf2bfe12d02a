package io.dbfs.client.lock;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.client.lock.LockOwners.Owner;
import io.dbfs.client.model.LockCommand;
import io.dbfs.client.model.LockConflict;
import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.model.LockRenewal;
import io.dbfs.client.takeover.LockRecords;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.LockHolder;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.takeover.Intent;
import io.dbfs.machine.lock.LockTable;
import io.dbfs.machine.lock.MountLocks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides the lock commands for the files that one cluster has delegated to this mount, and sends the others to it. It also
 * requests and returns the delegations; see {@code docs/decisions/lock-delegation.md}. Thread-safe; blocks.
 */
final class Delegations {
    private static final Logger LOG = LoggerFactory.getLogger(Delegations.class);

    /** An idle delegation is returned, because it would block other mounts for a whole lease if this host failed. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The pause between two requests for the delegation of one file, if the first one was refused or ended early. */
    private static final Duration BACKOFF = Duration.ofSeconds(1);

    /** Each return is a commit, so this many take a few seconds. */
    private static final int FILES_MAX = 512;

    private static final int BACKOFF_FILES_MAX = 4096;

    private final boolean enabled;
    private final LockSender sender;
    private final LockLedger ledger;
    private final LockRecords records;
    private final Consumer<InodeId> commit;
    private final LockTimeouts timeouts;
    private final Executor workers;
    private final RequestGates gates;
    private final ConcurrentMap<InodeId, Delegation> held = new ConcurrentHashMap<>();
    private final Cache<InodeId, Boolean> backoff;

    /** The delegations for whose return a task is queued or running. */
    private final Set<Long> recalled = ConcurrentHashMap.newKeySet();

    /** Returned delegations whose requests still wait at the cluster. A successor needs their records to cancel those. */
    private final Set<Delegation> returnedWithWaits = ConcurrentHashMap.newKeySet();

    /** No delegation is returned before the writes of an earlier daemon are committed. */
    private volatile boolean recovering;

    /** @param commit commits the data that this mount has written to a file */
    Delegations(
            boolean enabled,
            LockSender sender,
            LockLedger ledger,
            LockRecords records,
            Consumer<InodeId> commit,
            LockTimeouts timeouts,
            Executor workers) {
        this.enabled = enabled;
        this.sender = sender;
        this.ledger = ledger;
        this.records = records;
        this.commit = commit;
        this.timeouts = timeouts;
        this.workers = workers;
        this.gates = new RequestGates(timeouts);
        this.backoff = Caffeine.newBuilder()
                .maximumSize(BACKOFF_FILES_MAX)
                .expireAfterWrite(BACKOFF)
                .ticker(timeouts.nanoTime()::getAsLong)
                .executor(Runnable::run)
                .build();
    }

    /** Executes a command about one file. */
    LockOutcome execute(Intent intent, LockCommand command) {
        InodeId inode = command.files().get(0);
        return decideHere(intent, inode, command)
                .or(() -> sendWithRequest(intent, command))
                .orElseGet(() -> gates.shared(
                        inode, () -> decideHere(intent, inode, command).orElseGet(() -> send(intent, inode, command))));
    }

    private Optional<LockOutcome> decideHere(Intent intent, InodeId inode, LockCommand command) {
        // A request that an earlier daemon has sent must be finished at the cluster.
        if (intent.hasEarlierEffects()) {
            return Optional.empty();
        }
        return usable(inode)
                .flatMap(delegation -> delegation.apply(command, ledger::holdsLocks, now()))
                .map(decision -> {
                    ledger.grant(decision.grants());
                    return decision.outcome();
                });
    }

    /** Returns the delegation of a file if it allows decisions now. Its return will commit all earlier writes. */
    Optional<Delegation> usable(InodeId inode) {
        return Optional.ofNullable(held.get(inode))
                .filter(delegation -> !delegation.isFrozen() && ledger.isConfirmed(delegation.lease(), now()));
    }

    /** Sends a command together with the request for a delegation. Returns empty if it has sent nothing. */
    private Optional<LockOutcome> sendWithRequest(Intent intent, LockCommand command) {
        if (!(command instanceof LockCommand.Acquire acquire) || !wants(acquire.inode())) {
            return Optional.empty();
        }
        InodeId inode = acquire.inode();
        Optional<LockOutcome> reply = gates.tryExclusive(
                inode,
                () -> wants(inode) ? Optional.of(send(intent, inode, acquire.withDelegation())) : Optional.empty());
        if (!held.containsKey(inode)) {
            backoff.put(inode, true);
        }
        return reply;
    }

    private boolean wants(InodeId inode) {
        return enabled && held.size() < FILES_MAX && !held.containsKey(inode) && backoff.getIfPresent(inode) == null;
    }

    /** The caller holds the file's gate. */
    private LockOutcome send(Intent intent, InodeId inode, LockCommand command) {
        if (command instanceof LockCommand.Acquire && usable(inode).isPresent()) {
            // Back off, because the next such request would force another return.
            backoff.put(inode, true);
        }
        giveBack(inode);
        LockOutcome reply = sender.send(intent, command);
        if (reply.delegatedLocks().isPresent()) {
            held.put(inode, new Delegation(inode, reply, records, now()));
        } else if (reply.delegation() != 0) {
            // The reply that granted this delegation was lost.
            recall(inode, reply.delegation(), reply.lease().number(), () -> {});
        }
        return reply;
    }

    /** Returns the first lock that conflicts with a request. */
    Optional<LockConflict> test(Owner owner, Lock lock) {
        InodeId inode = owner.inode();
        return gates.shared(inode, () -> {
            Optional<Lock> local =
                    Optional.ofNullable(held.get(inode)).flatMap(delegation -> delegation.conflict(owner.id(), lock));
            if (usable(inode).isPresent()) {
                return local.map(conflict -> new LockConflict(
                        conflict,
                        Optional.of(new LockHolder(ledger.holder(), conflict.pid())),
                        /* undecided= */ false));
            }
            giveBack(inode);
            return sender.test(owner, lock);
        });
    }

    /** Delivers a grant that was made here before the wait was in the ledger. */
    void entered(LockWait wait) {
        Delegation delegation = held.get(wait.owner().inode());
        if (delegation != null && !delegation.isWaiting(wait.ticket())) {
            ledger.grant(List.of(delegation.grantOf(wait.ticket())));
        }
    }

    /** Returns whether a request is queued on this mount. The cluster would report it as granted. */
    boolean isQueuedHere(LockRenewal.Waiting wait) {
        Delegation delegation = held.get(wait.inode());
        return delegation != null && delegation.isWaiting(wait.ticket());
    }

    /** Returns a delegation in the background, after {@code first}. The cluster repeats a recall that has no effect. */
    void recall(InodeId inode, long id, long lease, Runnable first) {
        if (recovering || !recalled.add(id)) {
            return;
        }
        workers.execute(() -> {
            try {
                first.run();
                // The recall can overtake the reply that grants the delegation.
                gates.shared(inode, () -> Optional.ofNullable(held.get(inode)))
                        .filter(delegation -> delegation.id() == id)
                        .ifPresentOrElse(
                                this::giveBack,
                                () -> sender.sendUnder(
                                        lease, new LockCommand.ReturnDelegation(inode, id, Optional.empty())));
            } catch (FsException e) {
                LOG.warn("returning the lock delegation of {} failed and will be retried: {}", inode, e.getMessage());
            } finally {
                recalled.remove(id);
            }
        });
    }

    /** Starts to return the delegations that are idle or no longer usable. Does not block. */
    void returnIdle() {
        for (Delegation delegation : List.copyOf(returnedWithWaits)) {
            if (!hasPendingWaits(delegation) && returnedWithWaits.remove(delegation)) {
                delegation.record().release();
            }
        }
        held.values().stream().filter(this::isDue).forEach(this::recall);
    }

    /** Starts to return every delegation. Does not block. */
    void recallAll() {
        for (Delegation delegation : held.values()) {
            var _ = delegation.freeze();
            recall(delegation);
        }
    }

    private void recall(Delegation delegation) {
        recall(delegation.inode(), delegation.id(), delegation.lease(), () -> {});
    }

    private boolean isDue(Delegation delegation) {
        return delegation.isFrozen() || !delegation.wasUsedAfter(now() - IDLE_NANOS);
    }

    private void giveBack(InodeId inode) {
        Optional.ofNullable(held.get(inode)).ifPresent(this::giveBack);
    }

    /** After a failure the delegation stays frozen, and the next command for its file repeats the return. */
    private void giveBack(Delegation delegation) {
        InodeId inode = delegation.inode();
        MountLocks locks = delegation.freeze();
        timeouts.deadline().await("the return of a lock delegation", delegation.returning::tryLock);
        try {
            if (!delegation.equals(held.get(inode))) {
                return;
            }
            commit.accept(inode);
            sender.sendUnder(
                    delegation.lease(), new LockCommand.ReturnDelegation(inode, delegation.id(), Optional.of(locks)));
            if (hasPendingWaits(delegation)) {
                returnedWithWaits.add(delegation);
            } else {
                delegation.record().release();
            }
            held.remove(inode);
        } finally {
            delegation.returning.unlock();
        }
    }

    private boolean hasPendingWaits(Delegation returned) {
        return returned.freeze().waiting().stream()
                .anyMatch(wait -> ledger.hasPending(
                        new Owner(returned.inode(), wait.wanted().owner().id())));
    }

    /** Adopts a delegation of an earlier daemon. {@link #recovered} and {@link #returnInherited} must follow. */
    void restore(LockRecords.InheritedDelegation inherited) {
        recovering = true;
        Delegation returnedEarlier = held.put(inherited.inode(), new Delegation(inherited, records));
        if (returnedEarlier != null) {
            returnedEarlier.record().release();
        }
    }

    /** Records that the writes of the earlier daemon are committed. */
    void recovered() {
        recovering = false;
    }

    /** Returns an inherited delegation and cancels its waits, because their requests are served again. */
    void returnInherited(LockRecords.InheritedDelegation inherited) {
        giveBack(inherited.inode());
        for (LockTable.Waiting wait : inherited.locks().waiting()) {
            sender.sendUnder(inherited.lease(), new LockCommand.CancelWait(inherited.inode(), wait.ticket()));
        }
        inherited.record().release();
    }

    boolean isEmpty() {
        return held.isEmpty() && returnedWithWaits.isEmpty();
    }

    private long now() {
        return timeouts.nanoTime().getAsLong();
    }
}
