package io.dbfs.common.buffer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the heap that a process spends on objects whose number users decide, such as open files, locks and listings.
 * Memory that cannot be recovered is {@linkplain Account#reserve reserved} in advance, and refused beyond the user's
 * share. Data that can be fetched again is an {@link Evictable}. Thread-safe.
 */
public final class HeapBudget {
    private static final Logger LOG = LoggerFactory.getLogger(HeapBudget.class);

    /** The heap that the process needs for itself and for the caches that have fixed limits. */
    private static final long BASE_BYTES = 96L << 20;

    private static final long CACHED_BYTES_MAX = 64L << 20;

    /** A user can hold this many times the memory that remains free, which is 7/8 of what other users leave. */
    private static final int OWN_TO_FREE_RATIO_MAX = 7;

    private static final HeapBudget PROCESS = forHeap(Runtime.getRuntime().maxMemory());

    private final long reservedBytesMax;
    private final long cachedBytesMax;

    @GuardedBy("this")
    private final Map<Integer, Long> reservedByUser = new HashMap<>();

    /** The least recently resized one comes first. */
    @GuardedBy("this")
    private final Set<Evictable> evictables = new LinkedHashSet<>();

    @GuardedBy("this")
    private long reservedBytes;

    @GuardedBy("this")
    private long cachedBytes;

    @GuardedBy("this")
    private boolean refusalLogged;

    /**
     * A kind of object that needs a reservation.
     *
     * @param name a noun for messages
     * @param bytes the heap that one such object needs
     * @param refusal the error if the user's share is exhausted
     */
    public record Use(String name, int bytes, Errno refusal) {}

    public HeapBudget(long reservedBytesMax, long cachedBytesMax) {
        this.reservedBytesMax = reservedBytesMax;
        this.cachedBytesMax = cachedBytesMax;
    }

    /** Returns the budget that all components of this process share. */
    public static HeapBudget ofProcess() {
        return PROCESS;
    }

    /** Returns a budget for a heap of this size. It leaves the garbage collector room to work. */
    public static HeapBudget forHeap(long heapBytes) {
        return new HeapBudget(
                Math.max(heapBytes / 4, (heapBytes - BASE_BYTES) / 8 * 5), Math.min(heapBytes / 12, CACHED_BYTES_MAX));
    }

    /** Returns the account of a user. */
    public Account account(int uid) {
        return new Account(uid);
    }

    /**
     * Creates an empty evictable.
     *
     * @param evict drops the data and resizes the evictable to 0; called by {@link #evictExcess} on any thread
     */
    public Evictable evictable(Runnable evict) {
        return new Evictable(evict);
    }

    /**
     * Evicts the oldest data until the rest is within the limit. Call it after an evictable has grown, without holding
     * a lock that an eviction needs. The newest evictable is kept, so that its owner can use what it has fetched.
     */
    public void evictExcess() {
        for (Evictable oldest = takeExcess(); oldest != null; oldest = takeExcess()) {
            oldest.evict.run();
        }
    }

    private synchronized @Nullable Evictable takeExcess() {
        if (cachedBytes <= cachedBytesMax || evictables.size() == 1) {
            return null;
        }
        Evictable oldest = evictables.iterator().next();
        oldest.resize(0);
        return oldest;
    }

    public synchronized long reservedBytes() {
        return reservedBytes;
    }

    public long reservedBytesMax() {
        return reservedBytesMax;
    }

    public synchronized long cachedBytes() {
        return cachedBytes;
    }

    private synchronized void take(int uid, Use use) {
        long own = reservedByUser.getOrDefault(uid, 0L);
        if (own + use.bytes() > OWN_TO_FREE_RATIO_MAX * (reservedBytesMax - reservedBytes - use.bytes())) {
            String message = "no memory for another " + use.name() + ": user " + Integer.toUnsignedString(uid)
                    + " holds " + (own >> 10) + " KiB, and all users hold " + (reservedBytes >> 10) + " of "
                    + (reservedBytesMax >> 10) + " KiB; close some, or raise the setting `memory`";
            if (!refusalLogged) {
                refusalLogged = true;
                LOG.warn("{}", message);
            }
            throw new FsException(use.refusal(), message);
        }
        reservedByUser.put(uid, own + use.bytes());
        reservedBytes += use.bytes();
    }

    private synchronized void giveBack(int uid, int bytes) {
        reservedByUser.computeIfPresent(uid, (same, own) -> own == bytes ? null : own - bytes);
        reservedBytes -= bytes;
        refusalLogged &= reservedBytes > reservedBytesMax / 2;
    }

    /** The share of one user. */
    public final class Account {
        private final int uid;

        private Account(int uid) {
            this.uid = uid;
        }

        public int uid() {
            return uid;
        }

        /**
         * Reserves memory for one object. Does not wait.
         *
         * @throws FsException with the error of {@code use} if the user's share is exhausted
         */
        public Reservation reserve(Use use) {
            take(uid, use);
            return new Reservation(this, use.bytes());
        }
    }

    /** Reserved memory. Closing it more than once has no effect. */
    public final class Reservation implements AutoCloseable {
        private final Account account;
        private int bytes;

        private Reservation(Account account, int bytes) {
            this.account = account;
            this.bytes = bytes;
        }

        public Account account() {
            return account;
        }

        @Override
        public void close() {
            synchronized (HeapBudget.this) {
                giveBack(account.uid, bytes);
                bytes = 0;
            }
        }
    }

    /** Accounts for cached data that its owner can fetch again. */
    public final class Evictable {
        private final Runnable evict;
        private long bytes;

        private Evictable(Runnable evict) {
            this.evict = evict;
        }

        /** Returns the size beyond which the owner should drop data itself, so that there is room for others. */
        public long bytesMax() {
            return cachedBytesMax / 2;
        }

        /** Records the current size of the data. Evicts nothing, and so may be called under any lock. */
        public void resize(long newBytes) {
            synchronized (HeapBudget.this) {
                cachedBytes += newBytes - bytes;
                bytes = newBytes;
                evictables.remove(this);
                if (newBytes > 0) {
                    evictables.add(this);
                }
            }
        }
    }
}
