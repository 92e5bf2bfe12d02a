package io.dbfs.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the driver in its own process on a local directory, with a stub for the last experiment. */
final class BenchTest {
    @TempDir
    Path scratch;

    @TempDir
    Path data;

    @Test
    void aFailedRunReportsItsFigures() throws Exception {
        assertEquals(1, run("exit 7"));

        assertReportedAndRemoved();
        assertTrue(read("errors").contains("exited with status 7"), read("errors"));
    }

    @Test
    void anInterruptedRunReportsItsFiguresAndStopsItsCommands() throws Exception {
        assertEquals(143, run("echo $$ >pid; kill -TERM $PPID; exec sleep 60"));

        assertReportedAndRemoved();
        assertTrue(read("errors").endsWith("bench: interrupted\n"), read("errors"));
        assertFalse(ProcessHandle.of(Long.parseLong(read("pid").strip())).isPresent());
    }

    private void assertReportedAndRemoved() throws IOException {
        for (String report : List.of(read("text"), read("json"))) {
            assertTrue(report.contains("write a new file"), report);
            assertTrue(report.contains("incomplete"), report);
        }
        try (Stream<Path> remaining = Files.list(data)) {
            assertEquals(List.of(), remaining.toList());
        }
    }

    private int run(String programs) throws IOException, InterruptedException {
        Path stub = Files.createDirectory(scratch.resolve("benchmarks")).resolve("workloads");
        Files.writeString(stub, "#!/bin/sh\n" + programs + "\n");
        Files.setPosixFilePermissions(stub, PosixFilePermissions.fromString("rwx------"));
        List<String> command = new ArrayList<>(List.of(BenchHost.JAVA, "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Bench.class.getName(), scratch.toString(), data.toString(), "--data", data.toString()));
        command.addAll(
                List.of("--only synced,programs --quick --megabytes 1 --operations 1 --json json".split(" ", -1)));
        Process driver = new ProcessBuilder(command)
                .directory(scratch.toFile())
                .redirectOutput(scratch.resolve("text").toFile())
                .redirectError(scratch.resolve("errors").toFile())
                .start();
        try {
            assertTrue(driver.waitFor(2, TimeUnit.MINUTES));
            return driver.exitValue();
        } finally {
            driver.destroyForcibly();
        }
    }

    private String read(String name) throws IOException {
        return Files.readString(scratch.resolve(name));
    }
}
