package io.dbfs.support.http;

import io.dbfs.common.metrics.LatencyHistogram;
import io.dbfs.common.metrics.MetricValues;
import io.dbfs.common.metrics.MetricValues.Value;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.metrics.Metrics.Family;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The text that Prometheus reads: the metrics of DBFS, and of the Java process. Thread-safe. */
final class Exposition {
    private static final Logger LOG = LoggerFactory.getLogger(Exposition.class);
    private static final double NANOS_PER_SECOND = 1e9;

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final ExpositionFormats formats = ExpositionFormats.init();
    private final Metrics metrics;

    Exposition(Metrics metrics) {
        this.metrics = metrics;
        JvmMetrics.builder().register(registry);
        registry.register(this::collect);
    }

    /** The media type of the answer to a request with this header {@code Accept}. */
    String contentType(@Nullable String accept) {
        return writer(accept).getContentType();
    }

    /** Reads all metrics and writes them in the format of {@link #contentType}. */
    void write(@Nullable String accept, OutputStream out) throws IOException {
        writer(accept).write(out, registry.scrape());
    }

    private ExpositionFormatWriter writer(@Nullable String accept) {
        return formats.findWriter(accept);
    }

    private MetricSnapshots collect() {
        MetricSnapshots.Builder all = MetricSnapshots.builder();
        for (Family family : metrics.families()) {
            snapshot(family).ifPresent(all::metricSnapshot);
        }
        return all.build();
    }

    /** Empty if it cannot be read: one broken metric must not hide the others. */
    private static Optional<MetricSnapshot> snapshot(Family family) {
        try {
            return Optional.of(
                    switch (family.type()) {
                        case COUNTER -> counter(family);
                        case GAUGE -> gauge(family);
                        case HISTOGRAM -> histogram(family);
                    });
        } catch (RuntimeException failure) {
            LOG.warn("metric {} cannot be read", family.name(), failure);
            return Optional.empty();
        }
    }

    private static MetricSnapshot counter(Family family) {
        CounterSnapshot.Builder snapshot =
                CounterSnapshot.builder().name(family.name()).help(family.help());
        for (Value value : family.values().all()) {
            snapshot.dataPoint(CounterDataPointSnapshot.builder()
                    .value(value.number())
                    .labels(labels(value))
                    .build());
        }
        return snapshot.build();
    }

    private static MetricSnapshot gauge(Family family) {
        GaugeSnapshot.Builder snapshot =
                GaugeSnapshot.builder().name(family.name()).help(family.help());
        for (Value value : family.values().all()) {
            snapshot.dataPoint(GaugeDataPointSnapshot.builder()
                    .value(value.number())
                    .labels(labels(value))
                    .build());
        }
        return snapshot.build();
    }

    private static MetricSnapshot histogram(Family family) {
        HistogramSnapshot.Builder snapshot =
                HistogramSnapshot.builder().name(family.name()).help(family.help());
        for (Value value : family.values().all()) {
            LatencyHistogram histogram = Objects.requireNonNull(value.histogram(), "histogram");
            snapshot.dataPoint(HistogramDataPointSnapshot.builder()
                    .classicHistogramBuckets(buckets(histogram))
                    .sum(histogram.totalNanos() / NANOS_PER_SECOND)
                    .labels(labels(value))
                    .build());
        }
        return snapshot.build();
    }

    private static ClassicHistogramBuckets buckets(LatencyHistogram histogram) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        for (int bucket = 0; bucket < LatencyHistogram.BUCKETS; bucket++) {
            buckets.bucket(LatencyHistogram.boundNanos(bucket) / NANOS_PER_SECOND, histogram.count(bucket));
        }
        buckets.bucket(Double.POSITIVE_INFINITY, histogram.count(LatencyHistogram.BUCKETS));
        return buckets.build();
    }

    private static Labels labels(MetricValues.Value value) {
        return Labels.of(value.labels().toArray(String[]::new));
    }
}
