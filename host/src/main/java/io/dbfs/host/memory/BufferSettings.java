package io.dbfs.host.memory;

import io.dbfs.common.config.ConfigException;
import io.dbfs.common.config.Schema;
import io.dbfs.common.config.SettingType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The sizes that a command line sets with {@code -c} and {@code -o}. Invalid input counts as absent here, because the
 * command itself reports it with its position.
 */
final class BufferSettings {
    private static final SettingType<Long> SIZE = SettingType.size("0B", "1TiB");

    private final Map<String, String> values = new HashMap<>();

    private final boolean hasS3Option;

    BufferSettings(List<String> arguments) {
        hasS3Option = arguments.stream().anyMatch(argument -> argument.startsWith("--s3"));
        for (String file : valuesOf("-c", arguments)) {
            values.putAll(read(Path.of(file)));
        }
        for (String word : String.join(",", valuesOf("-o", arguments)).split(",", -1)) {
            int equals = word.indexOf('=');
            if (equals > 0) {
                values.put(word.substring(0, equals), word.substring(equals + 1));
            }
        }
    }

    /** Returns the size in MiB, rounded up. */
    long mebibytes(String key, long absent) {
        String text = values.get(key);
        return text == null
                ? absent
                : SIZE.parse(text).map(bytes -> (bytes + (1 << 20) - 1) >> 20).orElse(absent);
    }

    /** Returns the number of items in the key {@code disks}. */
    long furtherDisks() {
        return values.getOrDefault("disks", "")
                .chars()
                .filter(letter -> letter == '=')
                .count();
    }

    /** Whether the process has an S3 endpoint. */
    boolean servesS3() {
        return hasS3Option || !values.getOrDefault("s3", "").isEmpty();
    }

    private static Map<String, String> read(Path file) {
        try {
            // Reading a pipe would take its contents away from the command.
            return Files.isRegularFile(file) ? Schema.textsOf(file) : Map.of();
        } catch (ConfigException reportedByTheCommand) {
            return Map.of();
        }
    }

    private static List<String> valuesOf(String option, List<String> arguments) {
        List<String> found = new ArrayList<>();
        for (int at = 0; at < arguments.size(); at++) {
            String argument = arguments.get(at);
            if (argument.equals(option) && at + 1 < arguments.size()) {
                found.add(arguments.get(at + 1));
            } else if (argument.startsWith(option)) {
                found.add(argument.substring(option.length() + (argument.startsWith("=", option.length()) ? 1 : 0)));
            }
        }
        return found;
    }
}
