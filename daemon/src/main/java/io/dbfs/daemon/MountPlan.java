package io.dbfs.daemon;

import io.dbfs.client.MountConfig;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Name;
import io.dbfs.common.config.Setting;
import io.dbfs.common.config.Settings;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.common.log.LogFormat;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.text.Quoting;
import io.dbfs.fuse.MountException;
import io.dbfs.fuse.MountOptions;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.support.http.MetricsEndpoint;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration of a mount.
 *
 * @param mountPoint as in the kernel's mount table
 * @param security the {@link SecurityDirectory}; empty: no encryption
 * @param metrics the metrics endpoint; empty if it is disabled
 * @param logs format of the log
 * @param snapshotDirectory the name of the unlisted directory of snapshots; empty for none
 * @param snapshot the name or time of the snapshot that is mounted; empty for the live filesystem
 */
public record MountPlan(
        Path mountPoint,
        MountConfig config,
        MountOptions options,
        Optional<Path> security,
        Optional<String> metrics,
        LogFormat logs,
        Optional<Name> snapshotDirectory,
        Optional<String> snapshot) {
    private static final String ORIGIN = "-o";

    /** The mount option that stands for an operation timeout of {@link #NEVER}. */
    private static final String HARD = "hard";

    private static final String NEVER = "never";

    /**
     * This option is not allowed in the configuration file, because a reload rereads the file but cannot change what is
     * mounted.
     */
    private static final String SNAPSHOT = "snapshot";

    private static final List<String> KEYS = Stream.concat(
                    MountSettings.SCHEMA.settings().stream().map(Setting::key), Stream.of(SNAPSHOT))
            .toList();

    /**
     * Combines a configuration file with arguments, which take precedence.
     *
     * @param options the texts after each {@code -o}
     * @throws io.dbfs.common.config.ConfigException for an invalid key or value
     * @throws CommandFailure for an unknown mount option
     */
    public static MountPlan of(
            Optional<Path> file, Optional<List<String>> supernodes, Optional<Path> directory, List<String> options) {
        SplitOptions words = SplitOptions.of(options);
        Map<String, String> given = new HashMap<>(words.settings());
        Optional<String> snapshot = Optional.ofNullable(given.remove(SNAPSHOT));
        if (snapshot.isPresent() && !SnapshotNames.isReference(snapshot.get())) {
            throw CommandFailure.usage(ORIGIN + ": snapshot=" + Quoting.name(snapshot.get())
                    + " (expected: a name from dbfs snapshot list, or a time such as @14:02)");
        }
        supernodes.ifPresent(list -> given.put(MountSettings.SUPERNODES.key(), String.join(",", list)));
        directory.ifPresent(path -> given.put(
                MountSettings.MOUNT_POINT.key(), MountPoints.locate(path).toString()));
        Settings settings = read(file, given);
        String inFile = settings.get(MountSettings.OPTIONS);
        if (split(inFile).contains(HARD)) {
            given.putIfAbsent(MountSettings.OPERATION_TIMEOUT.key(), NEVER);
            settings = read(file, given);
        }
        Path mountPoint = MountPoints.locate(settings.get(MountSettings.MOUNT_POINT));
        MountOptions parsed = parse(inFile + "," + words.adapterOptions());
        MountConfig config = MountSettings.config(settings, mountPoint, parsed);
        MountOptions live = parsed.withSource(String.join(",", config.supernodes()));
        return new MountPlan(
                mountPoint,
                config,
                snapshot.map(live::forSnapshot).orElse(live),
                settings.get(SecurityDirectory.SETTING),
                settings.get(MetricsEndpoint.SETTING),
                LogFormat.of(settings.get(LogFormat.SETTING)),
                Optional.of(settings.get(MountSettings.SNAPSHOT_DIRECTORY))
                        .filter(name -> !name.equals("off"))
                        .map(Name::of),
                snapshot);
    }

    /**
     * Checks a file without accessing the directory it names.
     *
     * @throws io.dbfs.common.config.ConfigException for an invalid key or value
     */
    public static void check(Path file) {
        Settings settings = MountSettings.SCHEMA.read(file);
        try {
            MountOptions.parse(settings.get(MountSettings.OPTIONS));
        } catch (MountException e) {
            throw settings.refuse(MountSettings.OPTIONS, "mount options: " + e.getMessage());
        }
    }

    /**
     * Returns the mount point that a file names.
     *
     * @throws io.dbfs.common.config.ConfigException for an invalid key or value
     */
    public static Path mountPointOf(Path file) {
        return MountPoints.locate(MountSettings.SCHEMA.read(file).get(MountSettings.MOUNT_POINT));
    }

    private static Settings read(Optional<Path> file, Map<String, String> given) {
        return file.isPresent()
                ? MountSettings.SCHEMA.read(file.get(), ORIGIN, given)
                : MountSettings.SCHEMA.of(ORIGIN, given);
    }

    private static List<String> split(String options) {
        return Stream.of(options.split(",", -1)).map(String::strip).toList();
    }

    private static MountOptions parse(String text) {
        try {
            return MountOptions.parse(text, KEYS);
        } catch (MountException e) {
            throw CommandFailure.usage(ORIGIN + ": " + e.getMessage());
        }
    }

    /** Options divided into DBFS settings and those for the adapter and mount(8). */
    private record SplitOptions(Map<String, String> settings, String adapterOptions) {
        static SplitOptions of(List<String> texts) {
            Map<String, String> settings = new HashMap<>();
            StringBuilder adapterOptions = new StringBuilder();
            for (String word : String.join(",", texts).split(",", -1)) {
                int equals = word.indexOf('=');
                String key = equals < 0 ? "" : word.substring(0, equals);
                if (KEYS.contains(key)) {
                    settings.put(key, word.substring(equals + 1));
                } else if (word.strip().equals(HARD)) {
                    settings.put(MountSettings.OPERATION_TIMEOUT.key(), NEVER);
                } else if (!word.isEmpty()) {
                    adapterOptions.append(word).append(',');
                }
            }
            return new SplitOptions(settings, adapterOptions.toString());
        }
    }
}
