package io.dbfs.client.inode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LruCacheTest {
    private final LruCache<Integer, Integer> cache = new LruCache<>(1_600, (key, value) -> value);

    @Test
    void aFullCacheAdmitsNewEntriesAndKeepsThoseInUse() {
        for (int key = 0; key < 10_000; key++) {
            cache.merge(key, 1, Integer::sum);
            assertEquals(1, cache.get(0));
        }

        assertEquals(1_000, cached(9_000, 10_000));
        assertTrue(cached(0, 10_000) <= 1_600);
    }

    @Test
    void changedAndRemovedEntriesCountWithTheirCurrentWeight() {
        for (int round = 0; round < 100; round++) {
            cache.merge(1, 10, Integer::sum);
            assertEquals(30, cache.merge(1, 20, Integer::sum));
            cache.update(1, weight -> 3 * weight);
            assertEquals(90, cache.get(1));
            cache.remove(1);
        }
        cache.update(1, weight -> 1);

        assertNull(cache.get(1));
    }

    private long cached(int from, int to) {
        return IntStream.range(from, to).filter(key -> cache.get(key) != null).count();
    }
}
