package io.dbfs.backup.restic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.CommandFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SelectionTest {
    private static List<String> included(Selection selection, String paths) {
        return Stream.of(paths.split(" ")).filter(selection::includes).toList();
    }

    @Test
    void aDirectoryIncludesItsParentsButNotItsSiblings() {
        Selection selection = new Selection(List.of("/a/b", "/a/b/c"), List.of());
        assertEquals(List.of("/a/b"), selection.paths());
        assertEquals(List.of("/", "/a", "/a/b", "/a/b/x"), included(selection, "/ /a /a/b /a/b/x /a/bc /b"));
    }

    @Test
    void aNameMatchesAtAnyDepthAndAPathOnlyFromTheRoot() {
        Selection selection = new Selection(List.of("/"), List.of("*.tmp", "/home/*/.cache/", "/x/**/y?"));
        assertEquals(
                List.of("/atmp", "/home/a/b/.cache", "/z/x/y1", "/x/y"),
                included(
                        selection,
                        "/a.tmp /d/a\n.tmp/f /atmp /home/a/.cache /home/a/b/.cache /x/y1 /x/a/b/y2 /z/x/y1 /x/y"));
    }

    @Test
    void patternsNeverMatchTheDirectoriesAboveTheMount() {
        assertEquals(
                List.of("--exclude=/run/\\[1]/dbfs/**/run", "--exclude=/run/\\[1]/dbfs/run", "dbfs/"),
                new Selection(List.of("/"), List.of("run")).arguments(Path.of("/run/[1]/dbfs")));
    }

    @Test
    void invalidPatternsAndPathsAreRefused() {
        for (String pattern : List.of("/", "a/**", "[ab]", "!a", "a\\b", "../a")) {
            assertThrows(CommandFailure.class, () -> new Selection(List.of("/"), List.of(pattern)), pattern);
        }
        for (String path : List.of("relative", "/a/../..", "/excluded/below")) {
            assertThrows(CommandFailure.class, () -> new Selection(List.of(path), List.of("excluded")), path);
        }
    }
}
