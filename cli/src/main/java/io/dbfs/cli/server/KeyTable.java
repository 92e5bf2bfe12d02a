package io.dbfs.cli.server;

import io.dbfs.common.config.Schema;
import io.dbfs.common.config.Setting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The tables of configuration keys in docs/configuration.md. */
final class KeyTable {
    private KeyTable() {}

    /** One table for each role, in Markdown. */
    static String markdown(List<Schema> schemas) {
        StringBuilder text = new StringBuilder();
        for (Schema schema : schemas) {
            text.append("#### role: ")
                    .append(schema.role())
                    .append("\n\n| key | default | takes | meaning |\n|---|---|---|---|\n");
            schema.settings().forEach(setting -> text.append(row(setting)));
            text.append('\n');
        }
        return text.toString();
    }

    /**
     * A key as JSON. Fields may be added, but not changed or removed.
     *
     * @param defaultValue null if the key is required
     */
    record ConfigurationKey(
            String role, String key, @Nullable String defaultValue, String takes, String meaning) {}

    static List<ConfigurationKey> keys(List<Schema> schemas) {
        return schemas.stream()
                .flatMap(schema -> schema.settings().stream()
                        .map(setting -> new ConfigurationKey(
                                schema.role(),
                                setting.key(),
                                setting.defaultText().orElse(null),
                                setting.type().expected(),
                                setting.documentation())))
                .toList();
    }

    private static String row(Setting<?> setting) {
        String defaultText = setting.defaultText()
                .map(value -> value.isEmpty() ? "empty" : "`" + value + "`")
                .orElse("required");
        return "| `" + setting.key() + "` | " + defaultText + " | "
                + setting.type().expected() + " | " + setting.documentation() + " |\n";
    }
}
