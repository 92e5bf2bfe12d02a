package io.dbfs.common.log;

import io.dbfs.common.config.Setting;
import io.dbfs.common.config.SettingType;

/** How log lines are written. */
public enum LogFormat {
    /** Human-readable text. */
    TEXT,
    /** One JSON object per line. */
    JSON;

    private static final String JSON_TEXT = "json";

    /** The setting, which all roles share. */
    public static final Setting<String> SETTING = Setting.of(
            "log_format",
            SettingType.oneOf("text", JSON_TEXT),
            "text",
            "The format of log lines. With `json`, each line is one JSON object.");

    /** The format with this value of the {@link #SETTING}. */
    public static LogFormat of(String value) {
        return value.equals(JSON_TEXT) ? JSON : TEXT;
    }
}
