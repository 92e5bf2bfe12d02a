package io.dbfs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CacheWarmerTest {
    @TempDir
    Path directory;

    @Test
    void everyFileIsReadOnceAndLinksAreNotFollowed() throws IOException {
        for (int number = 0; number < 2000; number++) {
            Path file = directory.resolve("d" + number % 7 + "/" + number);
            Files.createDirectories(file.getParent());
            Files.write(file, new byte[number % 100]);
        }
        Files.write(directory.resolve("large"), new byte[3_000_001]);
        Files.createSymbolicLink(directory.resolve("link"), directory.resolve("large"));
        long bytes = 20L * (99 * 100 / 2) + 3_000_001;
        assertEquals(bytes, CacheWarmer.size(directory));
        assertEquals(
                new CacheWarmer.Result(2001, bytes, 0),
                new CacheWarmer(4, Progress.SILENT.start("items", 0)).run(directory));
    }
}
