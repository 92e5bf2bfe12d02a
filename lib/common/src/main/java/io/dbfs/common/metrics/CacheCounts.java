package io.dbfs.common.metrics;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Counts the lookups and misses of a cache. Thread-safe. */
public final class CacheCounts {
    private final LongAdder lookups = new LongAdder();
    private final LongAdder misses = new LongAdder();

    /** Counts a lookup with this result and returns it; null: it is not cached. */
    public <T> @Nullable T found(@Nullable T result) {
        lookup();
        if (result == null) {
            miss();
        }
        return result;
    }

    /** Counts a lookup. The caller also calls {@link #miss} if it finds nothing. */
    public void lookup() {
        lookups.increment();
    }

    public void miss() {
        misses.increment();
    }

    /** Registers the cache under this name. */
    public void describe(Metrics metrics, String cache) {
        Metrics named = metrics.with("cache", cache);
        named.counter("dbfs_cache_lookups_total", "Client cache lookups.", lookups::sum);
        named.counter("dbfs_cache_misses_total", "Client cache misses.", misses::sum);
    }
}
