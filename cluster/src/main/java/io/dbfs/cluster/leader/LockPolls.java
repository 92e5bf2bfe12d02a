package io.dbfs.cluster.leader;

import io.dbfs.proto.LockGrant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;

/** Long polls of mounts for granted locks, the latest one of each mount. Thread-safe. */
final class LockPolls {
    private final ConcurrentMap<Long, CompletableFuture<Void>> polls = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** Completes when the holder is woken, polls again, or after {@code millis}. */
    CompletableFuture<Void> await(long holder, long millis) {
        CompletableFuture<Void> poll = new CompletableFuture<>();
        CompletableFuture<Void> older = polls.put(holder, poll);
        if (older != null) {
            older.complete(null);
        }
        if (closed) {
            poll.complete(null);
        }
        return poll.completeOnTimeout(null, millis, TimeUnit.MILLISECONDS)
                .whenComplete((woken, failure) -> polls.remove(holder, poll));
    }

    /** Wakes the holders of these grants. */
    void wake(List<LockGrant> grants) {
        for (LockGrant grant : grants) {
            wake(grant.getHolder());
        }
    }

    /** Wakes one holder. */
    void wake(long holder) {
        CompletableFuture<Void> poll = polls.get(holder);
        if (poll != null) {
            poll.complete(null);
        }
    }

    /** Completes all polls, and later ones at once, because the server stops. */
    void close() {
        closed = true;
        clear();
    }

    /** Completes all polls, so that the mounts poll again. */
    void clear() {
        polls.values().forEach(poll -> poll.complete(null));
    }
}
