package io.dbfs.raft.jraft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.machine.ReplicatedGroup.LeadershipListener;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Notifies listeners of leadership changes, in order. Thread-safe. */
final class LeadershipPublisher {
    /** Called when a replica stops participating without having been closed; must not block. */
    @FunctionalInterface
    interface FailureListener {
        void onFailure(String what, @Nullable Throwable cause);
    }

    private final String ownAddress;
    private final FailureListener failures;
    private volatile Leadership now = new Leadership(false, "", 0);

    @GuardedBy("this")
    private final List<LeadershipListener> listeners = new ArrayList<>();

    @GuardedBy("this")
    private boolean halted;

    LeadershipPublisher(String ownAddress, FailureListener failures) {
        this.ownAddress = ownAddress;
        this.failures = failures;
    }

    Leadership now() {
        return now;
    }

    synchronized void add(LeadershipListener listener) {
        listeners.add(listener);
        listener.onLeadership(now);
    }

    void lead(long term) {
        publish(new Leadership(true, ownAddress, term));
    }

    void follow(String leaderAddress, long term) {
        publish(new Leadership(false, leaderAddress, term));
    }

    /** Records that the leader is unknown. */
    void lose() {
        publish(new Leadership(false, "", now.term()));
    }

    /** Marks this replica as halted, regardless of what JRaft reports later. */
    synchronized void halt() {
        lose();
        halted = true;
    }

    /** As {@link #halt}, after a failure; the first one is reported. */
    void fail(String what, @Nullable Throwable cause) {
        synchronized (this) {
            if (halted) {
                return;
            }
            halt();
        }
        failures.onFailure(what, cause);
    }

    /** The exception for proposals and reads if this replica is not the leader. */
    NotLeaderException refusal() {
        return new NotLeaderException(now.leaderRaftAddress());
    }

    private synchronized void publish(Leadership next) {
        if (!halted && !next.equals(now)) {
            now = next;
            listeners.forEach(listener -> listener.onLeadership(next));
        }
    }
}
