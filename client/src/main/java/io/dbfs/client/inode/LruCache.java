package io.dbfs.client.inode;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.ToIntBiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cache that evicts the least recently used entries. Unlike Caffeine, it admits every entry when it is full: a listing stores a page of
 * entries that have never been used and that are needed next. Thread-safe.
 */
public final class LruCache<K, V> {
    /** Each segment has a lock and an equal share of the weight. */
    private static final int SEGMENT_BITS = 4;

    private static final int GOLDEN_RATIO = 0x9e3779b9;

    private final List<Segment> segments =
            Stream.generate(() -> new Segment()).limit(1 << SEGMENT_BITS).toList();
    private final long segmentWeightMax;
    private final ToIntBiFunction<K, V> weigher;

    public LruCache(long weightMax, ToIntBiFunction<K, V> weigher) {
        this.segmentWeightMax = weightMax >> SEGMENT_BITS;
        this.weigher = weigher;
    }

    public @Nullable V get(K key) {
        return segment(key).get(key);
    }

    /** Stores the value, or what {@code combine} makes of the cached value and this one. Returns what is stored. */
    public V merge(K key, V value, BinaryOperator<V> combine) {
        return segment(key).merge(key, value, combine);
    }

    /** Replaces the value if the key is cached. */
    public void update(K key, UnaryOperator<V> change) {
        segment(key).update(key, change);
    }

    /** Returns the value that was cached. */
    @Nullable
    V remove(K key) {
        return segment(key).remove(key);
    }

    private Segment segment(K key) {
        return segments.get((key.hashCode() * GOLDEN_RATIO) >>> (Integer.SIZE - SEGMENT_BITS));
    }

    private final class Segment {
        private final Map<K, V> values = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
        private long weight;

        synchronized @Nullable V get(K key) {
            return values.get(key);
        }

        synchronized V merge(K key, V value, BinaryOperator<V> combine) {
            V old = values.get(key);
            V merged = old == null ? value : combine.apply(old, value);
            put(key, merged);
            return merged;
        }

        synchronized void update(K key, UnaryOperator<V> change) {
            V old = values.get(key);
            if (old != null) {
                put(key, change.apply(old));
            }
        }

        synchronized @Nullable V remove(K key) {
            V old = values.remove(key);
            weight -= weigh(key, old);
            return old;
        }

        private void put(K key, V value) {
            weight += weigh(key, value) - weigh(key, values.put(key, value));
            for (Iterator<Map.Entry<K, V>> entries = values.entrySet().iterator();
                    weight > segmentWeightMax;
                    entries.remove()) {
                Map.Entry<K, V> oldest = entries.next();
                weight -= weigh(oldest.getKey(), oldest.getValue());
            }
        }

        private int weigh(K key, @Nullable V value) {
            return value == null ? 0 : weigher.applyAsInt(key, value);
        }
    }
}
