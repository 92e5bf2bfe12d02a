package io.dbfs.common.fs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class SnapshotNamesTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-12-26T00:30+01:00[Europe/Berlin]");

    @Test
    void aTimeLastsToTheEndOfItsDayMinuteOrSecond() {
        Map.of(
                        "@2026-12-25T14:02", "2026-12-25T13:03:00Z",
                        "@2026-12-25 14:02:07", "2026-12-25T13:02:08Z",
                        "@2026-12-25T14:02Z", "2026-12-25T14:03:00Z",
                        "@2026-12-25T14:02-05:00", "2026-12-25T19:03:00Z",
                        "@2026-12-25", "2026-12-25T23:00:00Z",
                        "@00:10", "2026-12-25T23:11:00Z",
                        "@23:10Z", "2026-12-25T23:11:00Z")
                .forEach((reference, end) ->
                        assertEquals(Optional.of(Instant.parse(end)), SnapshotNames.endOf(reference, NOW), reference));
    }

    @Test
    void anythingElseIsNoTime() {
        for (String reference :
                List.of("@", "@Z", "14:02", "@T14:02", "@25:00", "@2026-02-30", "@2026-12-2514:02", "@14:02+99:00")) {
            assertEquals(Optional.empty(), SnapshotNames.endOf(reference, NOW), reference);
        }
    }

    @Test
    void aReferenceFindsTheNamedSnapshotOrTheLastOneUpToItsTime() {
        List<String> snapshots = List.of("2026-12-25T14:01:00Z", "2026-12-25T14:02:59Z", "2026-12-25T14:03:00Z");
        Function<String, Optional<String>> find =
                reference -> SnapshotNames.find(snapshots, name -> name, Instant::parse, reference, NOW);
        assertEquals(Optional.of(snapshots.get(1)), find.apply("@2026-12-25T14:02Z"));
        assertEquals(Optional.of(snapshots.get(0)), find.apply(snapshots.get(0)));
        assertEquals(Optional.empty(), find.apply("@2026-12-25T14:00Z"));
    }
}
