package io.dbfs.common.config;

import java.util.Optional;

/**
 * A configuration key of a role.
 *
 * @param key as written in the file
 * @param defaultText the default, as written in the file; empty for a required key
 * @param documentation a sentence for the administrator
 */
public record Setting<T>(String key, SettingType<T> type, Optional<String> defaultText, String documentation) {
    public Setting {
        if (!key.matches("[a-z][a-z0-9_]*")) {
            throw new IllegalArgumentException("key: " + key + " (expected: lower case words joined by _)");
        }
        if (defaultText.isPresent() && type.parse(defaultText.get()).isEmpty()) {
            throw new IllegalArgumentException(
                    "default of " + key + ": " + defaultText.get() + " (expected: " + type.expected() + ")");
        }
    }

    /** A required key. */
    public static <T> Setting<T> required(String key, SettingType<T> type, String documentation) {
        return new Setting<>(key, type, Optional.empty(), documentation);
    }

    /** An optional key. */
    public static <T> Setting<T> of(String key, SettingType<T> type, String defaultText, String documentation) {
        return new Setting<>(key, type, Optional.of(defaultText), documentation);
    }
}
