package io.dbfs.rpc.request;

import java.time.Duration;
import java.util.List;

/**
 * The operations that a mount has completed since its previous report.
 *
 * @param bytes read and written
 * @param writtenBytes the part of the bytes that was written
 * @param samples some of them; together they stand for all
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
}
