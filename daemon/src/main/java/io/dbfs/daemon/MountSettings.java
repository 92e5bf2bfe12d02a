package io.dbfs.daemon;

import io.dbfs.client.MountConfig;
import io.dbfs.common.Version;
import io.dbfs.common.config.MemorySetting;
import io.dbfs.common.config.Ports;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.config.Schema;
import io.dbfs.common.config.Setting;
import io.dbfs.common.config.SettingType;
import io.dbfs.common.config.Settings;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.common.log.LogFormat;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.fuse.MountOptions;
import io.dbfs.support.host.HostName;
import io.dbfs.support.http.MetricsEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings of a mount, in its file and after {@code -o}. */
public final class MountSettings {
    /** Provides the defaults of the optional keys. */
    private static final MountConfig DEFAULTS = MountConfig.of(List.of("host:1"), "/", "host", "version");

    static final Setting<List<String>> SUPERNODES = Setting.required(
            "supernodes",
            SettingType.listOf(SettingType.hostPort(Ports.SUPERNODE)),
            "The API addresses of the supernode processes.");
    static final Setting<Path> MOUNT_POINT = Setting.required(
            "mount_point", SettingType.absolutePath(), "The mount point, which must be an empty directory.");
    static final Setting<String> OPTIONS = Setting.of(
            "options",
            SettingType.text(),
            "",
            "Mount options in the syntax of `-o`: the standard options of mount(8), `allow_other` and" + " `fuse=`.");
    static final Setting<Optional<String>> HOST = Setting.of(
            "host",
            SettingType.optional(SettingType.name()),
            "",
            "The name of this host. Replicas on nodes with the same host name are read first. Defaults"
                    + " to the host name of the operating system.");
    static final Setting<Duration> ATTRIBUTE_VALIDITY = Setting.of(
            "attribute_validity",
            SettingType.duration("0s", "1h"),
            Quantities.text(DEFAULTS.attributeValidity()),
            "The attribute cache timeout, used while the mount receives no invalidations from the"
                    + " servers. With `0s`, attributes are always fetched.");
    static final Setting<Duration> ENTRY_VALIDITY = Setting.of(
            "entry_validity",
            SettingType.duration("0s", "1h"),
            Quantities.text(DEFAULTS.entryValidity()),
            "The directory entry cache timeout, used while the mount receives no invalidations from the" + " servers.");
    static final Setting<Optional<Duration>> OPERATION_TIMEOUT = Setting.of(
            "operation_timeout",
            SettingType.durationOrNever("1s", "1h"),
            Quantities.text(DEFAULTS.operationTimeout()),
            "An operation fails with ETIMEDOUT or EIO if no server is available for this long. Written data is kept."
                    + " With `never`, or the mount option `hard`, operations wait until the servers return.");
    static final Setting<Duration> COMMIT_DELAY = Setting.of(
            "commit_delay",
            SettingType.duration("10ms", "1m"),
            Quantities.text(DEFAULTS.commitDelay()),
            "The maximum delay before written data is committed. close and fsync commit immediately.");
    static final Setting<Long> WRITE_BUFFER = Setting.of(
            "write_buffer",
            SettingType.size(Quantities.text(MountConfig.BUFFER_BYTES_MIN), "16GiB"),
            Quantities.text(DEFAULTS.writeBufferBytes()),
            "The size of the write-back buffer, which holds data that no node has stored yet. write()"
                    + " blocks when it is full.");
    static final Setting<Long> READ_AHEAD = Setting.of(
            "read_ahead",
            SettingType.size(Quantities.text(MountConfig.BUFFER_BYTES_MIN), "16GiB"),
            Quantities.text(DEFAULTS.readAheadBytes()),
            "The size of the read-ahead buffer for prefetched data.");
    static final Setting<Long> BLOCK_CACHE = Setting.of(
            "block_cache",
            SettingType.size(Quantities.text(MountConfig.BUFFER_BYTES_MIN), "64GiB"),
            // The launcher sets this property, because it also knows the memory limit of a container.
            System.getProperty("dbfs.block_cache", Quantities.text(DEFAULTS.blockCacheBytes())),
            "The size of the block cache for random reads. On hosts with more than 4 GiB of memory, the"
                    + " default is 1/256 of the memory, up to `256MiB`.");
    static final Setting<Boolean> READ_HOST_FILES = Setting.of(
            "read_host_files",
            SettingType.flag(),
            Boolean.toString(DEFAULTS.readsHostFiles()),
            "Enables short-circuit local reads: nodes on this host pass open chunk files to a mount that"
                    + " runs as root or as the same user. If `false`, chunks are always read over the network.");

    static final Setting<Boolean> LEASES = Setting.of(
            "leases",
            SettingType.flag(),
            "true",
            "Enables lock delegations and directory leases: namespace changes and new files of up to 1 MiB are"
                    + " buffered in memory, and become durable after `fsync` or about 100 ms later. Ignored with"
                    + " `sync` or `dirsync`. Mounts of an export take no directory leases.");

    static final Setting<String> SNAPSHOT_DIRECTORY = Setting.of(
            "snapshot_directory",
            SettingType.entryName(),
            SnapshotNames.DIRECTORY,
            "The name of the unlisted directory in which every directory shows its snapshots. `off` disables it.");

    public static final Schema SCHEMA = new Schema(
            "mount",
            List.of(
                    SUPERNODES,
                    MOUNT_POINT,
                    OPTIONS,
                    HOST,
                    ATTRIBUTE_VALIDITY,
                    ENTRY_VALIDITY,
                    OPERATION_TIMEOUT,
                    COMMIT_DELAY,
                    WRITE_BUFFER,
                    READ_AHEAD,
                    BLOCK_CACHE,
                    READ_HOST_FILES,
                    LEASES,
                    SNAPSHOT_DIRECTORY,
                    SecurityDirectory.SETTING,
                    MetricsEndpoint.SETTING,
                    LogFormat.SETTING,
                    MemorySetting.SETTING));

    private MountSettings() {}

    /** The configuration for the client. */
    static MountConfig config(Settings settings, Path mountPoint, MountOptions options) {
        return new MountConfig(
                settings.get(SUPERNODES),
                mountPoint.toString(),
                settings.get(HOST).orElseGet(HostName::current),
                Version.current(),
                settings.get(ATTRIBUTE_VALIDITY),
                settings.get(ENTRY_VALIDITY),
                settings.get(OPERATION_TIMEOUT).orElse(DEFAULTS.operationTimeout()),
                settings.get(OPERATION_TIMEOUT).isEmpty(),
                settings.get(COMMIT_DELAY),
                settings.get(WRITE_BUFFER),
                settings.get(READ_AHEAD),
                MountConfig.DEFAULT_FILE_READ_AHEAD_BYTES,
                settings.get(BLOCK_CACHE),
                settings.get(READ_HOST_FILES),
                options.accessTimes(),
                options.directoryTimes(),
                settings.get(LEASES) && !options.synchronous() ? MountConfig.SHIP_DELAY : Duration.ZERO);
    }
}
