package io.dbfs.test.compatibility;

import io.dbfs.common.config.Schema;
import io.dbfs.common.config.Setting;
import io.dbfs.common.config.SettingType;
import io.dbfs.daemon.MountSettings;
import io.dbfs.fuse.MountException;
import io.dbfs.fuse.MountOptions;
import io.dbfs.host.HostSettings;
import io.dbfs.server.Servers;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Describes configuration keys and mount options. The type of a key is expressed by the values that it accepts: one sample of each kind,
 * the limits of its range, and the words of an enumeration.
 */
final class ConfigurationFacts {
    private static final String ACCEPTS = "accepts ";
    private static final String WORD = "word";

    private static final List<String> SAMPLES = List.of(
            "true",
            "false",
            "2",
            "8MiB",
            "30s",
            "/a/path",
            WORD,
            "a:7400",
            "a:7400/7402",
            "[::1]:7400",
            "a:7400,b:7400");

    /** The parser cannot list its options, so new ones must be added here. The keys of the role mount are valid options as well. */
    private static final List<String> MOUNT_OPTIONS = List.of("""
            ro rw dev nodev suid nosuid exec noexec sync async dirsync atime noatime relatime strictatime diratime nodiratime
            allow_other noallow_other default_permissions nodefault_permissions fuse=kernel fuse=jnr
            attr_timeout=0 attr_timeout=1.5 attr_timeout=1000000000 entry_timeout=0 entry_timeout=1.5 entry_timeout=1000000000
            max_background=1 max_background=65535 comment=text x-systemd.automount x-systemd.after=dbfs-servers.target
            defaults auto noauto nofail _netdev user nouser users owner group
            """.strip().split("\\s+", -1));

    private ConfigurationFacts() {}

    /** @param released provides the values that earlier releases accepted, which are tried again */
    static Facts keys(Facts released) throws ReflectiveOperationException {
        Facts facts = new Facts();
        for (Schema schema : schemas()) {
            facts.add(schema.role(), "role");
            for (Setting<?> setting : schema.settings()) {
                String subject = schema.role() + " " + setting.key();
                for (String value : candidates(setting, released.about(subject))) {
                    if (setting.type().parse(value).isPresent()) {
                        facts.add(subject, ACCEPTS + (value.isEmpty() ? "\"\"" : value));
                    }
                }
                facts.add(subject, "key");
                if (setting.defaultText().isEmpty()) {
                    facts.require(schema.role(), setting.key());
                }
            }
        }
        return facts;
    }

    static Facts mountOptions() {
        Facts facts = new Facts();
        for (String option : MOUNT_OPTIONS) {
            try {
                var _ = MountOptions.parse(option);
                facts.add(option, "accepted");
            } catch (MountException e) {
                facts.add(option, "rejected with " + e.getMessage());
            }
        }
        return facts;
    }

    private static List<Schema> schemas() throws ReflectiveOperationException {
        Field client = HostSettings.class.getDeclaredField("SCHEMA");
        client.setAccessible(true);
        List<Schema> schemas = new ArrayList<>(Servers.schemas());
        schemas.add(MountSettings.SCHEMA);
        schemas.add((Schema) client.get(null));
        return schemas;
    }

    private static Set<String> candidates(Setting<?> setting, List<String> released) {
        SettingType<?> type = setting.type();
        Set<String> values = new TreeSet<>(List.of(""));
        if (type.parse(WORD).isPresent()) {
            values.addAll(List.of(WORD, "any text"));
        } else {
            values.addAll(SAMPLES);
            // The description of a type names its limits or its words. The other words in it do not parse.
            values.addAll(List.of(type.expected().split("[ ,]+", -1)));
        }
        released.stream()
                .filter(fact -> fact.startsWith(ACCEPTS) && !fact.endsWith("\"\""))
                .forEach(fact -> values.add(fact.substring(ACCEPTS.length())));
        return values;
    }
}
