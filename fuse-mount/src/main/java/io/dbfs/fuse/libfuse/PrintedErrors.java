package io.dbfs.fuse.libfuse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Captures what libfuse and fusermount(1) print while mounting, the only place where they report errors. Standard error is shared
 * by the whole process, so other output during that time is logged afterwards.
 */
public final class PrintedErrors {
    private static final Logger LOG = LoggerFactory.getLogger(PrintedErrors.class);
    private static final int STDERR_FILENO = 2;
    /** Lines of fusermount, fusermount3 and libfuse start with their names. */
    private static final String PREFIX = "fuse";

    private PrintedErrors() {}

    /**
     * The result of a mount attempt and the error message.
     *
     * @param words one line; empty if nothing was printed
     */
    public record Attempt<T>(T result, String words) {}

    /** Runs an attempt. Synchronized, since the descriptor is shared. */
    public static synchronized <T> Attempt<T> of(Supplier<T> attempt) {
        Path file;
        try {
            file = Files.createTempFile("dbfs-mount", ".err");
        } catch (IOException noRoom) {
            LOG.debug("cannot capture libfuse's messages: {}", noRoom.toString());
            return new Attempt<>(attempt.get(), "");
        }
        try {
            T result = redirected(file, attempt);
            return new Attempt<>(result, words(file));
        } finally {
            delete(file);
        }
    }

    private static <T> T redirected(Path file, Supplier<T> attempt) {
        int printed = LibC.openToAppend(file.toString());
        int saved = LibC.duplicate(STDERR_FILENO);
        boolean redirected = printed >= 0 && saved >= 0 && LibC.duplicate(printed, STDERR_FILENO) >= 0;
        try {
            return attempt.get();
        } finally {
            if (redirected) {
                LibC.duplicate(saved, STDERR_FILENO);
            }
            LibC.close(saved);
            LibC.close(printed);
        }
    }

    private static String words(Path file) {
        List<String> lines;
        try {
            lines = Files.readString(file, StandardCharsets.ISO_8859_1).lines().toList();
        } catch (IOException e) {
            return "(cannot read its message: " + e.getMessage() + ")";
        }
        lines.stream().filter(line -> !line.startsWith(PREFIX)).forEach(line -> LOG.info("meanwhile: {}", line));
        return lines.stream().filter(line -> line.startsWith(PREFIX)).collect(Collectors.joining("; "));
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.debug("cannot delete {}: {}", file, e.toString());
        }
    }
}
