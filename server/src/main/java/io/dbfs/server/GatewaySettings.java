package io.dbfs.server;

import io.dbfs.common.config.MemorySetting;
import io.dbfs.common.config.Ports;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.config.Schema;
import io.dbfs.common.config.Setting;
import io.dbfs.common.config.SettingType;
import io.dbfs.common.config.Settings;
import io.dbfs.common.log.LogFormat;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.HostPort;
import io.dbfs.s3.S3Config;
import io.dbfs.services.GatewayConfig;
import io.dbfs.support.http.MetricsEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings of a gateway. */
final class GatewaySettings {
    static final Setting<String> ADDRESS = Setting.required(
            "address", SettingType.listenAddress(Ports.GATEWAY), "The address to listen on, such as `0.0.0.0:7600`.");
    static final Setting<List<String>> SUPERNODES = Setting.required(
            "supernodes",
            SettingType.listOf(SettingType.hostPort(Ports.SUPERNODE)),
            "The API addresses of the supernode processes.");
    static final Setting<Optional<String>> HOST = Setting.of(
            "host",
            SettingType.optional(SettingType.name()),
            "",
            "The name of the host that runs this gateway. Replicas on this host are read first. Defaults"
                    + " to the host in `address`.");
    static final Setting<Long> MESSAGE_SIZE = Setting.of(
            "message_size",
            SettingType.size("64KiB", "4MiB"),
            Quantities.text((long) GatewayConfig.DEFAULT_MESSAGE_BYTES),
            "The amount of file data in each download message.");
    static final Setting<Duration> TRANSFER_EXPIRY = Setting.of(
            "transfer_expiry",
            SettingType.duration("1m", "365d"),
            Quantities.text(GatewayConfig.DEFAULT_TRANSFER_LIFETIME),
            "An incomplete upload is deleted if it receives no data for this long.");

    static final Setting<Integer> RUNNING = Setting.of(
            "running",
            SettingType.integer(1, 10_000),
            Integer.toString(GatewayConfig.DEFAULT_RUNNING_MAX),
            "The maximum number of concurrent uploads and downloads. Further requests are queued, and"
                    + " users take turns.");
    static final Setting<Integer> WAITING = Setting.of(
            "waiting",
            SettingType.integer(0, 1_000_000),
            Integer.toString(GatewayConfig.DEFAULT_WAITING_MAX),
            "The maximum number of queued uploads and downloads. Further requests are sent to another" + " gateway.");
    static final Setting<Boolean> STREAM = Setting.of(
            "stream",
            SettingType.flag(),
            Boolean.toString(GatewayConfig.DEFAULT_STREAMS),
            "Whether data is forwarded as it arrives. If `false`, each upload or download is first"
                    + " stored completely in a local temporary file.");
    static final Setting<Integer> FETCH_PARALLEL = Setting.of(
            "fetch_parallel",
            SettingType.integer(1, 32),
            Integer.toString(GatewayConfig.DEFAULT_FETCH_PARALLEL),
            "The number of 1 MiB blocks of a download that are fetched from nodes in parallel.");
    static final Setting<Long> DOWNLOAD_CACHE = Setting.of(
            "download_cache",
            SettingType.size("0B", "1TiB"),
            Quantities.text(GatewayConfig.DEFAULT_DOWNLOAD_CACHE_BYTES),
            "The size of the memory cache for downloaded files. A cached file is used until it changes."
                    + " `0B` disables the cache.");
    static final Setting<Path> SERVICES = Setting.of(
            "services",
            SettingType.absolutePath(),
            GatewayConfig.DEFAULT_SERVICES.toString(),
            "The directory of JAR files that provide additional services. It does not have to exist.");

    /** All settings. */
    static final Schema SCHEMA = new Schema(
            "gateway",
            List.of(
                    ADDRESS,
                    SUPERNODES,
                    HOST,
                    MESSAGE_SIZE,
                    TRANSFER_EXPIRY,
                    RUNNING,
                    WAITING,
                    STREAM,
                    FETCH_PARALLEL,
                    DOWNLOAD_CACHE,
                    SERVICES,
                    S3Settings.ADDRESS,
                    S3Settings.ROOT,
                    S3Settings.NAMES,
                    S3Settings.TLS,
                    SecurityDirectory.SETTING,
                    MetricsEndpoint.SETTING,
                    LogFormat.SETTING,
                    MemorySetting.SETTING));

    private GatewaySettings() {}

    /**
     * Reads a file.
     *
     * @throws io.dbfs.common.config.ConfigException naming the problem
     */
    static GatewayConfig read(Path file) {
        Settings settings = SCHEMA.read(file);
        String address = settings.get(ADDRESS);
        var _ = S3Settings.read(settings, address);
        return new GatewayConfig(
                address,
                settings.get(SUPERNODES),
                settings.get(HOST).orElse(HostPort.parse(address).host()),
                Math.toIntExact(settings.get(MESSAGE_SIZE)),
                settings.get(TRANSFER_EXPIRY),
                settings.get(RUNNING),
                settings.get(WAITING),
                settings.get(STREAM),
                settings.get(FETCH_PARALLEL),
                settings.get(DOWNLOAD_CACHE),
                settings.get(SERVICES),
                TransportSecurity.off());
    }

    /** Returns the S3 endpoint that a file asks for. */
    static Optional<S3Config> s3(Path file) {
        Settings settings = SCHEMA.read(file);
        return S3Settings.read(settings, settings.get(ADDRESS));
    }
}
