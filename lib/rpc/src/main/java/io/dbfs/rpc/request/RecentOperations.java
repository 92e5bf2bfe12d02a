package io.dbfs.rpc.request;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * The operations that a mount has completed since its previous report.
 *
 * @param bytes read and written
 * @param writtenBytes the part of the bytes that was written
 * @param samples a weighted sample of the operations
 */
public record RecentOperations(
        Duration period, long operations, long bytes, long writtenBytes, List<OperationSample> samples) {
    public RecentOperations {
        samples = List.copyOf(samples);
    }

    /** Mean duration of an operation; 0 if there was none. */
    public Duration latency() {
        double number = 0;
        double nanos = 0;
        for (OperationSample sample : samples) {
            number += sample.operations();
            nanos += sample.operations() * sample.duration().toNanos();
        }
        return Duration.ofNanos(number == 0 ? 0 : (long) (nanos / number));
    }

    /**
     * One of a mount's operations, chosen at random, which stands for others like it.
     *
     * @param inode of the file or directory; 0 if it is not about one
     * @param uid of the user; empty if it is not known
     * @param operations how many it stands for, itself included
     * @param bytes that it has read or written, itself alone
     */
    public record OperationSample(long inode, OptionalInt uid, double operations, long bytes, Duration duration) {
        /** Returns a copy that represents another number of operations. */
        public OperationSample standingFor(double number) {
            return new OperationSample(inode, uid, number, bytes, duration);
        }
    }
}
