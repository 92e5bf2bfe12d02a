package io.dbfs.cli.start;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Ports;
import io.dbfs.common.config.SettingType;
import io.dbfs.rpc.HostPort;
import io.dbfs.s3.S3Config;
import io.dbfs.server.S3Settings;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code dbfs up} for its S3 endpoint. */
final class S3Flags {
    @Option(names = "--s3", description = "Also serve the files to S3 clients, at https://127.0.0.1:7900.")
    private boolean enabled;

    @Option(names = "--s3-address", paramLabel = "HOST:PORT", description = "Serve S3 at this address.")
    private @Nullable String address;

    @Option(names = "--s3-plain", description = "Serve S3 over HTTP instead of HTTPS.")
    private boolean plain;

    /** Returns the endpoint, if any of the options asks for one. */
    Optional<S3Config> config() {
        if (!enabled && address == null && !plain) {
            return Optional.empty();
        }
        SettingType<String> type = SettingType.listenAddress(Ports.S3);
        String text = Objects.requireNonNullElse(address, "127.0.0.1");
        String parsed = type.parse(text)
                .orElseThrow(
                        () -> CommandFailure.usage("--s3-address: " + text + " (expected: " + type.expected() + ")"));
        return Optional.of(S3Settings.local(HostPort.parse(parsed), !plain));
    }
}
