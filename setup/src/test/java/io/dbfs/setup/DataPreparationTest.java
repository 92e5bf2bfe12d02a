package io.dbfs.setup;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataPreparationTest {
    @Test
    void aDirectoryWithFilesOfOthersIsNotTakenOver(@TempDir Path folder) throws IOException {
        DataPreparation.requireUnusedByOthers(folder);
        Files.createDirectory(folder.resolve("lost+found"));
        DataPreparation.requireUnusedByOthers(folder);
        Files.createDirectory(folder.resolve("lib"));
        assertThrows(CommandFailure.class, () -> DataPreparation.requireUnusedByOthers(folder));
        Files.createFile(folder.resolve("LOCK"));
        DataPreparation.requireUnusedByOthers(folder);
    }
}
