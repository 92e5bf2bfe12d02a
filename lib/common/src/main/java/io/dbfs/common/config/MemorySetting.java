package io.dbfs.common.config;

import java.util.Optional;

/** The key {@code memory} of all roles. The launcher applies it before the JVM of the process starts. */
public final class MemorySetting {
    public static final String KEY = "memory";

    public static final Setting<Optional<Long>> SETTING = Setting.of(
            KEY,
            SettingType.optional(SettingType.size("384MiB", "1TiB")),
            "",
            "The memory within which the Java heap and the caches of the process are sized. If empty, they follow the"
                    + " memory of the host or container.");

    private MemorySetting() {}
}
