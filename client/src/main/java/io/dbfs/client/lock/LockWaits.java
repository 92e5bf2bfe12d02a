package io.dbfs.client.lock;

import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockRenewal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** This mount's requests in the lock queues of one cluster. Guarded by its owner. */
final class LockWaits {
    private final Map<Long, LockWait> waiting = new HashMap<>();

    /**
     * The tickets whose cancellation has no reply yet, and the grants that were reported for them meanwhile. The cluster
     * reports every ticket that is no longer queued as granted, including a cancelled one.
     */
    private final Map<Long, Optional<LockEvents.Grant>> cancelling = new HashMap<>();

    void add(LockWait wait) {
        waiting.put(wait.ticket(), wait);
    }

    /** Returns whether it was present. The caller that removes a wait must complete it. */
    boolean remove(LockWait wait) {
        cancelling.remove(wait.ticket());
        return waiting.remove(wait.ticket(), wait);
    }

    /** Returns false if the wait has ended or is already being cancelled. */
    boolean beginCancel(LockWait wait) {
        return waiting.containsKey(wait.ticket()) && cancelling.putIfAbsent(wait.ticket(), Optional.empty()) == null;
    }

    /** Records that a cancellation came after the grant. Returns the grant if it has been reported. */
    Optional<LockEvents.Grant> cancelledTooLate(LockWait wait) {
        return Objects.requireNonNullElse(cancelling.remove(wait.ticket()), Optional.empty());
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    List<LockWait> list() {
        return List.copyOf(waiting.values());
    }

    /** The tickets sent with each renewal, whose state the cluster returns. */
    List<LockRenewal.Waiting> tickets() {
        return waiting.values().stream()
                .filter(wait ->
                        cancelling.getOrDefault(wait.ticket(), Optional.empty()).isEmpty())
                .map(wait -> new LockRenewal.Waiting(wait.owner().inode(), wait.ticket()))
                .toList();
    }

    /** Removes and returns the wait of this grant, if any. */
    @Nullable
    LockWait removeGranted(LockEvents.Grant grant) {
        return cancelling.replace(grant.ticket(), Optional.of(grant)) == null ? waiting.remove(grant.ticket()) : null;
    }

    /** Removes and returns all waits. */
    List<LockWait> removeAll() {
        List<LockWait> all = List.copyOf(waiting.values());
        waiting.clear();
        cancelling.clear();
        return all;
    }
}
