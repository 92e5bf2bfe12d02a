package io.dbfs.client.contents;

import io.dbfs.common.metrics.Metrics;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the bytes that programs read from stored files, by source. Thread-safe.
 *
 * @param readAhead bytes from prefetched data
 * @param files bytes from small short-circuit local reads
 * @param blocks bytes read through the block cache
 * @param nodes all other bytes, which were read from a node on demand
 */
public record ReadSources(LongAdder readAhead, LongAdder files, LongAdder blocks, LongAdder nodes) {
    public ReadSources() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }

    /** Registers the counters as metrics. */
    public void describe(Metrics metrics) {
        metrics.counters(
                "dbfs_read_source_bytes_total", "Bytes read on kernel page cache misses, by source.", values -> {
                    values.add(readAhead.sum(), "source", "read_ahead");
                    values.add(files.sum(), "source", "host_file");
                    values.add(blocks.sum(), "source", "block_cache");
                    values.add(nodes.sum(), "source", "node");
                });
    }
}
