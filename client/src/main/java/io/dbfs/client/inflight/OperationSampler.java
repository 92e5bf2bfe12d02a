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
 * Counts the operations of one thread, and keeps 32 of them, each as likely as any other, until they are taken: reservoir sampling that
 * knows in advance how many to leave out (Li's algorithm L). So the first 32 are measured, of a million some 300, and the rest costs an
 * addition. Thread-safe, but for what is said to be the thread's own.
 */
final class OperationSampler {
    static final int SAMPLES = 32;

    private final SplittableRandom random = new SplittableRandom();
    /** Written by the thread alone, and read by others at any time. */
    private long operations;

    private long bytes;
    private long writtenBytes;
    /** The thread's own: how many operations it leaves out, unless another period begins. */
    private long skipped;

    private int period;

    @GuardedBy("this")
    private final OperationSample[] samples = new OperationSample[SAMPLES];

    @GuardedBy("this")
    private int size;

    /** Each operation gets a random number below 1; the samples are those with the lowest, and this bounds them. */
    @GuardedBy("this")
    private double threshold;

    @GuardedBy("this")
    private long operationsTaken;

    @GuardedBy("this")
    private long bytesTaken;

    @GuardedBy("this")
    private long writtenBytesTaken;

    /** Whether to measure the operation that begins. The thread's own. */
    boolean isDue(int currentPeriod) {
        if (skipped > 0 && period == currentPeriod) {
            skipped--;
            return false;
        }
        skipped = 0;
        period = currentPeriod;
        return true;
    }

    /** An operation has ended. The thread's own. */
    void count(long transferred, boolean isWrite) {
        if (isWrite) {
            writtenBytes += transferred;
        }
        operations++;
        bytes += transferred;
    }

    /** Adds an operation that was due. The thread's own. */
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

    /** Of a random number above 0, at most 1. */
    private double randomLog() {
        return Math.log(1 - random.nextDouble());
    }

    /** What was done since the last call; its period is not known here. */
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

    /** Begins anew, for another mount. The thread's own. */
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
