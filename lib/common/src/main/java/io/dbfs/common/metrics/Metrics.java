package io.dbfs.common.metrics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;

/**
 * The metrics of a process. Each is read by a callback when they are fetched, so that existing counters are reused, and
 * a metric costs nothing meanwhile. Callbacks must return quickly and may be called by any thread; if one throws, the
 * exception is logged and its metric is omitted.
 *
 * <p>Names begin with {@code dbfs_} and end in a base unit such as {@code _seconds} or {@code _bytes}; those of
 * counters end in {@code _total}. Labels have few values: never a file, an inode or a user. Thread-safe.
 */
public final class Metrics {
    private static final Pattern NAME = Pattern.compile("dbfs(_[a-z0-9]+)+");

    /** The Prometheus type of a metric. */
    public enum Type {
        /** Only increases while the process runs. */
        COUNTER,
        GAUGE,
        HISTOGRAM
    }

    /** Adds the current values of a metric. */
    @FunctionalInterface
    public interface Reader {
        void read(MetricValues values);
    }

    /** One registration of a metric, with the labels that all its values share. */
    record Source(List<String> labels, Reader reader) {}

    /** All that is registered under a name. */
    public record Family(String name, String help, Type type, List<Source> sources) {
        /** Reads the current values. */
        public MetricValues values() {
            MetricValues all = new MetricValues();
            for (Source source : sources) {
                all.addAll(source);
            }
            return all;
        }
    }

    private final Map<String, Family> families;
    private final List<String> labels;
    private final BooleanSupplier isExported;

    public Metrics() {
        this(new ConcurrentSkipListMap<>(), List.of(), () -> true);
    }

    private Metrics(Map<String, Family> families, List<String> labels, BooleanSupplier isExported) {
        this.isExported = isExported;
        this.families = families;
        this.labels = labels;
    }

    /**
     * Returns a view that adds a label to every metric registered through it, to distinguish the servers of one
     * process.
     */
    public Metrics with(String label, String value) {
        List<String> more = new ArrayList<>(labels);
        more.add(label);
        more.add(value);
        return new Metrics(families, List.copyOf(more), isExported);
    }

    /** Returns a view whose metrics have values only while a condition holds. */
    public Metrics onlyWhile(BooleanSupplier condition) {
        return new Metrics(families, labels, condition);
    }

    /** Removes the metrics that were registered with exactly the labels of this view. */
    public void unregister() {
        families.values()
                .forEach(family ->
                        family.sources().removeIf(source -> source.labels().equals(labels)));
    }

    /** Registers a value that rises and falls. */
    public void gauge(String name, String help, DoubleSupplier value) {
        gauges(name, help, values -> values.add(value.getAsDouble()));
    }

    /** Registers a gauge whose values differ by labels, and may come and go. */
    public void gauges(String name, String help, Reader reader) {
        register(name, help, Type.GAUGE, reader);
    }

    /**
     * Registers a value that only increases.
     *
     * @param name ends in {@code _total}
     */
    public void counter(String name, String help, DoubleSupplier value) {
        counters(name, help, values -> values.add(value.getAsDouble()));
    }

    /** Registers a counter whose values differ by labels. */
    public void counters(String name, String help, Reader reader) {
        register(name, help, Type.COUNTER, reader);
    }

    /**
     * Registers a histogram.
     *
     * @param name ends in {@code _seconds}
     */
    public void histogram(String name, String help, LatencyHistogram histogram) {
        histograms(name, help, values -> values.add(histogram));
    }

    /** Registers histograms that differ by labels. */
    void histograms(String name, String help, Reader reader) {
        register(name, help, Type.HISTOGRAM, reader);
    }

    private void register(String name, String help, Type type, Reader reader) {
        if (!NAME.matcher(name).matches() || (type == Type.COUNTER) != name.endsWith("_total")) {
            throw new IllegalArgumentException("metric: " + name
                    + " (expected: dbfs_ and words joined by _; _total at the end of a counter, and of no other)");
        }
        Family family =
                families.computeIfAbsent(name, ignored -> new Family(name, help, type, new CopyOnWriteArrayList<>()));
        if (family.type() != type) {
            throw new IllegalArgumentException("metric: " + name + " is a " + family.type() + " already");
        }
        family.sources().add(new Source(labels, values -> {
            if (isExported.getAsBoolean()) {
                reader.read(values);
            }
        }));
    }

    /** Returns the metrics, sorted by name. */
    public Collection<Family> families() {
        return families.values();
    }
}
