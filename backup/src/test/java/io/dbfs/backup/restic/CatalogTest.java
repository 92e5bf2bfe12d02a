package io.dbfs.backup.restic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.CommandFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class CatalogTest {
    private final List<Catalog.Stored> stored = new ArrayList<>();

    /** Later backups get earlier times, as after the correction of a clock. */
    private void add(String id, String source, int number, String tags) {
        String all = tags + "," + new Catalog.Label(source, number, 7).tags();
        stored.add(new Catalog.Stored(
                id, Instant.EPOCH.minusSeconds(number).toString(), "", source, List.of(all.split(","))));
    }

    private void addUnfinished(String source, int number) {
        add("files-" + source + number, source, number, Catalog.FILES_TAG);
    }

    private void addBackup(String source, int number, int unreadable) {
        addUnfinished(source, number);
        add(
                "manifest-" + source + number,
                source,
                number,
                Catalog.MANIFEST_TAG + "," + new Catalog.Totals(1, 2, unreadable, /* privileged= */ false).tags());
    }

    @Test
    void theNewestBackupIsTheLastCompleteOneWhateverItsTime() {
        addBackup("a", 2, 0);
        addBackup("a", 1, 0);
        addBackup("a", 3, 1);
        addUnfinished("a", 4);
        Catalog catalog = new Catalog(stored);
        assertEquals("files-a2", catalog.newest(Optional.empty()).filesId());
        assertEquals(Optional.of("files-a4"), catalog.parent("a"));
        assertEquals(5, catalog.nextNumber("a"));
    }

    @Test
    void aRestoreDoesNotGuessBetweenSystems() {
        addBackup("a", 1, 0);
        assertEquals("files-a1", new Catalog(stored).newest(Optional.of("b")).filesId());
        addBackup("b", 1, 0);
        assertEquals("files-b1", new Catalog(stored).newest(Optional.of("b")).filesId());
        assertThrows(CommandFailure.class, () -> new Catalog(stored).newest(Optional.empty()));
    }

    @Test
    void retentionSparesTheNewestBackupsRunningOnesAndOtherSources() {
        addBackup("a", 1, 0);
        addUnfinished("a", 2);
        addBackup("a", 3, 0);
        addBackup("a", 4, 1);
        addUnfinished("a", 5);
        addBackup("b", 1, 0);
        Set<String> everything = stored.stream().map(Catalog.Stored::id).collect(Collectors.toSet());
        assertEquals(List.of("files-a1", "files-a2", "manifest-a1"), new Catalog(stored).expendable("a", everything));
        assertEquals(List.of("files-a2"), new Catalog(stored).expendable("a", Set.of()));
    }
}
