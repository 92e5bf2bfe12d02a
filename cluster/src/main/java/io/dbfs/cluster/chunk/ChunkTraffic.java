package io.dbfs.cluster.chunk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.metrics.LatencyHistogram;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.proto.Activity;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** How much of its chunks a node has sent and received over the network. Thread-safe. */
public final class ChunkTraffic {
    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();
    private final LatencyHistogram exchanges;
    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private Totals reported;

    private record Totals(long atNanos, long exchanges, long nanos, long received, long sent) {}

    /** @param nanoTime a monotonic clock */
    ChunkTraffic(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.exchanges = new LatencyHistogram(nanoTime);
        this.reported = totals();
    }

    void describe(Metrics metrics) {
        metrics.counter("dbfs_chunk_received_bytes_total", "Chunk bytes written to this node.", received::sum);
        metrics.counter("dbfs_chunk_sent_bytes_total", "Chunk bytes read from this node.", sent::sum);
    }

    LongAdder received() {
        return received;
    }

    LongAdder sent() {
        return sent;
    }

    /** The duration of each read and write. */
    LatencyHistogram exchanges() {
        return exchanges;
    }

    private Totals totals() {
        return new Totals(nanoTime.getAsLong(), exchanges.count(), exchanges.totalNanos(), received.sum(), sent.sum());
    }

    /** Returns the activity since the last call. */
    public synchronized Activity next() {
        Totals before = reported;
        Totals now = totals();
        reported = now;
        long count = now.exchanges - before.exchanges;
        return Activity.newBuilder()
                .setPeriodMillis(TimeUnit.NANOSECONDS.toMillis(now.atNanos - before.atNanos))
                .setOperations(count)
                .setBytes(now.received - before.received + now.sent - before.sent)
                .setWrittenBytes(now.received - before.received)
                .setLatencyMicros(TimeUnit.NANOSECONDS.toMicros(now.nanos - before.nanos) / Math.max(1, count))
                .build();
    }
}
