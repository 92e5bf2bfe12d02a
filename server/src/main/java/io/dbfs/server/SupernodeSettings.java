package io.dbfs.server;

import io.dbfs.common.Caller;
import io.dbfs.common.config.MemorySetting;
import io.dbfs.common.config.Ports;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.config.Schema;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.common.config.Setting;
import io.dbfs.common.config.SettingType;
import io.dbfs.common.config.Settings;
import io.dbfs.common.log.LogFormat;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.server.encryption.LocalKey;
import io.dbfs.supernode.SupernodeConfig;
import io.dbfs.supernode.SupernodeMember;
import io.dbfs.supernode.backup.BackupPolicy;
import io.dbfs.support.http.MetricsEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** The settings of a supernode process. */
public final class SupernodeSettings {
    static final Setting<ServerAddress> ADDRESS = Setting.required(
            "address",
            SettingType.server(Ports.SUPERNODE),
            "The address that other processes use to reach this process. It must match its entry in"
                    + " `members` exactly.");
    static final Setting<Optional<String>> LISTEN = Setting.of(
            "listen",
            SettingType.optional(SettingType.listenAddress(Ports.SUPERNODE)),
            "",
            "The address that the API binds to, such as `0.0.0.0:7400`. Raft binds to the next port."
                    + " Defaults to `address`.");
    static final Setting<Optional<List<ServerAddress>>> MEMBERS = Setting.of(
            "members",
            SettingType.optional(SettingType.listOf(SettingType.server(Ports.SUPERNODE))),
            "",
            "The 1, 3 or 5 initial members of a new supernode. The list must be the same on all of them."
                    + " If empty, this process is the only member.");
    static final Setting<Boolean> JOIN = Setting.of(
            "join",
            SettingType.flag(),
            "false",
            "If `true`, this process waits until `dbfs supernode add` adds it to an existing supernode."
                    + " Leave `members` empty in that case.");
    static final Setting<Path> DATA = Setting.of(
            "data",
            SettingType.absolutePath(),
            "/var/lib/dbfs/supernode",
            "The directory for the metadata and Raft log of this process.");
    static final Setting<Duration> ELECTION_TIMEOUT = Setting.of(
            "election_timeout",
            SettingType.duration("200ms", "1m"),
            Quantities.text(SupernodeConfig.DEFAULT_ELECTION_TIMEOUT),
            "A process starts a leader election if it has no contact with the leader for this long.");
    static final Setting<Duration> SESSION_LEASE = Setting.of(
            "session_lease",
            SettingType.duration("5s", "1h"),
            Quantities.text(SupernodeConfig.DEFAULT_SESSION_LEASE),
            "The session timeout. A mount that is unreachable for this long loses the unlinked files"
                    + " that it held open.");
    static final Setting<Optional<Duration>> CLUSTER_DEAD_AFTER = Setting.of(
            "cluster_dead_after",
            SettingType.optional(SettingType.duration("15s", "30d")),
            "",
            "A cluster that is unreachable for this long fails over to its mirror automatically. If"
                    + " empty, failover requires `dbfs cluster fail`.");
    static final Setting<Long> RESERVE = Setting.of(
            "reserve",
            SettingType.size("0B", "1PiB"),
            Quantities.text(SupernodeConfig.DEFAULT_RESERVE_BYTES),
            "If free disk space falls below this value, creating files and extended attributes fails"
                    + " with ENOSPC. Deleting always works. At least 64MiB is always reserved.");
    static final Setting<String> READS = Setting.of(
            "reads",
            SettingType.oneOf("lease", "quorum"),
            "lease",
            "How the leader keeps reads consistent. With `lease`, it relies on its leader lease, which"
                    + " assumes that clocks run at the same rate. With `quorum`, a quorum confirms each read.");
    static final Setting<Boolean> BACKUP = Setting.of(
            "backup", SettingType.flag(), "true", "Whether this process creates scheduled metadata backups.");
    static final Setting<Duration> BACKUP_INTERVAL = Setting.of(
            "backup_interval",
            SettingType.duration("1s", "30d"),
            Quantities.text(BackupPolicy.DEFAULT_INTERVAL),
            "The time between two scheduled backups.");
    static final Setting<Integer> BACKUP_KEEP = Setting.of(
            "backup_keep",
            SettingType.integer(1, BackupPolicy.KEEP_MAX),
            Integer.toString(BackupPolicy.DEFAULT_KEEP),
            "The number of scheduled backups to keep. Fewer are kept if they exceed `backup_space`.");
    static final Setting<Optional<Long>> BACKUP_SPACE = Setting.of(
            "backup_space",
            SettingType.optional(SettingType.size("1MiB", "1PiB")),
            "",
            "The maximum total size of the scheduled backups, including the one being written. Defaults to 20 % of"
                    + " their disk.");
    static final Setting<Optional<Path>> BACKUP_DIRECTORY = Setting.of(
            "backup_directory",
            SettingType.optional(SettingType.absolutePath()),
            "",
            "A directory outside `data` for the scheduled backups of this process alone. If empty, they are stored in"
                    + " the subdirectory `backups` of `data`.");
    static final Setting<String> CONSOLE = Setting.of(
            "console",
            SettingType.addressOrSwitch(Ports.CONSOLE),
            RunningConsole.AUTO,
            "The address of the web console, such as `0.0.0.0:7443`, which requires `security`. With `auto`, the console uses port 7443 on the"
                    + " API's address if `security` is set and the port is free. If `off` or empty, the console is disabled.");

    static final Setting<Optional<Path>> KEY_FILE = Setting.of(
            "key_file",
            SettingType.optional(SettingType.absolutePath()),
            "",
            "In an encrypted system, the file with the key that unlocks `data`. If empty, it is `supernode/storage.key` in `security`.");
    static final Setting<Optional<String>> KEY_COMMAND = Setting.of(
            "key_command",
            SettingType.optional(SettingType.text()),
            "",
            "A shell command that prints the key, instead of `key_file`.");

    /** All settings. */
    static final Schema SCHEMA = new Schema(
            "supernode",
            List.of(
                    ADDRESS,
                    LISTEN,
                    MEMBERS,
                    JOIN,
                    DATA,
                    ELECTION_TIMEOUT,
                    SESSION_LEASE,
                    CLUSTER_DEAD_AFTER,
                    RESERVE,
                    READS,
                    BACKUP,
                    BACKUP_INTERVAL,
                    BACKUP_KEEP,
                    BACKUP_SPACE,
                    BACKUP_DIRECTORY,
                    CONSOLE,
                    SecurityDirectory.SETTING,
                    KEY_FILE,
                    KEY_COMMAND,
                    MetricsEndpoint.SETTING,
                    LogFormat.SETTING,
                    MemorySetting.SETTING));

    private SupernodeSettings() {}

    /**
     * Reads a file.
     *
     * @throws io.dbfs.common.config.ConfigException naming the problem
     */
    public static SupernodeConfig read(Path file) {
        Settings settings = SCHEMA.read(file);
        ServerAddress address = settings.get(ADDRESS);
        List<ServerAddress> members = settings.get(MEMBERS).orElse(List.of(address));
        if (members.size() % 2 == 0 || members.size() > 5) {
            throw settings.refuse(MEMBERS, "1, 3 or 5 addresses");
        }
        if (new HashSet<>(members).size() != members.size()) {
            throw settings.refuse(MEMBERS, "no duplicates");
        }
        if (!members.contains(address)) {
            throw settings.refuse(MEMBERS, "a list that includes this process's address " + address);
        }
        if (settings.get(JOIN) && settings.get(MEMBERS).isPresent()) {
            throw settings.refuse(MEMBERS, "no members if `join` is true");
        }
        if (RunningConsole.isAddress(settings.get(CONSOLE))
                && settings.get(SecurityDirectory.SETTING).isEmpty()) {
            throw settings.refuse(CONSOLE, "no console without `security`, because logins use certificates");
        }
        if (settings.get(KEY_COMMAND).isPresent() && settings.get(KEY_FILE).isPresent()) {
            throw settings.refuse(KEY_FILE, "either `key_file` or `key_command`");
        }
        return new SupernodeConfig(
                settings.get(LISTEN).orElse(address.api()),
                member(address),
                members.stream().map(SupernodeSettings::member).toList(),
                settings.get(JOIN),
                settings.get(DATA),
                settings.get(ELECTION_TIMEOUT),
                settings.get(SESSION_LEASE),
                settings.get(CLUSTER_DEAD_AFTER),
                settings.get(RESERVE),
                settings.get(READS).equals("lease"),
                // Not the service's own user, who should not own any files.
                Caller.ROOT,
                backups(settings));
    }

    private static Optional<BackupPolicy> backups(Settings settings) {
        Path data = settings.get(DATA);
        Path standard = data.resolve(BackupPolicy.FOLDER);
        Path directory = settings.get(BACKUP_DIRECTORY).orElse(standard);
        if (!directory.equals(standard) && (directory.startsWith(data) || data.startsWith(directory))) {
            throw settings.refuse(BACKUP_DIRECTORY, "a directory that neither contains " + data + " nor is inside it");
        }
        return settings.get(BACKUP)
                ? Optional.of(new BackupPolicy(
                        directory,
                        settings.get(BACKUP_INTERVAL),
                        settings.get(BACKUP_KEEP),
                        settings.get(BACKUP_SPACE)))
                : Optional.empty();
    }

    private static SupernodeMember member(ServerAddress address) {
        return new SupernodeMember(address.api(), address.raft());
    }

    /** Returns the source of the key that unlocks the data directory. */
    public static LocalKey key(Path file, SecurityDirectory certificates) {
        Settings settings = SCHEMA.read(file);
        return settings.get(KEY_COMMAND)
                .map(command -> new LocalKey(LocalKey.Kind.COMMAND, command))
                .or(() -> settings.get(KEY_FILE).map(path -> new LocalKey(LocalKey.Kind.FILE, path.toString())))
                .orElseGet(() -> new LocalKey(
                        LocalKey.Kind.MANAGED_FILE,
                        certificates.of(Role.SUPERNODE).resolve("storage.key").toString()));
    }
}
