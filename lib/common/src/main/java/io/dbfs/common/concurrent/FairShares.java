package io.dbfs.common.concurrent;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides a fixed number of slots among users. A user gets another slot only while more slots are free than that user
 * holds. One user can therefore take half of the slots, the next one half of the rest, and a user without a slot is
 * refused only if none is free. Thread-safe.
 *
 * @param <U> identifies a user
 */
public final class FairShares<U> {
    private final String slots;
    private final int capacity;

    @GuardedBy("this")
    private final Map<U, Integer> held = new HashMap<>();

    @GuardedBy("this")
    private int used;

    /** @param slots what the slots are for, as a plural noun for messages */
    public FairShares(String slots, int capacity) {
        this.slots = slots;
        this.capacity = capacity;
    }

    /**
     * Takes a slot, which must be returned with {@link #release}.
     *
     * @throws FsException EAGAIN if the user's share is exhausted
     */
    public synchronized void acquire(U user) {
        int own = held.getOrDefault(user, 0);
        if (own >= capacity - used) {
            throw new FsException(
                    Errno.EAGAIN,
                    "too many " + slots + ": this user has " + own + ", and all users have " + used + " of " + capacity
                            + "; try again later");
        }
        held.put(user, own + 1);
        used++;
    }

    /** Returns a slot that the user holds. */
    public synchronized void release(U user) {
        if (!held.containsKey(user)) {
            throw new IllegalStateException(user + " has no " + slots);
        }
        held.computeIfPresent(user, (same, own) -> own == 1 ? null : own - 1);
        used--;
    }

    /** Returns the number of slots that all users hold. */
    public synchronized int used() {
        return used;
    }
}
