package io.dbfs.client.coherence;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class InvalidationTableTest {
    @Test
    void similarDirectoriesDoNotShareMostSlots() {
        for (int files = 1; files <= 30; files++) {
            Set<Integer> slots = new HashSet<>();
            for (long directory = 1; directory <= 200; directory++) {
                for (int file = 0; file < files; file++) {
                    slots.add(InvalidationTable.entryKey(new InodeId(directory * (files + 1)), Name.of("f" + file)));
                }
            }
            assertTrue(slots.size() >= 0.85 * 200 * files, slots.size() + " slots with " + files + " files each");
        }
    }
}
