package io.dbfs.server;

import com.google.common.base.Ascii;
import com.google.common.net.InetAddresses;
import com.google.protobuf.ByteString;
import io.dbfs.common.FsException;
import io.dbfs.common.config.Ports;
import io.dbfs.common.config.Setting;
import io.dbfs.common.config.SettingType;
import io.dbfs.common.config.Settings;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.rpc.HostPort;
import io.dbfs.s3.S3Config;
import io.dbfs.services.path.FilePath;
import io.dbfs.support.host.HostName;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of the S3 endpoint, which a node and a gateway have in common. */
public final class S3Settings {
    static final Setting<Optional<String>> ADDRESS = Setting.of(
            "s3",
            SettingType.optional(SettingType.listenAddress(Ports.S3)),
            "",
            "The address of the S3 endpoint, such as `0.0.0.0:7900`, which requires `security`. If empty, S3 is not served.");
    static final Setting<Path> ROOT = Setting.of(
            "s3_root", SettingType.absolutePath(), "/", "The directory in DBFS whose subdirectories are the buckets.");
    static final Setting<Optional<List<String>>> NAMES = Setting.of(
            "s3_names",
            SettingType.optional(SettingType.listOf(SettingType.text())),
            "",
            "The host names and IP addresses by which S3 clients reach the endpoint, for its certificate and for virtual-host addressing. Defaults to the address and name of this host.");
    static final Setting<Boolean> TLS = Setting.of(
            "s3_tls",
            SettingType.flag(),
            "true",
            "Whether the S3 endpoint uses HTTPS. Use `false` behind a proxy that terminates TLS.");

    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");
    private static final Pattern HOST_NAME = Pattern.compile("[a-z0-9]([a-z0-9._-]{0,249}[a-z0-9])?");
    private static final int NAMES_MAX = 32;

    private S3Settings() {}

    /**
     * Returns the endpoint of a server, if it has one.
     *
     * @param server the address of the server itself
     * @throws io.dbfs.common.config.ConfigException naming the problem
     */
    static Optional<S3Config> read(Settings settings, String server) {
        if (settings.get(ADDRESS).isEmpty()) {
            return Optional.empty();
        }
        if (settings.get(SecurityDirectory.SETTING).isEmpty()) {
            throw settings.refuse(ADDRESS, "no S3 endpoint without `security`, because keys belong to users");
        }
        HostPort address = HostPort.parse(settings.get(ADDRESS).get());
        List<String> names = settings.get(NAMES)
                .map(given -> given.stream().map(Ascii::toLowerCase).toList())
                .orElseGet(() ->
                        defaultNames(address.host(), HostPort.parse(server).host()));
        if (names.size() > NAMES_MAX || !names.stream().allMatch(S3Settings::isName)) {
            throw settings.refuse(NAMES, "at most " + NAMES_MAX + " host names or IP addresses, without ports");
        }
        FilePath root;
        try {
            root = FilePath.parse(ByteString.copyFromUtf8(settings.get(ROOT).toString()));
        } catch (FsException e) {
            throw settings.refuse(ROOT, "a path with names of at most 255 bytes");
        }
        return Optional.of(new S3Config(address, root, names, settings.get(TLS)));
    }

    /** Returns the endpoint of {@code dbfs up}, whose buckets are the top directories of its mount. */
    public static S3Config local(HostPort address, boolean usesTls) {
        return new S3Config(address, new FilePath(List.of()), defaultNames(address.host(), address.host()), usesTls);
    }

    private static List<String> defaultNames(String listening, String server) {
        return Stream.of(listening, server, HostName.current(), "localhost", "127.0.0.1")
                .map(Ascii::toLowerCase)
                .filter(name -> !WILDCARDS.contains(name) && isName(name))
                .distinct()
                .toList();
    }

    private static boolean isName(String name) {
        return HOST_NAME.matcher(name).matches() || InetAddresses.isInetAddress(name);
    }
}
