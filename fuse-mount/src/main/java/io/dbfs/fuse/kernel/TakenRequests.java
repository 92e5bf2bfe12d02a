package io.dbfs.fuse.kernel;

import io.dbfs.common.fs.RequestOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks threads that may have read a request without having registered it yet. The kernel returns requests in the order in which
 * they were sent, but a thread may be preempted on return from read(2) while another one already has the next request. Only the
 * kernel can distinguish such a thread from one that waits for a request. It is queried only when the order matters, so that
 * reading a request costs just two atomic increments. Thread-safe.
 */
final class TakenRequests implements RequestOrder {
    private static final Logger LOG = LoggerFactory.getLogger(TakenRequests.class);

    /** After this timeout a thread is assumed to have no request; a lock that has just been released may then be refused. */
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(10);

    private static final long POLL_NANOS = 50_000;

    private final ThreadStates states;
    private final int descriptor;
    private final LongSupplier nanoTime;
    private final Set<Reader> readers = ConcurrentHashMap.newKeySet();

    TakenRequests(ThreadStates states, int descriptor, LongSupplier nanoTime) {
        this.states = states;
        this.descriptor = descriptor;
        this.nanoTime = nanoTime;
    }

    /** A thread that reads requests, and records its progress. */
    final class Reader implements AutoCloseable {
        private final String thread = states.current();
        /** Odd from before a request is read until it is registered. */
        private final AtomicLong steps = new AtomicLong();

        /** The thread is about to read a request. */
        void beginRead() {
            step(false);
        }

        /** The thread has registered its request, or there was none. */
        void registered() {
            step(true);
        }

        private void step(boolean expected) {
            if (isTaking(steps.getAndIncrement()) != expected) {
                throw new IllegalStateException("thread " + thread + " is out of step");
            }
        }

        private boolean sleeps(long since) {
            return states.sleepsInRead(thread, descriptor) && steps.get() == since;
        }

        @Override
        public void close() {
            readers.remove(this);
        }
    }

    /** Registers the calling thread as a reader. */
    Reader enter() {
        Reader reader = new Reader();
        readers.add(reader);
        return reader;
    }

    private static boolean isTaking(long steps) {
        return (steps & 1) != 0;
    }

    @Override
    public void awaitEarlier() {
        pass(nanoTime.getAsLong());
    }

    /**
     * If a thread sleeps in read(2), no earlier request is left to be read. The thread that read the last one before may have
     * started after the first pass, hence the second pass.
     */
    @Override
    public void awaitSent() {
        long begin = nanoTime.getAsLong();
        while (!pass(begin)) {
            if (isOver(begin)) {
                return;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        pass(begin);
    }

    /** Waits until all current readers have registered their requests or are asleep. Returns whether one was asleep. */
    private boolean pass(long begin) {
        Map<Reader, Long> taking = new HashMap<>();
        for (Reader reader : readers) {
            long steps = reader.steps.get();
            if (isTaking(steps)) {
                taking.put(reader, steps);
            }
        }
        boolean asleep = false;
        while (true) {
            asleep |= removeSleepers(taking);
            if (taking.isEmpty()) {
                return asleep;
            }
            if (isOver(begin)) {
                LOG.warn("{} threads have not registered their requests after {}", taking.size(), REGISTRATION_TIMEOUT);
                return asleep;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static boolean removeSleepers(Map<Reader, Long> taking) {
        taking.entrySet().removeIf(entry -> entry.getKey().steps.get() != entry.getValue());
        return taking.entrySet().removeIf(entry -> entry.getKey().sleeps(entry.getValue()));
    }

    private boolean isOver(long begin) {
        return nanoTime.getAsLong() - begin > REGISTRATION_TIMEOUT.toNanos();
    }
}
