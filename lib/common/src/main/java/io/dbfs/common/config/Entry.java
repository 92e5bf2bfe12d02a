package io.dbfs.common.config;

import java.util.Locale;

/**
 * A key and its value as configured.
 *
 * @param place {@code FILE:LINE}, for messages
 * @param list whether it was a YAML list; its items are joined by commas
 */
record Entry(String place, String key, String text, boolean list) {
    <T> T parse(SettingType<T> type) {
        if (list && !type.isList()) {
            throw refuse(type.expected());
        }
        return type.parse(text).orElseThrow(() -> refuse(type.expected()));
    }

    Entry inLowerCase() {
        return new Entry(place, key, text.toLowerCase(Locale.ROOT), list);
    }

    ConfigException refuse(String expected) {
        return new ConfigException(place + ": " + key + ": " + text + " (expected: " + expected + ")");
    }
}
