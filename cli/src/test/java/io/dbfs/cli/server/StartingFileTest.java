package io.dbfs.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.CommandFailure;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StartingFileTest {
    @TempDir
    Path directory;

    @Test
    void theFileExistsUntilTheServerHasRejoinedEvenIfACheckFails() throws Exception {
        Path path = directory.resolve("starting");
        List<Boolean> existed = new CopyOnWriteArrayList<>();
        AutoCloseable wait = StartingFile.create(path.toString()).orElseThrow().removeWhen(() -> {
            existed.add(Files.exists(path));
            if (existed.size() == 1) {
                throw new IllegalStateException("the replica is being reopened");
            }
            return existed.size() == 3;
        });
        try (wait) {
            Await.until("the removal", () -> Files.notExists(path));
        }
        assertEquals(List.of(true, true, true), existed);
    }

    @Test
    void theFileOfAnEarlierProcessGetsANewTime() throws IOException {
        Path path = Files.setLastModifiedTime(Files.createFile(directory.resolve("starting")), FileTime.fromMillis(0));

        assertTrue(StartingFile.create(path.toString()).isPresent());

        assertTrue(Files.getLastModifiedTime(path).toMillis() > 0);
    }

    @Test
    void anUnusableNameIsRefusedAndNothingIsLost() throws IOException {
        Path used = Files.writeString(directory.resolve("used"), "data");
        for (Path path : List.of(used, directory, directory.resolve("missing/starting"))) {
            String line = String.valueOf(assertThrows(CommandFailure.class, () -> StartingFile.create(path.toString()))
                    .getMessage());
            assertTrue(line.contains(path.toString()) && line.contains("set DBFS_STARTING_FILE"), line);
        }
        assertEquals("data", Files.readString(used));
        assertEquals(Optional.empty(), StartingFile.create(""));
    }
}
