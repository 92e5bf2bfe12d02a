package io.dbfs.client.contents;

import io.dbfs.common.metrics.Metrics;
import java.util.concurrent.atomic.LongAdder;

/**
 * Where the bytes of stored files come from that programs read, in bytes. Thread-safe.
 *
 * @param readAhead prefetched
 * @param files small reads of files of nodes on this host
 * @param blocks through the block cache
 * @param nodes none of these: read from a node for this request
 */
public record ReadSources(LongAdder readAhead, LongAdder files, LongAdder blocks, LongAdder nodes) {
    public ReadSources() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }

    /** Registers them. */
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
