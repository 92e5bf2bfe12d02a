package io.dbfs.client.lock;

import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockRenewal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** This mount's requests in the lock queues of one cluster. Guarded by its owner. */
final class LockWaits {
    private final Map<Long, LockWait> waiting = new HashMap<>();

    void add(LockWait wait) {
        waiting.put(wait.ticket(), wait);
    }

    /** Returns whether it was present. The caller that removes a wait must complete it. */
    boolean remove(LockWait wait) {
        return waiting.remove(wait.ticket(), wait);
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
                .map(wait -> new LockRenewal.Waiting(wait.owner().inode(), wait.ticket()))
                .toList();
    }

    /** Removes and returns the wait of this grant, if any. */
    @Nullable
    LockWait removeGranted(LockEvents.Grant grant) {
        return waiting.remove(grant.ticket());
    }

    /** Removes and returns all waits. */
    List<LockWait> removeAll() {
        List<LockWait> all = List.copyOf(waiting.values());
        waiting.clear();
        return all;
    }
}
