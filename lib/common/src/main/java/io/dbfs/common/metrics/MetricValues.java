package io.dbfs.common.metrics;

import io.dbfs.common.metrics.Metrics.Source;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives the current values of one metric. No two have the same labels. */
public final class MetricValues {
    /**
     * One value.
     *
     * @param labels names and values in turn
     * @param histogram of a histogram, which has no number
     */
    public record Value(
            List<String> labels, double number, @Nullable LatencyHistogram histogram) {}

    private final List<Value> all = new ArrayList<>();
    private List<String> common = List.of();

    MetricValues() {}

    /**
     * Adds a value of a gauge or counter.
     *
     * @param labels names and values in turn, such as {@code "disk", "full"}
     */
    public void add(double value, String... labels) {
        all.add(new Value(joined(labels), value, null));
    }

    /** Adds an integer value, which is exact up to 2^53. */
    public void add(long value, String... labels) {
        add((double) value, labels);
    }

    /** Adds a histogram. */
    public void add(LatencyHistogram histogram, String... labels) {
        all.add(new Value(joined(labels), 0, histogram));
    }

    void addAll(Source source) {
        common = source.labels();
        source.reader().read(this);
    }

    private List<String> joined(String... own) {
        List<String> joined = new ArrayList<>(common);
        joined.addAll(Arrays.asList(own));
        return joined;
    }

    public List<Value> all() {
        return all;
    }
}
