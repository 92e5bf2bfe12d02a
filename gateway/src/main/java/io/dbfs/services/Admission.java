package io.dbfs.services;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.concurrent.FairShares;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeSet;

/**
 * Admits uploads and downloads: some at a time, while the others wait. Users take turns, so that one with a thousand files does not keep
 * the others waiting; the requests of a user are admitted oldest first. No user can fill the queue, and some of the running slots
 * are reserved for users who have none. Thread-safe.
 */
final class Admission {
    /** One in this many running slots is reserved. */
    private static final int RESERVED_SHARE = 8;

    private final int runningMax;
    private final FairShares<Integer> waiting;

    @GuardedBy("this")
    private final Multiset<Integer> running = HashMultiset.create();

    @GuardedBy("this")
    private long entered;

    /** Waiting requests by user; the first user has the next turn. */
    @GuardedBy("this")
    private final Map<Integer, TreeSet<Place>> queues = new LinkedHashMap<>();

    /**
     * @param runningMax requests that are served at the same time
     * @param waitingMax requests that may wait
     */
    Admission(int runningMax, int waitingMax) {
        this.runningMax = runningMax;
        this.waiting = new FairShares<>("queued transfers", waitingMax);
    }

    /**
     * Enters a request, which must be closed at its end.
     *
     * @param sinceNanos when it was first made: a transfer that comes from another gateway keeps its place
     * @param admitted called once when its turn has come, possibly before this returns; must not block
     * @throws io.dbfs.common.FsException EAGAIN if the user has no place left in the queue
     */
    Place enter(int uid, long sinceNanos, Runnable admitted) {
        Place place;
        synchronized (this) {
            place = new Place(uid, sinceNanos, ++entered, admitted);
            if (!mayRun(uid)) {
                waiting.acquire(uid);
                queues.computeIfAbsent(uid, first -> new TreeSet<>(Place.ORDER)).add(place);
                return place;
            }
            running.add(uid);
            place.runs = true;
        }
        admitted.run();
        return place;
    }

    @GuardedBy("this")
    private boolean mayRun(int uid) {
        int reserved = running.contains(uid) ? runningMax / RESERVED_SHARE : 0;
        return running.size() < runningMax - reserved;
    }

    private void leave(Place place) {
        List<Place> next = new ArrayList<>(1);
        synchronized (this) {
            if (place.left) {
                return;
            }
            place.left = true;
            if (place.runs) {
                running.remove(place.uid);
                for (OptionalInt user = nextUser(); user.isPresent(); user = nextUser()) {
                    next.add(admit(user.getAsInt()));
                }
            } else {
                remove(place);
            }
        }
        next.forEach(one -> one.admitted.run());
    }

    @GuardedBy("this")
    private OptionalInt nextUser() {
        for (int user : queues.keySet()) {
            if (mayRun(user)) {
                return OptionalInt.of(user);
            }
        }
        return OptionalInt.empty();
    }

    @GuardedBy("this")
    private Place admit(int user) {
        TreeSet<Place> queue = Objects.requireNonNull(queues.get(user));
        Place first = queue.first();
        remove(first);
        if (!queue.isEmpty()) {
            // Move the user to the end of the round-robin order.
            queues.remove(user);
            queues.put(user, queue);
        }
        first.runs = true;
        running.add(user);
        return first;
    }

    @GuardedBy("this")
    private void remove(Place place) {
        TreeSet<Place> queue = queues.get(place.uid);
        if (queue != null && queue.remove(place)) {
            waiting.release(place.uid);
            if (queue.isEmpty()) {
                queues.remove(place.uid);
            }
        }
    }

    /** Requests that are served now. */
    synchronized int running() {
        return running.size();
    }

    /** Requests that wait. */
    synchronized int waiting() {
        return waiting.used();
    }

    /** Number of waiting requests that are admitted before this one; 0 for the next one, empty if it does not wait. */
    synchronized OptionalInt ahead(Place place) {
        TreeSet<Place> own = queues.get(place.uid);
        if (own == null || !own.contains(place)) {
            return OptionalInt.empty();
        }
        int turns = own.headSet(place).size();
        int ahead = turns;
        boolean before = true;
        for (Map.Entry<Integer, TreeSet<Place>> other : queues.entrySet()) {
            if (other.getKey() == place.uid) {
                before = false;
            } else {
                ahead += Math.min(other.getValue().size(), before ? turns + 1 : turns);
            }
        }
        return OptionalInt.of(ahead);
    }

    /** A request's place. Closing it more than once has no effect. */
    final class Place implements AutoCloseable {
        private static final Comparator<Place> ORDER =
                Comparator.comparingLong((Place place) -> place.sinceNanos).thenComparingLong(place -> place.number);

        private final int uid;
        private final long sinceNanos;
        private final long number;
        private final Runnable admitted;
        private boolean runs;
        private boolean left;

        private Place(int uid, long sinceNanos, long number, Runnable admitted) {
            this.uid = uid;
            this.sinceNanos = sinceNanos;
            this.number = number;
            this.admitted = admitted;
        }

        @Override
        public void close() {
            leave(this);
        }
    }
}
