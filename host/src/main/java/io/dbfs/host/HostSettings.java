package io.dbfs.host;

import io.dbfs.common.config.Ports;
import io.dbfs.common.config.Schema;
import io.dbfs.common.config.Setting;
import io.dbfs.common.config.SettingType;
import io.dbfs.common.config.Settings;
import io.dbfs.common.security.SecurityDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The settings in {@code client.yaml}, with which the commands of a host or user find a system. */
public final class HostSettings {
    /** The file that applies to all users of the host. */
    public static final Path FILE = Path.of("/etc/dbfs/client.yaml");

    private static final Setting<Optional<List<String>>> SUPERNODES = Setting.of(
            "supernodes",
            SettingType.optional(SettingType.listOf(SettingType.hostPort(Ports.SUPERNODE))),
            "",
            "The API addresses of the supernode processes.");
    private static final Setting<Optional<List<String>>> GATEWAYS = Setting.of(
            "gateways",
            SettingType.optional(SettingType.listOf(SettingType.hostPort(Ports.NODE))),
            "",
            "The gateways to connect to, in order of preference. If empty, the list is obtained from the"
                    + " supernode.");
    /** The keys of the file, which has no key {@code role}. */
    public static final Schema SCHEMA = new Schema("client", List.of(SUPERNODES, GATEWAYS, SecurityDirectory.SETTING));

    private final Optional<Settings> settings;

    private HostSettings(Optional<Settings> settings) {
        this.settings = settings;
    }

    /** The user's own file or, without one, the host's; empty settings if there is neither. */
    public static HostSettings current() {
        return of(List.of(Path.of(System.getProperty("user.home"), ".config/dbfs/client.yaml"), FILE));
    }

    /**
     * The first file that exists.
     *
     * @throws io.dbfs.common.config.ConfigException naming the problem
     */
    public static HostSettings of(List<Path> files) {
        return new HostSettings(files.stream().filter(Files::exists).findFirst().map(SCHEMA::readWithoutRole));
    }

    /** "host:port" of each supernode process; none if it is not set. */
    public List<String> supernodes() {
        return settings.flatMap(known -> known.get(SUPERNODES)).orElse(List.of());
    }

    /** "host:port" of gateways, in order of preference; none if it is not set. */
    public List<String> gateways() {
        return settings.flatMap(known -> known.get(GATEWAYS)).orElse(List.of());
    }

    /** The host's certificates. */
    public Optional<Path> security() {
        return settings.flatMap(known -> known.get(SecurityDirectory.SETTING));
    }
}
