package io.dbfs.client.operations;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.InvalidationTable;
import io.dbfs.client.model.EntryName;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class EntryCacheTest {
    private static final InodeId DIRECTORY = new InodeId(1);
    private static final int ENTRIES = 100_000;

    private final InvalidationTable names = new InvalidationTable(() -> 0L);
    private final EntryCache entries = new EntryCache(
            new CacheValidity(() -> 0L, Duration.ofHours(1), Duration.ofHours(1), names, cluster -> names));

    @Test
    void manyUsualNamesAreKept() {
        int kept = keptOf(20);
        assertTrue(kept >= 60_000, "kept: " + kept);
    }

    @Test
    void ofTheLongestNamesSoFewAreKeptThatTheirBytesAreBounded() {
        int kept = keptOf(Name.MAX_BYTES);
        assertTrue(kept <= 40_000, "kept: " + kept);
        assertTrue(kept >= 20_000, "kept: " + kept);
    }

    private int keptOf(int nameBytes) {
        for (int i = 0; i < ENTRIES; i++) {
            entries.update(name(i, nameBytes), new EntryCache.Target(new InodeId(100L + i)), names.stamp());
        }
        int kept = 0;
        for (int i = 0; i < ENTRIES; i++) {
            kept += entries.get(name(i, nameBytes)) == null ? 0 : 1;
        }
        return kept;
    }

    private static EntryName name(int number, int bytes) {
        return new EntryName(DIRECTORY, Name.of(String.format("%0" + bytes + "d", number)));
    }
}
