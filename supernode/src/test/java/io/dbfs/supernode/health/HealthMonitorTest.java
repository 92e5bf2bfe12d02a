package io.dbfs.supernode.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.HealthCode;
import io.dbfs.proto.FindingMute;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.HealthFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HealthMonitorTest {
    private static final Instant START = Instant.ofEpochSecond(1_000_000);

    private Instant now = START;
    private List<FindingMute> mutes = List.of();
    private List<Finding> wrong = List.of();
    private boolean leads = true;

    private final HealthMonitor monitor = new HealthMonitor(
            () -> leads
                    ? Optional.of(new HealthInputs(
                            GetStatusReply.getDefaultInstance(),
                            now,
                            List.of(),
                            mutes,
                            List.of(),
                            List.of(),
                            List.of()))
                    : Optional.empty(),
            List.of((system, found) -> wrong.forEach(found)));

    private List<HealthFinding> check(Duration later) {
        now = now.plus(later);
        monitor.check();
        return monitor.findings();
    }

    private static Finding dead(String node) {
        return new Finding(HealthCode.NODE_DEAD, "node " + node, "silent");
    }

    @Test
    void aFindingKeepsTheTimeOfItsBeginningUntilItIsOver() {
        wrong = List.of(dead("a"));
        assertEquals(START.toEpochMilli(), check(Duration.ZERO).get(0).getSinceMillis());
        assertEquals(START.toEpochMilli(), check(Duration.ofHours(1)).get(0).getSinceMillis());
        wrong = List.of();
        assertEquals(List.of(), check(Duration.ofSeconds(1)));
        wrong = List.of(dead("a"));
        assertEquals(
                now.toEpochMilli() + 1000, check(Duration.ofSeconds(1)).get(0).getSinceMillis());
    }

    @Test
    void whatIsShortIsNotReported() {
        wrong = List.of(new Finding(HealthCode.NODE_SILENT, "node a", "silent"));
        assertEquals(List.of(), check(Duration.ZERO));
        assertEquals(1, check(HealthCode.NODE_SILENT.gracePeriod()).size());
    }

    @Test
    void errorsComeFirst() {
        wrong = List.of(new Finding(HealthCode.NODE_SILENT, "node a", "silent"), dead("c"), dead("b"));
        var _ = check(Duration.ZERO);
        assertEquals(
                List.of("node b", "node c", "node a"),
                check(Duration.ofMinutes(1)).stream()
                        .map(HealthFinding::getSubject)
                        .toList());
    }

    @Test
    void aMuteCoversItsCodeAndSubjectForItsTime() {
        wrong = List.of(dead("a"), dead("b"));
        long end = START.plusSeconds(60).toEpochMilli();
        mutes = List.of(FindingMute.newBuilder()
                .setCode("NODE_DEAD")
                .setSubject("a")
                .setUntilMillis(end)
                .build());
        assertEquals(List.of(end, 0L), mutedUntil(check(Duration.ZERO)));
        assertEquals(List.of(0L, 0L), mutedUntil(check(Duration.ofSeconds(60))));
        mutes = List.of(FindingMute.newBuilder()
                .setCode("NODE_DEAD")
                .setUntilMillis(end + 60_000)
                .build());
        assertEquals(List.of(end + 60_000, end + 60_000), mutedUntil(check(Duration.ZERO)));
    }

    private static List<Long> mutedUntil(List<HealthFinding> findings) {
        return findings.stream().map(HealthFinding::getMutedUntilMillis).toList();
    }

    @Test
    void aProcessThatDoesNotLeadFindsNothing() {
        wrong = List.of(dead("a"));
        assertEquals(1, check(Duration.ZERO).size());
        leads = false;
        assertEquals(List.of(), check(Duration.ZERO));
    }
}
