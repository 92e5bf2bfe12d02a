package io.dbfs.server;

import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.node.BackgroundSettings;
import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.cluster.node.DiskSettings;
import io.dbfs.cluster.node.NodeConfig;
import io.dbfs.cluster.node.NodeDescription;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.config.MemorySetting;
import io.dbfs.common.config.Ports;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.config.Schema;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.common.config.Setting;
import io.dbfs.common.config.SettingType;
import io.dbfs.common.config.Settings;
import io.dbfs.common.log.LogFormat;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.raft.jraft.ReadMode;
import io.dbfs.s3.S3Config;
import io.dbfs.support.http.MetricsEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The settings of a storage node. */
public final class NodeSettings {
    static final Setting<String> CLUSTER =
            Setting.required("cluster", SettingType.name(), "The name of the cluster that this node belongs to.");
    static final Setting<String> NAME = Setting.required(
            "name",
            SettingType.name(),
            "The name of this node. It identifies the node and must be unique in the cluster.");
    static final Setting<Optional<String>> HOST = Setting.of(
            "host",
            SettingType.optional(SettingType.name()),
            "",
            "The name of the host that runs this node. The replicas of a chunk, and Raft voters, are"
                    + " placed on different hosts. Defaults to the host in `address`.");
    static final Setting<Optional<String>> ZONE = Setting.of(
            "zone",
            SettingType.optional(SettingType.name()),
            "",
            "The failure domain of the host, such as a rack, room or site. The replicas of a chunk, and"
                    + " Raft voters, are spread across zones first and then across hosts. Set it on all nodes or"
                    + " on none.");
    static final Setting<ServerAddress> ADDRESS = Setting.required(
            "address",
            SettingType.server(Ports.NODE),
            "The address that other processes use to reach this node. It must not change.");
    static final Setting<Optional<String>> LISTEN = Setting.of(
            "listen",
            SettingType.optional(SettingType.listenAddress(Ports.NODE)),
            "",
            "The address that the API binds to, such as `0.0.0.0:7500`. Raft binds to the next port."
                    + " Defaults to `address`.");
    static final Setting<List<String>> SUPERNODES = Setting.required(
            "supernodes",
            SettingType.listOf(SettingType.hostPort(Ports.SUPERNODE)),
            "The API addresses of the supernode processes.");
    static final Setting<Optional<List<ServerAddress>>> MEMBERS = Setting.of(
            "members",
            SettingType.optional(SettingType.listOf(SettingType.server(Ports.NODE))),
            "",
            "The initial members of a new cluster, at most 5. The list must be the same on all of them."
                    + " If empty, this node joins an existing cluster.");
    static final Setting<Path> DATA = Setting.of(
            "data",
            SettingType.absolutePath(),
            "/var/lib/dbfs/node",
            "The directory for the chunks, metadata and Raft log of this node.");
    static final Setting<List<DiskConfig>> DISKS = Setting.of(
            "disks",
            DiskList.TYPE,
            "",
            "Further disks of this process. Each is a node that stores only chunks. Changes apply without a restart. With this key, each directory, including `data`, is used only if it has the file `LOCK`, which the setup commands create.");
    static final Setting<Boolean> CHUNKS = Setting.of(
            "chunks",
            SettingType.flag(),
            "true",
            "Whether new chunks are stored in `data`. If `false`, that directory is only for the metadata and the Raft log.");
    static final Setting<String> DISK_CLASS = Setting.of(
            "disk_class",
            SettingType.oneOf("auto", "ssd", "hdd"),
            "auto",
            "The class of the disk that holds `data`. With `auto`, it is detected from the device.");
    static final Setting<Integer> REPLICAS = Setting.of(
            "replicas",
            SettingType.integer(1, 5),
            Integer.toString(LeaderSettings.DEFAULTS.replicas()),
            "The number of replicas of each chunk when the cluster is created. `dbfs cluster set` changes it later.");
    static final Setting<Integer> MIN_REPLICAS = Setting.of(
            "min_replicas",
            SettingType.integer(1, 5),
            Integer.toString(LeaderSettings.DEFAULTS.minReplicas()),
            "The number of replicas that must be stored before a write is acknowledged, and durable"
                    + " before fsync succeeds.");
    static final Setting<Long> CHUNK_SIZE = Setting.of(
            "chunk_size",
            SettingType.size("64KiB", "64MiB"),
            Quantities.text(LeaderSettings.DEFAULTS.chunkSizeBytes()),
            "The maximum size of a chunk. It must be a multiple of 64KiB.");
    static final Setting<Optional<Long>> RESERVE = Setting.of(
            "reserve",
            SettingType.optional(SettingType.size("0B", "1PiB")),
            "",
            "Disk space that is never used for chunks. Defaults to 2 % of the disk, at most 1GiB. At least 64MiB is always reserved.");
    static final Setting<Duration> SUSPECT_AFTER = Setting.of(
            "suspect_after",
            SettingType.duration("1s", "1h"),
            Quantities.text(LeaderSettings.DEFAULTS.suspectAfter()),
            "A node that is unreachable for this long receives no new chunks.");
    static final Setting<Duration> DEAD_AFTER = Setting.of(
            "dead_after",
            SettingType.duration("1s", "7d"),
            Quantities.text(LeaderSettings.DEFAULTS.deadAfter()),
            "A node that is unreachable for this long is declared dead, and its chunks are"
                    + " re-replicated. If more than a third of the nodes, on several hosts, are unreachable at"
                    + " once, `restart_timeout` applies instead.");
    static final Setting<Duration> RESTART_TIMEOUT = Setting.of(
            "restart_timeout",
            SettingType.duration("1s", "7d"),
            Quantities.text(LeaderSettings.DEFAULTS.restartTimeout()),
            "A node that was shut down cleanly is declared dead after this time, or after `dead_after`"
                    + " if that is longer.");
    static final Setting<Duration> ELECTION_TIMEOUT = Setting.of(
            "election_timeout",
            SettingType.duration("200ms", "1m"),
            Quantities.text(NodeConfig.DEFAULT_ELECTION_TIMEOUT),
            "A node starts a leader election if it has no contact with the leader for this long.");
    static final Setting<Duration> LOCK_LEASE = Setting.of(
            "lock_lease",
            SettingType.duration("3s", "1h"),
            Quantities.text(LeaderSettings.DEFAULTS.lockLease()),
            "A mount that is unreachable for this long loses its file locks. Use the same value on all"
                    + " nodes of a cluster.");
    static final Setting<Optional<Boolean>> DIRECT_IO = Setting.of(
            "direct_io",
            SettingType.optional(SettingType.flag()),
            "",
            "Whether O_DIRECT is used when the node writes large chunks and when mounts on this host"
                    + " read them. By default, it is used on SSDs only.");
    static final Setting<Duration> SCRUB_INTERVAL = Setting.of(
            "scrub_interval",
            SettingType.duration("1m", "3650d"),
            Quantities.text(BackgroundSettings.DEFAULTS.scrubInterval()),
            "Every chunk on this node is read and verified once per interval. Damaged chunks are"
                    + " repaired from other nodes.");
    static final Setting<Long> BACKGROUND_BANDWIDTH = Setting.of(
            "background_bandwidth",
            SettingType.size("1MiB", "1TiB"),
            Quantities.text(BackgroundSettings.DEFAULTS.bytesPerSecond()),
            "The maximum amount of data per second that background tasks, such as scrubbing, read and"
                    + " copy. The rate is reduced while the host is busy. The repair of lost replicas is not throttled.");
    static final Setting<String> READS = Setting.of(
            "reads",
            SettingType.oneOf("lease", "quorum"),
            "lease",
            "How the leader keeps reads consistent. With `lease`, it relies on its leader lease, which"
                    + " assumes that clocks run at the same rate. With `quorum`, a quorum confirms each read.");

    /** All settings. */
    static final Schema SCHEMA = new Schema(
            "node",
            List.of(
                    CLUSTER,
                    NAME,
                    HOST,
                    ZONE,
                    ADDRESS,
                    LISTEN,
                    SUPERNODES,
                    MEMBERS,
                    DATA,
                    DISKS,
                    CHUNKS,
                    DISK_CLASS,
                    REPLICAS,
                    MIN_REPLICAS,
                    CHUNK_SIZE,
                    RESERVE,
                    SUSPECT_AFTER,
                    DEAD_AFTER,
                    RESTART_TIMEOUT,
                    ELECTION_TIMEOUT,
                    READS,
                    LOCK_LEASE,
                    DIRECT_IO,
                    SCRUB_INTERVAL,
                    BACKGROUND_BANDWIDTH,
                    S3Settings.ADDRESS,
                    S3Settings.ROOT,
                    S3Settings.NAMES,
                    S3Settings.TLS,
                    SecurityDirectory.SETTING,
                    MetricsEndpoint.SETTING,
                    LogFormat.SETTING,
                    MemorySetting.SETTING));

    private static final int FOUNDERS_MAX = 5;
    private static final long BLOCK_BYTES = 64 << 10;
    private static final long DEFAULT_RESERVE = -1;

    private NodeSettings() {}

    /**
     * Reads a file.
     *
     * @throws io.dbfs.common.config.ConfigException naming the problem
     */
    public static NodeConfig read(Path file) {
        Settings settings = SCHEMA.read(file);
        requireConsistent(settings);
        ServerAddress address = settings.get(ADDRESS);
        NodeDescription self = new NodeDescription(
                settings.get(CLUSTER),
                settings.get(NAME),
                new FailureDomain(
                        settings.get(ZONE).orElse(""), settings.get(HOST).orElse("")),
                settings.get(LISTEN).orElse(address.api()),
                address,
                settings.get(SUPERNODES),
                settings.get(MEMBERS).orElse(List.of()));
        return new NodeConfig(
                self,
                settings.get(DATA),
                leading(settings),
                new BackgroundSettings(settings.get(BACKGROUND_BANDWIDTH), settings.get(SCRUB_INTERVAL)),
                settings.get(RESERVE).orElse(DEFAULT_RESERVE),
                settings.get(ELECTION_TIMEOUT),
                settings.get(READS).equals("lease") ? ReadMode.LEASE : ReadMode.READ_INDEX,
                new DiskSettings(
                        settings.get(CHUNKS), DiskClasses.parse(settings.get(DISK_CLASS)), settings.get(DIRECT_IO)));
    }

    /** Returns the further disks in a file. */
    public static List<DiskConfig> disks(Path file) {
        Settings settings = SCHEMA.read(file);
        requireDistinctDisks(settings);
        return settings.get(DISKS);
    }

    private static void requireDistinctDisks(Settings settings) {
        Set<String> names = new HashSet<>(Set.of(settings.get(NAME)));
        List<Path> paths = new ArrayList<>(List.of(settings.get(DATA)));
        for (DiskConfig disk : settings.get(DISKS)) {
            if (!names.add(disk.name())) {
                throw settings.refuse(DISKS, "names that differ from each other and from `name`");
            }
            if (paths.stream()
                    .anyMatch(
                            used -> used.startsWith(disk.path()) || disk.path().startsWith(used))) {
                throw settings.refuse(DISKS, "directories that overlap neither each other nor `data`");
            }
            paths.add(disk.path());
        }
    }

    private static LeaderSettings leading(Settings settings) {
        return LeaderSettings.of(
                        settings.get(REPLICAS), settings.get(MIN_REPLICAS), Math.toIntExact(settings.get(CHUNK_SIZE)))
                .withFailureTimeouts(settings.get(SUSPECT_AFTER), settings.get(DEAD_AFTER))
                .withRestartTimeout(settings.get(RESTART_TIMEOUT))
                .withLockLease(settings.get(LOCK_LEASE));
    }

    /** Returns the S3 endpoint that a file asks for. */
    static Optional<S3Config> s3(Path file) {
        Settings settings = SCHEMA.read(file);
        return S3Settings.read(settings, settings.get(ADDRESS).api());
    }

    /** Returns the number of replicas that a file asks for. */
    public static int replicas(Path file) {
        return SCHEMA.read(file).get(REPLICAS);
    }

    private static void requireConsistent(Settings settings) {
        if (settings.get(MIN_REPLICAS) > settings.get(REPLICAS)) {
            throw settings.refuse(MIN_REPLICAS, "at most replicas, " + settings.get(REPLICAS));
        }
        if (settings.get(CHUNK_SIZE) % BLOCK_BYTES != 0) {
            throw settings.refuse(CHUNK_SIZE, "a multiple of 64KiB");
        }
        if (settings.get(SUSPECT_AFTER).compareTo(settings.get(DEAD_AFTER)) > 0) {
            throw settings.refuse(
                    DEAD_AFTER,
                    "at least suspect_after, " + settings.get(SUSPECT_AFTER).toMillis() + "ms");
        }
        requireOneOfMembers(settings);
        requireDistinctDisks(settings);
        var _ = S3Settings.read(settings, settings.get(ADDRESS).api());
    }

    /** A node that is missing from its own list of members would wait forever for the cluster to form. */
    private static void requireOneOfMembers(Settings settings) {
        ServerAddress address = settings.get(ADDRESS);
        List<ServerAddress> members = settings.get(MEMBERS).orElse(List.of());
        if (members.size() > FOUNDERS_MAX) {
            throw settings.refuse(MEMBERS, "at most " + FOUNDERS_MAX);
        }
        if (new HashSet<>(members).size() != members.size()) {
            throw settings.refuse(MEMBERS, "no duplicates");
        }
        if (!members.isEmpty() && !members.contains(address)) {
            throw settings.refuse(
                    MEMBERS,
                    "a list that includes this node's address " + address
                            + ", or no members to join an existing cluster");
        }
        if (settings.get(SUPERNODES).contains(address.api())) {
            throw settings.refuse(SUPERNODES, "addresses of supernodes, not this node's own");
        }
    }
}
