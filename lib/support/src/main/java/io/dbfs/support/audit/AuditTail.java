package io.dbfs.support.audit;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the newest entries of a supernode process's audit logs. Thread-safe.
 *
 * @param directory contains the logs
 */
public record AuditTail(Path directory) {
    /** The console's log is separate, so that users' actions cannot rotate the supernode's entries away. */
    public static final String CONSOLE_FILE = "console-audit.log";

    public static final int ENTRIES_MAX = 300;

    /** Orders entries by their time in UTC, which sorts as text without its final Z. */
    public static final Comparator<JsonObject> NEWEST_FIRST = Comparator.comparing(
                    (JsonObject entry) -> entry.get("time").getAsString().replace("Z", ""))
            .reversed();

    private static final int BYTES_MAX = 128 << 10;

    /**
     * Returns the entries, the newest first.
     *
     * @throws FsException EIO if a log cannot be read
     */
    public List<JsonObject> read() {
        return Stream.of(AuditLog.FILE, CONSOLE_FILE)
                .map(directory::resolve)
                .filter(Files::exists)
                .flatMap(file -> end(file).lines())
                .flatMap(line -> parse(line).stream())
                .sorted(NEWEST_FIRST)
                .limit(ENTRIES_MAX)
                .toList();
    }

    /** Returns the same entries as lines of JSON. */
    public List<String> lines() {
        return read().stream().map(JsonObject::toString).toList();
    }

    /** Returns nothing for a truncated line. The first line that is read usually is one, and a crash may have left others. */
    public static Optional<JsonObject> parse(String line) {
        try {
            return Optional.of(JsonParser.parseString(line))
                    .filter(JsonElement::isJsonObject)
                    .map(JsonElement::getAsJsonObject)
                    .filter(entry -> entry.get("time") instanceof JsonPrimitive);
        } catch (JsonParseException e) {
            return Optional.empty();
        }
    }

    private static String end(Path file) {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            long length = log.length();
            byte[] bytes = new byte[(int) Math.min(length, BYTES_MAX)];
            log.seek(length - bytes.length);
            log.readFully(bytes);
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new FsException(Errno.EIO, "the audit log cannot be read: " + e.getMessage());
        }
    }
}
