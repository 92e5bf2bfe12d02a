package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import io.dbfs.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that read and write files as programs do. */
final class ReadAndWriteCommandsTest {
    @TempDir
    Path directory;

    @Test
    void benchHasAllFiguresAndLeavesNothing() throws IOException {
        String here = directory.toString();
        CommandRun run = CommandRun.of(
                "bench", here, "--local", here, "--size", "2MiB", "--files", "3", "--rounds", "1", "--json");
        assertEquals(0, run.status(), run.err().toString());
        JsonArray figures = JsonParser.parseString(run.out()).getAsJsonArray();
        assertEquals(5, figures.size());
        figures.forEach(figure -> {
            assertTrue(figure.getAsJsonObject().get("measured").getAsDouble() > 0, figure.toString());
            assertTrue(figure.getAsJsonObject().get("local").getAsDouble() > 0, figure.toString());
        });
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(0, left.count());
        }
    }

    @Test
    void warmupRefusesOtherFilesystems() {
        CommandRun run = CommandRun.of("warmup", directory.toString());
        assertEquals(ExitCode.USAGE, run.status());
        assertTrue(
                run.err().get(0).contains("expected: a path in a dbfs mount"),
                run.err().toString());
    }
}
