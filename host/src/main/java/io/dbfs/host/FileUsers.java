package io.dbfs.host;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds processes that have open files or their working directory at or below a path. Reads links in /proc, never the path itself,
 * which may be a mount that does not answer.
 */
public final class FileUsers {
    private static final Path PROC = Path.of("/proc");
    private static final int NAMED_MAX = 3;

    private FileUsers() {}

    /** Returns all processes that use the path. */
    public static List<ProcessHandle> find(Path path) {
        return ProcessHandle.allProcesses()
                .filter(process -> uses(PROC.resolve(Long.toString(process.pid())), path))
                .toList();
    }

    /** Describes some of them for a message, such as {@code bash (process 12)}; empty if there are none. */
    public static String describe(Path path) {
        List<String> users = find(path).stream()
                .map(process -> name(process.pid()) + " (process " + process.pid() + ")")
                .toList();
        String more = users.size() > NAMED_MAX ? " and " + (users.size() - NAMED_MAX) + " more" : "";
        return users.stream().limit(NAMED_MAX).collect(Collectors.joining(", ")) + more;
    }

    private static boolean uses(Path process, Path path) {
        if (pointsBelow(process.resolve("cwd"), path) || pointsBelow(process.resolve("exe"), path)) {
            return true;
        }
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : descriptors) {
                if (pointsBelow(descriptor, path)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | java.nio.file.DirectoryIteratorException e) {
            // The process belongs to another user or has just exited.
            return false;
        }
    }

    private static boolean pointsBelow(Path link, Path path) {
        try {
            return Files.readSymbolicLink(link).startsWith(path);
        } catch (IOException e) {
            return false;
        }
    }

    private static String name(long pid) {
        try {
            return Files.readString(PROC.resolve(pid + "/comm")).strip();
        } catch (IOException e) {
            return "a program";
        }
    }
}
