package io.dbfs.test.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.testing.LiveFiles;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LiveFilesTest {
    @TempDir
    private Path directory;

    @Test
    void filesAndDirectoriesThatAreDeletedDuringTheSearchAreSkipped() {
        Shell.run(directory, "mkdir a b c; touch a/file b/file c/file d e f");

        List<Path> found = LiveFiles.find(directory, 2, _ -> {
            Shell.run(directory, "rm -rf a b c d e f");
            return true;
        });

        assertEquals(1, found.size(), found::toString);
    }

    @Test
    void aMissingRootIsAnError() {
        assertThrows(UncheckedIOException.class, () -> LiveFiles.withSuffix(directory.resolve("missing"), ".chunk"));
    }
}
