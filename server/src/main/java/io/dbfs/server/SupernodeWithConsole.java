package io.dbfs.server;

import io.dbfs.common.config.Ports;
import io.dbfs.common.config.Settings;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.rpc.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a supernode process together with its web console. */
public final class SupernodeWithConsole {
    private static final Logger LOG = LoggerFactory.getLogger(SupernodeWithConsole.class);

    private SupernodeWithConsole() {}

    /** Starts both, which are serving when this returns. Only a console with a configured address can make the start fail. */
    public static Servers.Server start(Path file) throws IOException {
        return start(file, Ports.CONSOLE);
    }

    static Servers.Server start(Path file, int defaultPort) throws IOException {
        Settings settings = SupernodeSettings.SCHEMA.read(file);
        String setting = settings.get(SupernodeSettings.CONSOLE);
        Optional<SecurityDirectory> security =
                settings.get(SecurityDirectory.SETTING).map(SecurityDirectory::new);
        if (setting.equals(RunningConsole.OFF) || security.isEmpty()) {
            return Servers.supernode(file);
        }
        boolean isRequired = RunningConsole.isAddress(setting);
        HostPort bind = isRequired
                ? HostPort.parse(setting)
                : HostPort.parse(SupernodeSettings.read(file).apiBind()).withPort(defaultPort);
        return Servers.supernode(file, supernode -> {
            try {
                RunningConsole console = RunningConsole.start(
                        bind, supernode, security.get(), security.get().open(Role.SUPERNODE));
                LOG.info("web console at {}", supernode.consoleLinks().url());
                return console;
            } catch (IOException e) {
                if (isRequired) {
                    throw e;
                }
                LOG.warn(
                        "running without a web console: {}; set `console` in {} to another address, or to off",
                        e.getMessage(),
                        file);
                return () -> {};
            }
        });
    }
}
