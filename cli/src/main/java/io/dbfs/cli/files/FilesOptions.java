package io.dbfs.cli.files;

import io.dbfs.admin.connection.Addresses;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.PathOperands;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Ports;
import io.dbfs.host.CallerIds;
import io.dbfs.host.HostCertificate;
import io.dbfs.host.HostSettings;
import io.dbfs.host.LocalGateways;
import io.dbfs.host.TokenSource;
import io.dbfs.services.client.ClientAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Selects the gateways for a command, and the form of its output. */
final class FilesOptions {
    @Option(
            names = "--at",
            order = 20,
            paramLabel = "HOST:PORT[,...]",
            description = {
                "The gateways to connect to. If one fails, the next one is used.",
                "Default: the key `gateways` in the client configuration",
                "(~/.config/dbfs/client.yaml or /etc/dbfs/client.yaml),",
                "otherwise the gateways of the system that this host has joined or mounted."
            })
    private @Nullable String gateways;

    @Option(
            names = "--token-file",
            order = 21,
            paramLabel = "FILE",
            description = {
                "A file that contains an access token from `dbfs user token`.",
                "Default: the environment variable " + TokenSource.VARIABLE + ", then the file",
                "~/.config/dbfs/token, then the certificate of this host."
            })
    private @Nullable Path tokenFile;

    @Option(
            names = "--timeout",
            order = 30,
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "How long to wait for a server to respond (default: ${DEFAULT-VALUE}).")
    private String timeout;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean json;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** Addresses of gateways, in order of preference. */
    List<String> gateways() {
        if (gateways != null) {
            return Addresses.parse("--at", gateways, Ports.NODE);
        }
        return LocalGateways.select(PathOperands.supernodes(command), timeout());
    }

    /** Returns the caller's identity: the user of a token, or else the user of this process. */
    ClientAccess access() throws IOException {
        Optional<String> token = token();
        try {
            return token.isPresent()
                    ? ClientAccess.withToken(token.get())
                    : ClientAccess.of(CallerIds.ofProcess(), certificate().security());
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()));
        }
    }

    /** Returns why no gateway seems reachable, if this host's certificate is in use and is the cause. */
    Optional<String> explainUnreachable() throws IOException {
        return token().isPresent() ? Optional.empty() : certificate().explainUnreachable();
    }

    static HostCertificate certificate() {
        return HostCertificate.select(HostSettings.current().supernodes());
    }

    Optional<String> token() throws IOException {
        Path own = Path.of(System.getProperty("user.home"), ".config/dbfs/token");
        return TokenSource.find(tokenFile, System.getenv(TokenSource.VARIABLE), own);
    }

    Duration timeout() {
        return ArgumentChecks.duration("--timeout", timeout, "a time, such as 10s");
    }

    boolean json() {
        return json;
    }
}
