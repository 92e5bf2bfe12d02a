package io.dbfs.client.inflight;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.rpc.request.RecentOperations;
import io.dbfs.rpc.request.RecentOperations.OperationSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;

/**
 * Counts the operations of one thread and keeps a uniform random sample of 32 until it is collected. It uses reservoir
 * sampling with precomputed skips (Li's algorithm L): the first 32 operations are timed, about 300 of a million in
 * total, and each other one costs an addition. Thread-safe, except for members that are restricted to the owning
 * thread.
 */
final class OperationSampler {
    static final int SAMPLES = 32;

    private final SplittableRandom random = new SplittableRandom();
    /** Only the owning thread writes the counters. Other threads may read them at any time. */
    private long operations;

    private long bytes;
    private long writtenBytes;
    /** The number of operations to skip, unless a new period begins. Restricted to the owning thread. */
    private long skipped;

    private int period;

    @GuardedBy("this")
    private final OperationSample[] samples = new OperationSample[SAMPLES];

    @GuardedBy("this")
    private int size;

    /**
     * Each operation conceptually gets a random key below 1, and the lowest keys form the sample. This is their upper
     * bound.
     */
    @GuardedBy("this")
    private double threshold;

    @GuardedBy("this")
    private long operationsTaken;

    @GuardedBy("this")
    private long bytesTaken;

    @GuardedBy("this")
    private long writtenBytesTaken;

    /** Returns whether to time the operation that is starting. Restricted to the owning thread. */
    boolean isDue(int currentPeriod) {
        if (skipped > 0 && period == currentPeriod) {
            skipped--;
            return false;
        }
        skipped = 0;
        period = currentPeriod;
        return true;
    }

    /** Counts a finished operation. Restricted to the owning thread. */
    void count(long transferred, boolean isWrite) {
        if (isWrite) {
            writtenBytes += transferred;
        }
        operations++;
        bytes += transferred;
    }

    /** Adds a timed operation to the sample. Restricted to the owning thread. */
    synchronized void add(long inode, OptionalInt uid, long transferred, long nanos) {
        OperationSample sample = new OperationSample(inode, uid, 1, transferred, Duration.ofNanos(Math.max(0, nanos)));
        if (size < SAMPLES) {
            threshold = size == 0 ? 1 : threshold;
            samples[size++] = sample;
        } else {
            samples[random.nextInt(SAMPLES)] = sample;
        }
        if (size == SAMPLES) {
            threshold *= Math.exp(randomLog() / SAMPLES);
            skipped = (long) (randomLog() / Math.log1p(-threshold));
        }
    }

    /** Returns the logarithm of a random number in (0, 1]. */
    private double randomLog() {
        return Math.log(1 - random.nextDouble());
    }

    /** Returns the operations since the last call, without the length of that period. */
    synchronized RecentOperations take() {
        long count = operations - operationsTaken;
        long transferred = bytes - bytesTaken;
        // The counters change concurrently.
        long written = Math.min(transferred, writtenBytes - writtenBytesTaken);
        List<OperationSample> taken = new ArrayList<>(size);
        for (int index = 0; index < size; index++) {
            taken.add(samples[index].standingFor((double) count / size));
        }
        clear();
        return new RecentOperations(Duration.ZERO, count, transferred, written, taken);
    }

    /** Resets the sampler for another mount. Restricted to the owning thread. */
    void restart() {
        skipped = 0;
        clear();
    }

    private synchronized void clear() {
        operationsTaken = operations;
        bytesTaken = bytes;
        writtenBytesTaken = writtenBytes;
        size = 0;
    }
}
