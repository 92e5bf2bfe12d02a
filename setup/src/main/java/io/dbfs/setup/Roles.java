package io.dbfs.setup;

import io.dbfs.common.config.ConfigException;
import io.dbfs.common.config.Schema;
import io.dbfs.common.config.Setting;
import io.dbfs.common.config.Settings;
import io.dbfs.daemon.MountPlan;
import io.dbfs.daemon.MountSettings;
import io.dbfs.host.HostSettings;
import io.dbfs.server.Servers;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Roles with configuration files. */
public final class Roles {
    private Roles() {}

    /** The schemas of all roles. */
    public static List<Schema> schemas() {
        return Stream.concat(Servers.schemas().stream(), Stream.of(MountSettings.SCHEMA))
                .toList();
    }

    /**
     * Checks a file of any role.
     *
     * @throws ConfigException naming the problem
     */
    public static Schema check(Path file) {
        if (isClientFile(file)) {
            HostSettings.SCHEMA.readWithoutRole(file);
            return HostSettings.SCHEMA;
        }
        String role = Schema.roleOf(file)
                .orElseThrow(() -> new ConfigException(
                        file + ": " + Schema.ROLE_KEY + ": missing (expected: one of " + names() + ")"));
        Schema schema = schemas().stream()
                .filter(candidate -> candidate.role().equals(role))
                .findFirst()
                .orElseThrow(() -> new ConfigException(
                        file + ": " + Schema.ROLE_KEY + ": " + role + " (expected: one of " + names() + ")"));
        if (schema == MountSettings.SCHEMA) {
            MountPlan.check(file);
        } else {
            Servers.check(role, file);
        }
        return schema;
    }

    /** Returns the values of a file that {@link #check} has accepted. */
    public static Settings read(Schema schema, Path file) {
        return schema == HostSettings.SCHEMA ? schema.readWithoutRole(file) : schema.read(file);
    }

    /** Such a file has no role, and either the usual name or only the keys of one. */
    private static boolean isClientFile(Path file) {
        Set<String> keys = Schema.textsOf(file).keySet();
        return !keys.contains(Schema.ROLE_KEY)
                && (file.endsWith(HostSettings.FILE.getFileName())
                        || HostSettings.SCHEMA.settings().stream()
                                .map(Setting::key)
                                .toList()
                                .containsAll(keys));
    }

    private static String names() {
        return schemas().stream().map(Schema::role).collect(Collectors.joining(", "));
    }
}
