package io.dbfs.client.contents;

import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.common.buffer.HeapBudget;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Caches a file's extents from its cluster: for one version, and only for the ranges fetched so far. Not thread-safe. */
final class ExtentCache {
    /** The heap size of an extent, including the placement of its chunk. */
    private static final int EXTENT_BYTES = 240;

    private static final int RANGE_BYTES = 96;
    /**
     * The limit of cached inline bytes. The cluster moves inline data to chunks, so a later fetch returns chunks
     * instead.
     */
    private static final long INLINE_BYTES_MAX = 4 << 20;

    private final HeapBudget.Evictable memory;
    private final RangeMap map = new RangeMap();
    /** Cached ranges of the file, start to end. They neither overlap nor touch. */
    private final TreeMap<Long, Long> ranges = new TreeMap<>();

    private long version = -1;
    private long inlineBytes;

    /** The size that {@link #memory} has recorded. */
    private long bytes;

    /** @param memory accounts for the cache; its eviction must call {@link #forget} */
    ExtentCache(HeapBudget.Evictable memory) {
        this.memory = memory;
    }

    /** Whether all of [start, end) is cached for version {@code wanted}. */
    boolean isCached(long wanted, long start, long end) {
        return cachedTo(wanted, start) >= end;
    }

    /** End of the cached range around {@code start} for version {@code wanted}; {@code start} if it is not cached. */
    long cachedTo(long wanted, long start) {
        Map.Entry<Long, Long> range = version == wanted ? ranges.floorEntry(start) : null;
        return range == null ? start : Math.max(start, range.getValue());
    }

    /** Starts with an empty file, which is cached completely. */
    void reset(long newVersion) {
        forget();
        version = newVersion;
        addRange(0, Long.MAX_VALUE);
    }

    /** Clears the cache. */
    void forget() {
        map.clear();
        ranges.clear();
        version = -1;
        inlineBytes = 0;
        account();
    }

    /** Caches the extents of [start, end) as fetched from the cluster. Other ranges are kept if they have the same version. */
    void add(long newVersion, long start, long end, List<Extent> extents) {
        if (version != newVersion || isFull()) {
            forget();
            version = newVersion;
        }
        addRange(start, end);
        map.cut(start, end);
        for (Extent extent : extents) {
            if (extent.offset() < end && extent.end() > start) {
                put(extent.clip(start, end));
            }
        }
        account();
    }

    /** Applies a commit of this mount that created {@code newVersion}. Clears the cache if another change came in between. */
    void apply(long newVersion, List<Extent> changes) {
        if (newVersion != version + 1 || isFull()) {
            forget();
            return;
        }
        version = newVersion;
        for (Extent change : changes) {
            addRange(change.offset(), change.end());
            put(change);
        }
        account();
    }

    /** Applies a truncation by this mount that created {@code newVersion}. */
    void resize(long newVersion, long size) {
        if (newVersion != version + 1) {
            forget();
            return;
        }
        version = newVersion;
        map.cut(size, Long.MAX_VALUE);
        addRange(size, Long.MAX_VALUE);
        account();
    }

    private void account() {
        // The first range is part of the memory of the open file.
        long now = (long) EXTENT_BYTES * map.count() + RANGE_BYTES * Math.max(0L, ranges.size() - 1L) + inlineBytes;
        if (now != 0 || bytes != 0) {
            bytes = now;
            memory.resize(now);
        }
    }

    private boolean isFull() {
        return bytes > memory.bytesMax() || inlineBytes > INLINE_BYTES_MAX;
    }

    private void put(Extent piece) {
        if (piece.source() instanceof ExtentSource.Inline) {
            // The count is not reduced for overwritten data, which at worst clears the cache early.
            inlineBytes += piece.length();
        }
        map.put(piece.offset(), piece.length(), piece.source());
    }

    private void addRange(long start, long end) {
        long from = start;
        long to = end;
        Map.Entry<Long, Long> touching = ranges.floorEntry(to);
        while (touching != null && touching.getValue() >= from) {
            from = Math.min(from, touching.getKey());
            to = Math.max(to, touching.getValue());
            ranges.remove(touching.getKey());
            touching = ranges.floorEntry(to);
        }
        ranges.put(from, to);
    }

    /** Visits the extents in [start, end), which must be cached; gaps are holes. */
    void forEach(long start, long end, Consumer<Extent> visitor) {
        map.forEach(start, end, visitor);
    }

    /** Like {@link RangeMap#spanAt}, for a cached position; valid up to the end of the cached range. */
    SeekPlan.Span spanAt(long position) {
        return map.spanAt(position);
    }
}
