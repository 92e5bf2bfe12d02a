package io.dbfs.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DurableFilesTest {
    @TempDir
    Path folder;

    @Test
    void aFileIsReplacedAndNothingElseIsLeft() throws IOException {
        Path file = folder.resolve("file");
        // Left by a crash.
        Files.writeString(folder.resolve("file.new"), "torn, and longer");
        DurableFiles.write(file, "one");
        DurableFiles.write(file, "two");
        assertEquals("two", Files.readString(file));
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(file), files.toList());
        }
        assertThrows(NoSuchFileException.class, () -> DurableFiles.sync(folder.resolve("missing")));
    }

    @Test
    void aTreeIsDeletedWithoutWhatItsLinksReferTo() throws IOException {
        Path outside = Files.writeString(folder.resolve("outside"), "stays");
        Path tree = folder.resolve("tree");
        Files.createDirectories(tree.resolve("a/b"));
        Files.writeString(tree.resolve("a/b/file"), "");
        Files.createSymbolicLink(tree.resolve("a/link"), outside);
        FileTrees.delete(tree);
        assertTrue(Files.notExists(tree));
        assertEquals("stays", Files.readString(outside));
        FileTrees.delete(tree);
    }
}
