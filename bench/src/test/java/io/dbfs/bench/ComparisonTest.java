package io.dbfs.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.admin.connection.Polling;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ComparisonTest {
    private final Report report = new Report();

    @TempDir
    Path scratch;

    private Comparison comparison() throws IOException {
        List<Side> sides = new ArrayList<>();
        for (String name : List.of("DBFS", "baseline", "local")) {
            sides.add(new Side.Existing(name, Files.createDirectory(scratch.resolve(name))));
        }
        return new Comparison("suite", sides, report);
    }

    private JsonObject first(String list) {
        return JsonParser.parseString(ReportJson.of(report))
                .getAsJsonObject()
                .getAsJsonArray(list)
                .get(0)
                .getAsJsonObject();
    }

    @Test
    void roundsAlternateStartEmptyAndArePairedInTheReport() throws IOException {
        Comparison comparison = comparison();
        AtomicLong turn = new AtomicLong();
        comparison.repeat(
                2,
                () -> comparison.measure("id", "label", "ops/s", directory -> {
                    Files.createFile(directory.resolve("file"));
                    return (double) turn.incrementAndGet();
                }));

        assertEquals(
                JsonParser.parseString("{DBFS: [1, 5], baseline: [2, 4], local: [3, 6]}"),
                first("rates").get("rounds"));
        assertEquals(3.0, first("rates").get("dbfs").getAsDouble());
        assertTrue(ReportText.of(report).contains("0.88 (0.50 to 1.25)"), ReportText.of(report));
    }

    @Test
    void aFailureNamesItsSideAndLeavesAValidReport() throws IOException {
        Comparison comparison = comparison();
        IOException failure = assertThrows(
                IOException.class,
                () -> comparison.measure("id", "write", "MB/s", directory -> {
                    throw new IOException("disk full");
                }));

        assertEquals("round 1, DBFS: write: disk full", failure.getMessage());
        assertTrue(first("rates").get("ratio").isJsonNull());
        assertTrue(first("targets").get("measured").isJsonNull());
        assertTrue(ReportText.of(report).contains("write"));
    }

    @Test
    void theJsonFieldsAreStable() throws IOException {
        Report.Rate row = comparison().row("upload-1GiB", "label", "MB/s");
        row.of("DBFS").add(30);
        row.of("local").add(100);
        row.cpuOf("mount").add(1);
        report.latency("suite", "id", "label").add(1);
        report.memory.add(new Report.Memory("suite", "node1", 1, 2));
        report.copies.add(new Report.Copies("table", "label", List.of("1 MB"), List.of(1.0), List.of(), Double.NaN));

        assertFields("rates", "suite id label unit dbfs local ratio rounds");
        assertFields("cpu", "suite id process cpu_seconds_per_gib");
        assertFields("memory", "suite process end_mib peak_mib");
        assertFields("latencies", "suite id label unit samples median late most");
        assertFields("seconds", "table label columns seconds reported cpuSecondsPerGibibyte");
        assertFields("targets", "what unit wanted measured verdict");
        assertEquals(0.3, first("targets").get("measured").getAsDouble());
        assertEquals("MISSED", first("targets").get("verdict").getAsString());
    }

    private void assertFields(String list, String expected) {
        assertEquals(expected, String.join(" ", first(list).keySet()));
    }

    @Test
    void aHungStepFailsAtItsDeadline() {
        assertThrows(
                IOException.class,
                () -> BenchSteps.run("hung", Duration.ofMillis(1), () -> Polling.pause(Duration.ofHours(1))));
    }

    @Test
    void aFailedBackgroundLoadIsReportedInsteadOfTheTimeoutThatItCauses() {
        BenchSteps.Action load = () -> {
            throw new IOException("disk full");
        };
        BenchSteps.Action awaitProgress = () -> {
            Polling.pause(Duration.ofSeconds(20));
            throw new IOException("timed out");
        };
        IOException failure = assertThrows(IOException.class, () -> BenchSteps.whileRepeating(load, awaitProgress));
        assertEquals("the background load: disk full", failure.getMessage());
    }

    @Test
    void aFailedCleanupFailsTheRunAndRemovesTheRest() throws IOException {
        Workspace workspace = new Workspace(scratch);
        Path home = workspace.newDirectory();
        Closeable system = () -> {
            throw new IOException("busy");
        };
        workspace.own(system);

        assertThrows(IOException.class, workspace::close);
        assertFalse(Files.exists(home));
    }

    @Test
    void aReadOfAnotherFilesDataFails() throws IOException {
        Path file = scratch.resolve("file");
        Transfer.upload(file, 1_500_000);
        Transfer.download(file, 1_500_000);
        Path other = Files.move(file, scratch.resolve("other"));
        assertThrows(IOException.class, () -> Transfer.download(other, 1_500_000));
    }

    @Test
    void eachAppendAddsALine() throws IOException {
        new FileWorkloads(comparison(), new BenchOptions(List.of("--operations", "3"))).append();
        assertEquals(4096 + 3 * 80, Files.size(scratch.resolve("DBFS/log")));
    }

    @Test
    void lockTurnsAreComparedWithTheBaseline() throws IOException {
        List<Side> sides = List.of(new Side.Existing("DBFS", scratch), new Side.Existing("baseline", scratch));
        LockTurnsExperiment.run(sides, new BenchOptions(List.of("--operations", "5")), report);
        assertTrue(ReportText.of(report).contains("DBFS / baseline"), ReportText.of(report));
    }

    @Test
    void aStaleCounterFailsTheLockTurns() throws IOException {
        Path file = Files.createFile(scratch.resolve("file"));
        Path stale = Files.write(scratch.resolve("stale"), new byte[Long.BYTES]);
        IOException failure = assertThrows(IOException.class, () -> LockTurnsExperiment.turnsPerSecond(file, stale, 2));
        assertEquals("the lock holder read 0 (expected: 1)", failure.getMessage());
    }

    @Test
    void systemsStopBeforeTheirDirectoriesAreRemoved() throws IOException {
        AtomicBoolean hadDirectory = new AtomicBoolean();
        Workspace workspace = new Workspace(scratch);
        Path home = workspace.newDirectory();
        Closeable system = () -> hadDirectory.set(Files.exists(home));
        workspace.own(system);
        workspace.close();

        assertTrue(hadDirectory.get());
        assertFalse(Files.exists(home));
    }
}
