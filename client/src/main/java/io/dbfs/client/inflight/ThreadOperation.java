package io.dbfs.client.inflight;

import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.rpc.leader.WaitObserver;
import io.dbfs.rpc.request.RecentOperations;
import io.dbfs.rpc.request.SlowWait;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A thread's current operation and what it waits for. Only that thread writes it, so an operation needs no allocation
 * or lock, and reads the clock only if it waits or is sampled. Other threads may see an inconsistent state while it
 * changes, which does not affect operations that wait for a long time.
 */
public final class ThreadOperation implements WaitObserver {
    private static final ThreadLocal<ThreadOperation> CURRENT = ThreadLocal.withInitial(ThreadOperation::new);

    private final Thread thread = Thread.currentThread();
    private @Nullable OperationsInFlight owner;
    private String operation = "";
    private long inode;
    /** The start of the operation's first wait, or 0 if it has not waited. */
    private long waitingSinceNanos;
    /** The start of the operation, or 0 if it is not timed. */
    private long beganNanos;

    private boolean sampled;
    /** Null unless a profile is requested. */
    private @Nullable OperationProfile profile;

    private final LongestWait waits = new LongestWait();
    private long user;
    private long bytes;
    private final OperationSampler sampler = new OperationSampler();
    private @Nullable CallDeadline deadline;
    private @Nullable Object peer;
    private @Nullable String address;
    /** Makes the other fields visible, without a memory fence that every operation would wait for. */
    private final AtomicBoolean active = new AtomicBoolean();

    private ThreadOperation() {}

    /** Returns the instance of the calling thread. */
    public static ThreadOperation current() {
        return CURRENT.get();
    }

    /** @param who as in {@link FileOpeners} */
    void begin(OperationsInFlight by, String name, long about, long who) {
        if (owner != by) {
            OperationsInFlight before = owner;
            if (before != null) {
                before.remove(this);
                sampler.restart();
            }
            by.add(this);
            owner = by;
        }
        operation = name;
        inode = about;
        waitingSinceNanos = 0;
        deadline = null;
        peer = null;
        user = who;
        bytes = 0;
        sampled = sampler.isDue(by.period());
        profile = by.profile();
        if (profile != null) {
            waits.clear();
        }
        // 0 means that it is not measured.
        beganNanos = sampled || profile != null ? by.nanoTime() | 1 : 0;
        active.setRelease(true);
    }

    /** Records the number of bytes that the operation has read or written. */
    void transferred(int count) {
        bytes = count;
    }

    void end() {
        OperationsInFlight by = owner;
        sampler.count(bytes, bytes > 0 && operation.equals("write"));
        if (beganNanos != 0 && by != null) {
            measured(by, by.nanoTime());
        }
        active.setRelease(false);
    }

    private void measured(OperationsInFlight by, long nowNanos) {
        long took = nowNanos - beganNanos;
        if (sampled) {
            sampler.add(inode, by.openers().resolve(user), bytes, took);
        }
        if (profile != null) {
            waits.end(nowNanos);
            profile.add(operation, inode, took, nowNanos, waits);
            profile = null;
        }
    }

    /** Returns the thread's operations since the last call. */
    RecentOperations takeRecent() {
        return sampler.take();
    }

    @Override
    public void waitFor(Object whom, @Nullable String where) {
        OperationsInFlight by = owner;
        if (active.getPlain() && by != null) {
            if (waitingSinceNanos == 0) {
                // 0 means that it does not wait.
                waitingSinceNanos = by.nanoTime() | 1;
            }
            if (profile != null) {
                waits.begin(whom, where, by.nanoTime());
            }
            address = where;
            peer = whom;
            active.setRelease(true);
        }
    }

    @Override
    public void proceed() {
        OperationsInFlight by = owner;
        if (profile != null && by != null) {
            waits.end(by.nanoTime());
        }
        peer = null;
    }

    @Override
    public CallDeadline deadline(Duration timeout, LongSupplier nanoTime) {
        OperationsInFlight by = owner;
        if (!active.getPlain() || by == null) {
            return CallDeadline.after(timeout, nanoTime);
        }
        if (deadline == null) {
            long start = waitingSinceNanos == 0 ? by.nanoTime() : waitingSinceNanos;
            deadline = new CallDeadline(start, timeout, by::nanoTime, by::keepsWaiting);
        }
        return deadline;
    }

    /** Restarts the operation's timeout, because the servers have completed a part of its work. */
    public void progressed() {
        if (deadline != null) {
            deadline.restart();
        }
    }

    boolean isAlive() {
        return thread.isAlive();
    }

    Optional<SlowWait> slow(long nowNanos, Duration limit) {
        if (!active.getAcquire() || waitingSinceNanos == 0 || nowNanos - waitingSinceNanos < limit.toNanos()) {
            return Optional.empty();
        }
        String waitsFor = LongestWait.describe(peer, address);
        return Optional.of(new SlowWait(
                operation, inode, Duration.ofNanos(nowNanos - waitingSinceNanos), waitsFor, Optional.empty()));
    }
}
