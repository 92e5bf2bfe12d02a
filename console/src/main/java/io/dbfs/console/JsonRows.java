package io.dbfs.console;

import com.google.gson.JsonElement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The rows of a reply, which end at a number of rows or of bytes. They are kept as ASCII text, because JSON trees would
 * take several times the heap, and one other character would double the size of the whole reply. Not thread-safe.
 */
final class JsonRows {
    private static final char ASCII_MAX = 0x7f;

    private final int rowsMax;
    private final int bytesMax;
    private final List<String> rows = new ArrayList<>();
    private long bytes;

    JsonRows(int rowsMax, int bytesMax) {
        this.rowsMax = rowsMax;
        this.bytesMax = bytesMax;
    }

    /** Whether a limit has been reached, so that the caller should add no further rows. */
    boolean isFull() {
        return rows.size() >= rowsMax || bytes >= bytesMax;
    }

    void add(JsonElement row) {
        String text = ascii(row.toString());
        rows.add(text);
        bytes += text.length();
    }

    /** Returns the JSON object that has the rows as the array {@code name}, followed by the members of {@code others}. */
    String toJson(String name, JsonElement others) {
        String members = others.toString().substring(1);
        return rows.stream().collect(Collectors.joining(",", "{\"" + name + "\":[", "]," + members));
    }

    String toJsonArray() {
        return rows.stream().collect(Collectors.joining(",", "[", "]"));
    }

    private static String ascii(String json) {
        StringBuilder escaped = new StringBuilder(json.length());
        for (int at = 0; at < json.length(); at++) {
            char next = json.charAt(at);
            if (next <= ASCII_MAX) {
                escaped.append(next);
            } else {
                escaped.append("\\u").append(HexFormat.of().toHexDigits(next));
            }
        }
        return escaped.toString();
    }
}
