package io.dbfs.supernode.health;

import io.dbfs.proto.Activity;
import io.dbfs.proto.ActivityRow;
import io.dbfs.proto.ActivitySample;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Adds up what several processes have reported of the same subject. Not thread-safe. */
final class ActivityTotals<K> {
    private final Map<K, Sum> sums = new HashMap<>();

    /** The rates per second of one subject. */
    private static final class Sum {
        private double operations;
        private double bytes;
        private double readBytes;
        private double writtenBytes;

        /** Whether any report has distinguished reads from writes. */
        private boolean hasDirections;
        /** The total duration of all operations. */
        private double micros;

        private ActivityRow row(String subject) {
            ActivityRow.Builder row = ActivityRow.newBuilder();
            if (hasDirections) {
                row.setReadBytesPerSecond(readBytes).setWrittenBytesPerSecond(writtenBytes);
            }
            return row.setSubject(subject)
                    .setOperationsPerSecond(operations)
                    .setBytesPerSecond(bytes)
                    .setLatencyMicros(operations == 0 ? 0 : Math.round(micros / operations))
                    .build();
        }
    }

    /** Adds all that a process has done. */
    void add(K subject, Activity activity) {
        add(
                subject,
                activity,
                (double) activity.getOperations(),
                (double) activity.getBytes(),
                activity.getLatencyMicros());
        Sum sum = sums.get(subject);
        if (sum != null && activity.hasWrittenBytes() && activity.getPeriodMillis() > 0) {
            sum.hasDirections = true;
            sum.readBytes += (activity.getBytes() - activity.getWrittenBytes()) / seconds(activity);
            sum.writtenBytes += activity.getWrittenBytes() / seconds(activity);
        }
    }

    private static double seconds(Activity activity) {
        return (double) activity.getPeriodMillis() / TimeUnit.SECONDS.toMillis(1);
    }

    /** Adds the operations that a sample stands for. */
    void add(K subject, Activity activity, ActivitySample sample) {
        double operations = sample.getOperations();
        add(subject, activity, operations, operations * sample.getBytes(), sample.getLatencyMicros());
    }

    private void add(K subject, Activity activity, double operations, double bytes, long latencyMicros) {
        if (operations > 0 && activity.getPeriodMillis() > 0) {
            double seconds = seconds(activity);
            Sum sum = sums.computeIfAbsent(subject, unknown -> new Sum());
            sum.operations += operations / seconds;
            sum.bytes += bytes / seconds;
            sum.micros += operations / seconds * latencyMicros;
        }
    }

    /** Returns at most {@code limit} rows with the most operations, in descending order. */
    List<ActivityRow> busiest(int limit, Function<K, String> name) {
        return sums.entrySet().stream()
                .sorted(Comparator.comparingDouble((Map.Entry<K, Sum> entry) -> entry.getValue().operations)
                        .reversed())
                .limit(limit)
                .map(entry -> entry.getValue().row(name.apply(entry.getKey())))
                .toList();
    }

    /** Returns the rates of one report. */
    static ActivityRow rates(Activity activity) {
        ActivityTotals<String> total = new ActivityTotals<>();
        total.add("", activity);
        return total.busiest(1, all -> all).stream().findFirst().orElse(ActivityRow.getDefaultInstance());
    }
}
