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
 * The operation that a thread works on, and what it waits for. Written by its thread alone and read by others, so that an operation
 * costs neither memory, nor a lock, nor a look at the clock unless it waits or is one of the few that are measured: one that is read just while it changes may be described
 * wrongly, which happens to none that waits for long.
 */
public final class ThreadOperation implements WaitObserver {
    private static final ThreadLocal<ThreadOperation> CURRENT = ThreadLocal.withInitial(ThreadOperation::new);

    private final Thread thread = Thread.currentThread();
    private @Nullable OperationsInFlight owner;
    private String operation = "";
    private long inode;
    /** When it began to wait for the first time; 0: it has not. */
    private long waitingSinceNanos;
    /** Of an operation that is measured; 0: it is not. */
    private long beganNanos;

    private boolean sampled;
    /** Null unless one is requested. */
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

    /** Of the calling thread. */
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

    /** It has read or written so many bytes. */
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

    /** What the thread has done since the last call. */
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
