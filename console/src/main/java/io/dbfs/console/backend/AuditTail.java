package io.dbfs.console.backend;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.dbfs.console.ConsoleRefusal;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The newest lines of this process's audit logs. Thread-safe. */
record AuditTail(List<Path> files) {
    private static final int BYTES_MAX = 128 << 10;
    private static final int LINES_MAX = 300;
    private static final int INTERNAL_ERROR = 500;

    /** An array of their objects, the newest first. */
    String read() {
        JsonArray entries = new JsonArray();
        files.stream()
                .filter(Files::exists)
                .flatMap(file -> end(file).lines())
                .sorted(Comparator.comparing(AuditTail::time).reversed())
                .flatMap(line -> parse(line).stream())
                .limit(LINES_MAX)
                .forEach(entries::add);
        return entries.toString();
    }

    /** Lines begin with the time in UTC, which sorts as text without its final Z. */
    private static String time(String line) {
        return line.substring(0, Math.max(0, line.indexOf('Z')));
    }

    /** The first line is cut, and a crash may have cut others. */
    private static Optional<JsonElement> parse(String line) {
        try {
            return Optional.of(JsonParser.parseString(line)).filter(JsonElement::isJsonObject);
        } catch (JsonParseException e) {
            return Optional.empty();
        }
    }

    private static String end(Path file) {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            long begin = Math.max(0, log.length() - BYTES_MAX);
            log.seek(begin);
            byte[] bytes = new byte[(int) (log.length() - begin)];
            log.readFully(bytes);
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new ConsoleRefusal(INTERNAL_ERROR, "the audit log cannot be read: " + e.getMessage());
        }
    }
}
