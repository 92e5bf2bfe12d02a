package io.dbfs.fuse.kernel;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the number of threads that wait for requests in the kernel. The kernel wakes the thread that has waited
 * longest; if all idle threads waited there, each request would wake the one with the coldest CPU caches, which doubles
 * its cost. Therefore two threads wait in the kernel, and the others here. The most recently used one is released
 * first, so that surplus threads stay idle, release their memory, and exit.
 */
final class ReaderGate {
    private static final int MAX_READERS = 2;

    private final ReentrantLock lock = new ReentrantLock();

    /** Most recently used first. */
    @GuardedBy("lock")
    private final Deque<Condition> parked = new ArrayDeque<>();

    @GuardedBy("lock")
    private int readers;

    @GuardedBy("lock")
    private boolean ended;

    /** Waits until another reader is needed; false on timeout, or after {@link #end}. */
    boolean take(Duration timeout) throws InterruptedException {
        lock.lock();
        try {
            long leftNanos = timeout.toNanos();
            Condition wanted = lock.newCondition();
            while (readers >= MAX_READERS && !ended && leftNanos > 0) {
                parked.push(wanted);
                try {
                    leftNanos = wanted.awaitNanos(leftNanos);
                } finally {
                    parked.remove(wanted);
                }
            }
            boolean taken = readers < MAX_READERS && !ended;
            readers += taken ? 1 : 0;
            return taken;
        } finally {
            lock.unlock();
        }
    }

    /**
     * A reader has received a request. If it was the last one, a waiting thread replaces it.
     *
     * @return false if there is none: the caller should start a thread
     */
    boolean leave() {
        lock.lock();
        try {
            readers--;
            if (readers > 0) {
                return true;
            }
            Condition next = parked.poll();
            if (next == null) {
                return false;
            }
            next.signal();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** The mount has ended: releases all waiting threads. */
    void end() {
        lock.lock();
        try {
            ended = true;
            parked.forEach(Condition::signal);
        } finally {
            lock.unlock();
        }
    }
}
