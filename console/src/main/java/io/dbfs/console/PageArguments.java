package io.dbfs.console;

import io.dbfs.common.config.SettingType;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The named arguments of a request. Immutable. */
record PageArguments(Map<String, String> values) {
    private static final int BAD_REQUEST = 400;

    PageArguments {
        values = Map.copyOf(values);
    }

    /** Empty if it was not given. */
    Optional<String> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /**
     * A text.
     *
     * @throws ConsoleRefusal if it is missing
     */
    String text(String name) {
        return find(name).orElseThrow(() -> new ConsoleRefusal(BAD_REQUEST, name + ": missing (expected: a string)"));
    }

    /** Whether it was given as true. */
    boolean isTrue(String name) {
        return find(name).flatMap(SettingType.flag()::parse).orElse(false);
    }

    /**
     * A whole number.
     *
     * @throws ConsoleRefusal if it is missing, or not within these bounds
     */
    long number(String name, long min, long max) {
        String text = text(name);
        try {
            long value = Long.parseLong(text);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw outside(name, text, min, max);
        }
        throw outside(name, text, min, max);
    }

    /**
     * A duration such as {@code 12h}.
     *
     * @throws ConsoleRefusal if it is missing, or not within these bounds
     */
    Duration duration(String name, String min, String max) {
        SettingType<Duration> type = SettingType.duration(min, max);
        String text = text(name);
        return type.parse(text)
                .orElseThrow(() ->
                        new ConsoleRefusal(BAD_REQUEST, name + ": " + text + " (expected: " + type.expected() + ")"));
    }

    private static ConsoleRefusal outside(String name, String text, long min, long max) {
        return new ConsoleRefusal(BAD_REQUEST, name + ": " + text + " (expected: " + min + " to " + max + ")");
    }
}
