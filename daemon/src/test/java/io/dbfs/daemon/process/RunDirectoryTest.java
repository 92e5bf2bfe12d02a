package io.dbfs.daemon.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDirectoryTest {
    private static final Path MOUNT_POINT = Path.of("/mnt/with space\nand line");

    @TempDir
    Path directory;

    private final Run mine = Run.ofThisProcess(Run.MOUNT, MOUNT_POINT, List.of("a:7400", "b:7400"), "", "/log");

    @Test
    void aRunningDaemonIsFoundByItsMountPoint() throws IOException {
        RunDirectory runs = new RunDirectory(directory.resolve("run"));
        assertEquals(List.of(), runs.all());
        runs.put(mine);
        assertEquals(Optional.of(mine), runs.find(MOUNT_POINT));
        assertEquals(List.of(mine), runs.all());
        runs.remove(mine);
        assertEquals(Optional.empty(), runs.find(MOUNT_POINT));
    }

    @Test
    void aRecordWhosePidIsAnotherProcessNowCountsAsAbsent() throws IOException {
        RunDirectory runs = new RunDirectory(directory);
        runs.put(new Run(Run.UP, mine.pid(), Instant.EPOCH, MOUNT_POINT, List.of("a:1"), "", "", Optional.empty()));
        assertEquals(Optional.empty(), runs.find(MOUNT_POINT));
        assertEquals(List.of(), runs.all());
    }

    @Test
    void aProcessThatEndedCountsAsAbsentThoughNobodyAskedHow() throws Exception {
        // The shell replaces itself with a program that never reaps its child, like process 1 of many containers.
        Process parent = new ProcessBuilder("sh", "-c", "sleep 1 & echo $!; exec sleep 300").start();
        try {
            long pid = Long.parseLong(parent.inputReader().readLine());
            ProcessHandle child = ProcessHandle.of(pid).orElseThrow();
            Instant started = child.info().startInstant().orElseThrow();
            Run run = new Run(Run.UP, pid, started, MOUNT_POINT, List.of("a:1"), "", "", Optional.empty());
            assertTrue(new RunningProcess(run.pid(), run.started()).awaitEnd(Duration.ofSeconds(60)));
            assertTrue(child.isAlive(), "a zombie");
        } finally {
            parent.destroyForcibly();
        }
    }

    @Test
    void onlyItsOwnRecordIsTakenBack() throws IOException {
        RunDirectory runs = new RunDirectory(directory);
        runs.put(mine);
        runs.remove(new Run(Run.UP, mine.pid(), mine.started(), MOUNT_POINT, List.of("x:1"), "", "", Optional.empty()));
        assertEquals(Optional.of(mine), runs.find(MOUNT_POINT));
    }

    @Test
    void aDamagedRecordIsPassedOver() throws IOException {
        RunDirectory runs = new RunDirectory(directory);
        runs.put(mine);
        try (var files = Files.list(directory)) {
            Files.writeString(files.findFirst().orElseThrow(), "{\"kind\":");
        }
        assertEquals(Optional.empty(), runs.find(MOUNT_POINT));
        assertTrue(runs.all().isEmpty());
    }
}
