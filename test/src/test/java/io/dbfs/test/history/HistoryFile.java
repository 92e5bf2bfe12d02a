package io.dbfs.test.history;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file format of histories: text, a line for each call in any order, after one with the format's version. Fields are separated by
 * tabs and encoded as in URLs: process, start and end in nanoseconds, source of the answer, result, call, arguments.
 */
final class HistoryFile {
    private static final String HEADER = "dbfs-history 1";
    private static final int ARGUMENTS_FROM = 6;

    private HistoryFile() {}

    static void write(Path file, List<RecordedCall> history) throws IOException {
        Files.write(
                file,
                Stream.concat(Stream.of(HEADER), history.stream().map(HistoryFile::line))
                        .toList());
    }

    /** Fails with an IOException that names the line if the file is not a history of this version. */
    static List<RecordedCall> read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        if (lines.isEmpty() || !lines.get(0).equals(HEADER)) {
            throw new IOException(file + ": first line: " + (lines.isEmpty() ? "missing" : lines.get(0))
                    + " (expected: " + HEADER + ")");
        }
        List<RecordedCall> history = new ArrayList<>();
        for (int i = 1; i < lines.size(); i++) {
            try {
                history.add(call(lines.get(i)));
            } catch (IllegalArgumentException e) {
                throw new IOException(file + ": line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        return history;
    }

    static String line(RecordedCall call) {
        Stream<String> fields = Stream.of(
                call.process(),
                Long.toString(call.startNanos()),
                Long.toString(call.endNanos()),
                call.source().toString(),
                call.result(),
                call.kind().name().toLowerCase(Locale.ROOT));
        return Stream.concat(fields, call.arguments().stream())
                .map(field -> URLEncoder.encode(field, StandardCharsets.UTF_8)
                        .replace("%2F", "/")
                        .replace("%3A", ":"))
                .collect(Collectors.joining("\t"));
    }

    static RecordedCall call(String line) {
        List<String> fields = Arrays.stream(line.split("\t", -1))
                .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
                .toList();
        if (fields.size() < ARGUMENTS_FROM) {
            throw new IllegalArgumentException("fields: " + fields.size() + " (expected: >= " + ARGUMENTS_FROM + ")");
        }
        return new RecordedCall(
                fields.get(0),
                CallKind.valueOf(fields.get(5).toUpperCase(Locale.ROOT)),
                fields.subList(ARGUMENTS_FROM, fields.size()),
                fields.get(4),
                Long.parseLong(fields.get(1)),
                Long.parseLong(fields.get(2)),
                AnswerSource.parse(fields.get(3)));
    }
}
