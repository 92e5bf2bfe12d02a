package io.dbfs.host.local;

import io.dbfs.common.config.Settings;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.console.ConsoleServer;
import io.dbfs.console.backend.TokenLogin;
import io.dbfs.rpc.audit.AuditLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A supernode process with the console that its configuration may ask for. */
public final class ConsoledSupernode {
    private ConsoledSupernode() {}

    /** Starts both, which are serving when this returns. */
    public static Servers.Server start(Path file) throws IOException {
        Settings settings = SupernodeSettings.SCHEMA.read(file);
        Optional<String> address = settings.get(SupernodeSettings.CONSOLE);
        if (address.isEmpty()) {
            return Servers.supernode(file);
        }
        // Itself: it knows who leads.
        String supernode = SupernodeSettings.read(file).self().apiAddress();
        SecurityDirectory security =
                new SecurityDirectory(settings.get(SecurityDirectory.SETTING).orElseThrow());
        TokenLogin login = new TokenLogin(
                List.of(supernode),
                security.open(Role.SUPERNODE),
                security.of(Role.SUPERNODE).resolve(AuditLog.FILE));
        Servers.Server server = null;
        try {
            // First: open pages ask for a login as soon as the console answers, and a login needs the supernode.
            server = Servers.supernode(file);
            ConsoleServer console = ConsoleServer.start(
                    SupernodeSettings.CONSOLE.key(),
                    address.get(),
                    security.openForBrowsers(Role.SUPERNODE),
                    login,
                    System::nanoTime);
            AutoCloseable running = server.handle();
            return new Servers.Server(server.name(), server.status(), server.failed(), () -> {
                console.close();
                login.close();
                running.close();
            });
        } catch (IOException | RuntimeException e) {
            login.close();
            if (server != null) {
                stopAfter(e, server);
            }
            throw e;
        }
    }

    private static void stopAfter(Exception failure, Servers.Server server) {
        try {
            server.handle().close();
        } catch (Exception e) {
            failure.addSuppressed(e);
        }
    }
}
