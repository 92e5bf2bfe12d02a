package io.dbfs.cli.server;

import io.dbfs.common.config.Schema;
import io.dbfs.common.config.Setting;
import io.dbfs.common.config.Settings;
import io.dbfs.host.HostSettings;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values that a configuration file results in. The JSON format: fields may be added, but not changed or removed. */
record EffectiveSettings(String role, List<Value> values) {
    private static final Pattern PLAIN = Pattern.compile("([\\w/][\\w/.,:=-]*(?<!:))?");
    private static final Pattern DERIVED_DEFAULT = Pattern.compile("(Defaults to|If empty,) .*?\\.(?= |$)");

    /**
     * The value of one key.
     *
     * @param value empty if the key has none
     * @param given whether the file contains the key
     * @param remark what applies to a key without a value
     */
    record Value(String key, String value, boolean given, String remark) {}

    static EffectiveSettings of(Schema schema, Settings settings) {
        return new EffectiveSettings(
                schema.role(),
                schema.settings().stream()
                        .map(setting -> value(setting, settings))
                        .toList());
    }

    private static Value value(Setting<?> setting, Settings settings) {
        String text = settings.text(setting);
        Matcher derived = DERIVED_DEFAULT.matcher(setting.documentation());
        return new Value(
                setting.key(),
                text,
                settings.isGiven(setting),
                text.isEmpty() && derived.find() ? derived.group() : "");
    }

    /** Returns a configuration file with one line for each key, and a comment on the defaults. */
    String yaml() {
        StringBuilder text = new StringBuilder();
        if (!role.equals(HostSettings.SCHEMA.role())) {
            text.append(Schema.ROLE_KEY + ": ").append(role).append('\n');
        }
        for (Value value : values) {
            String comment = value.value.isEmpty() ? "not set. " + value.remark : value.given ? "" : "default";
            String line = value.key + ": " + quoted(value.value);
            text.append((comment.isEmpty() ? line : String.format(Locale.ROOT, "%-40s # %s", line, comment))
                            .stripTrailing())
                    .append('\n');
        }
        return text.toString();
    }

    /** Quotes a value that YAML would otherwise read differently. Lists are already in YAML syntax. */
    private static String quoted(String value) {
        boolean isList = value.startsWith("[") && value.endsWith("]");
        if (isList || PLAIN.matcher(value).matches()) {
            return value;
        }
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
