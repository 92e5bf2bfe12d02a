package io.dbfs.supernode.health;

import io.dbfs.proto.ActivityPeriod;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Keeps the means of equal periods, and drops the oldest when there are too many. Not thread-safe. */
final class ActivityRing {
    private final long periodSeconds;
    private final int periodsMax;
    private final Deque<ActivityPeriod> complete = new ArrayDeque<>();

    /** The sums of the current period's samples, except for the space, which is that of the latest sample. */
    private final ActivityPeriod.Builder sums = ActivityPeriod.newBuilder();

    private int samples;

    /** The time that all operations of a second take together, summed over the samples. */
    private double micros;

    /**
     * @param period whole seconds
     * @param length a multiple of the period
     */
    ActivityRing(Duration period, Duration length) {
        periodSeconds = period.toSeconds();
        periodsMax = (int) length.dividedBy(period);
    }

    /** Adds the figures of one second. */
    void add(ActivityPeriod sample) {
        long begin = sample.getBeginSeconds() - sample.getBeginSeconds() % periodSeconds;
        if (begin != sums.getBeginSeconds()) {
            complete();
        }
        samples++;
        micros += sample.getOperationsPerSecond() * sample.getLatencyMicros();
        sums.setBeginSeconds(begin)
                .setOperationsPerSecond(sums.getOperationsPerSecond() + sample.getOperationsPerSecond())
                .setBytesPerSecond(sums.getBytesPerSecond() + sample.getBytesPerSecond())
                .setReadBytesPerSecond(sums.getReadBytesPerSecond() + sample.getReadBytesPerSecond())
                .setWrittenBytesPerSecond(sums.getWrittenBytesPerSecond() + sample.getWrittenBytesPerSecond())
                .setCpu(sums.getCpu() + sample.getCpu())
                .setDiskBusy(sums.getDiskBusy() + sample.getDiskBusy())
                .setUsedBytes(sample.getUsedBytes())
                .setFreeBytes(sample.getFreeBytes());
    }

    private void complete() {
        if (samples > 0) {
            double operations = sums.getOperationsPerSecond();
            complete.addLast(sums.setOperationsPerSecond(operations / samples)
                    .setBytesPerSecond(sums.getBytesPerSecond() / samples)
                    .setReadBytesPerSecond(sums.getReadBytesPerSecond() / samples)
                    .setWrittenBytesPerSecond(sums.getWrittenBytesPerSecond() / samples)
                    .setCpu(sums.getCpu() / samples)
                    .setDiskBusy(sums.getDiskBusy() / samples)
                    .setLatencyMicros(operations == 0 ? 0 : Math.round(micros / operations))
                    .build());
        }
        while (complete.size() > periodsMax) {
            complete.removeFirst();
        }
        sums.clear();
        samples = 0;
        micros = 0;
    }

    /** Returns the complete periods that begin after this second, the oldest first. */
    List<ActivityPeriod> after(long second) {
        return complete.stream()
                .filter(period -> period.getBeginSeconds() > second)
                .toList();
    }
}
