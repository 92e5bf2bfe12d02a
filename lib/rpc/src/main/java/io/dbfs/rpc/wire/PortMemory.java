package io.dbfs.rpc.wire;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the memory that the peers of a port use together: incomplete or unanswered frames, and unread replies. When it is
 * exhausted, the slowest peer is disconnected, so that a peer that announces much and sends little holds memory only while no one
 * else needs it. A peer that waits for memory is not slow, and is disconnected only if several such peers hold memory. Thread-safe.
 */
public final class PortMemory {
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);
    /** Time in which a disconnected peer's memory is released. */
    private static final Duration DISCONNECT_TIME = Duration.ofMillis(20);

    /** A connection of the port. */
    public interface Peer {
        /** {@link TransferRate#perNano} of the transfer that the server waits for. */
        double perNano(long nowNanos);

        /** The age of its frame if that waits for memory and began a second ago or earlier; 0 otherwise. */
        default long blockedFrameNanos(long nowNanos) {
            return 0;
        }

        /** The memory that it uses. */
        long bytes();

        /** Closes the connection; does not block. */
        void disconnect(String reason);

        /** Frees some of the port's memory, if possible without closing the connection; does not block. */
        default void shed(String reason) {
            disconnect(reason);
        }
    }

    private final long bytesMax;
    private final Collection<? extends Peer> peers;
    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private long bytes;

    /** @param peers the port's connections; may change at any time */
    public PortMemory(long bytesMax, Collection<? extends Peer> peers, LongSupplier nanoTime) {
        this.bytesMax = bytesMax;
        this.peers = peers;
        this.nanoTime = nanoTime;
    }

    /** Reserves memory if available. */
    private synchronized boolean tryTake(long count) {
        if (bytes + count > bytesMax) {
            return false;
        }
        bytes += count;
        return true;
    }

    /**
     * Reserves memory, waiting up to ten seconds.
     *
     * @param isOpen whether the peer is still connected; otherwise it must release its memory, which others wait for
     */
    void take(long count, BooleanSupplier isOpen) throws IOException {
        long start = nanoTime.getAsLong();
        while (!tryTake(count)) {
            if (!isOpen.getAsBoolean()) {
                throw new IOException("disconnected while waiting for memory");
            }
            if (nanoTime.getAsLong() - start > WAIT_MAX.toNanos()) {
                throw new IOException("no memory for " + count + " bytes: this port has " + bytesMax);
            }
            if (!disconnectSlowest()) {
                disconnectOldestBlocked();
            }
            awaitRoom(count);
        }
    }

    /** Peers that hold memory while they wait for more can block each other. Disconnects the oldest, unless it is the only one. */
    private void disconnectOldestBlocked() {
        long now = nanoTime.getAsLong();
        int blocked = 0;
        long oldestNanos = 0;
        Peer oldest = null;
        for (Peer peer : peers) {
            long nanos = peer.blockedFrameNanos(now);
            if (nanos > 0 && peer.bytes() > 0) {
                blocked++;
                if (nanos > oldestNanos) {
                    oldestNanos = nanos;
                    oldest = peer;
                }
            }
        }
        if (oldest != null && blocked > 1) {
            oldest.shed("the port is out of memory, and this peer's incomplete frame is the oldest");
        }
    }

    private synchronized void awaitRoom(long count) throws IOException {
        long start = nanoTime.getAsLong();
        try {
            while (bytes + count > bytesMax && nanoTime.getAsLong() - start < DISCONNECT_TIME.toNanos()) {
                wait(DISCONNECT_TIME.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for memory", e);
        }
    }

    /** Releases memory. */
    public synchronized void give(long count) {
        bytes -= count;
        notifyAll();
    }

    /** Bytes in use. */
    public synchronized long bytes() {
        return bytes;
    }

    /**
     * Accounts for memory that is already in use. If the limit is exceeded, the slowest peer is disconnected, or the one that
     * uses the most if the server waits for none.
     */
    public void add(long count) {
        boolean tooMuch;
        synchronized (this) {
            bytes += count;
            tooMuch = bytes > bytesMax;
        }
        if (tooMuch && !disconnectSlowest()) {
            peers.stream()
                    .max(Comparator.comparingLong(Peer::bytes))
                    .ifPresent(peer -> peer.shed("the port is out of memory, and this peer uses the most"));
        }
    }

    /** Disconnects the slowest peer that the server has waited for longer than a second; false if there is none. */
    boolean disconnectSlowest() {
        long now = nanoTime.getAsLong();
        Peer slowest = null;
        double lowest = TransferRate.IDLE;
        for (Peer peer : peers) {
            double rate = peer.perNano(now);
            if (rate < lowest) {
                lowest = rate;
                slowest = peer;
            }
        }
        if (slowest != null) {
            slowest.shed("the port is out of memory or threads, and this peer is the slowest");
        }
        return slowest != null;
    }
}
