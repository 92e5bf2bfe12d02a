package io.dbfs.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileTreesTest {
    @TempDir
    private Path root;

    @Test
    void forEachVisitsDirectoriesAndDoesNotFollowLinks() throws IOException {
        Path directory = Files.createDirectory(root.resolve("directory"));
        Path file = Files.createFile(directory.resolve("file"));
        Path link = Files.createSymbolicLink(root.resolve("link"), directory);
        Set<Path> visited = new HashSet<>();

        FileTrees.forEach(root, visited::add);

        assertEquals(Set.of(root, directory, file, link), visited);
    }

    @Test
    void forEachSkipsFilesThatAreDeletedMeanwhile() throws IOException {
        List<Path> files = new ArrayList<>();
        for (String name : List.of("a", "b", "c")) {
            files.add(Files.createFile(root.resolve(name)));
        }
        List<Path> visited = new ArrayList<>();

        FileTrees.forEach(root, path -> {
            if (files.contains(path)) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
            visited.add(path.toRealPath());
        });

        assertEquals(List.of(root.toRealPath()), visited);
    }

    @Test
    void forEachReportsOtherFailures() throws IOException {
        Path file = Files.createFile(root.resolve("file"));

        assertThrows(NoSuchFileException.class, () -> FileTrees.forEach(root.resolve("missing"), _ -> {}));
        assertThrows(
                AccessDeniedException.class,
                () -> FileTrees.forEach(root, path -> {
                    if (path.equals(file)) {
                        throw new AccessDeniedException(path.toString());
                    }
                }));
    }
}
