package io.dbfs.server;

import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.console.ConsoleServer;
import io.dbfs.console.ConsoleTimeouts;
import io.dbfs.console.TokenLogin;
import io.dbfs.rpc.HostPort;
import io.dbfs.supernode.SupernodeServer;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** The web console of a supernode process, with its back end. Thread-safe. */
final class RunningConsole implements AutoCloseable {
    static final String AUTO = "auto";
    static final String OFF = "off";

    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

    private final ConsoleServer server;
    private final TokenLogin login;

    private RunningConsole(ConsoleServer server, TokenLogin login) {
        this.server = server;
        this.login = login;
    }

    /** Whether a value of the setting {@code console} names an address. */
    static boolean isAddress(String setting) {
        return !setting.equals(AUTO) && !setting.equals(OFF);
    }

    /**
     * Starts the console, and announces its address to the supernode.
     *
     * @param bind port 0 selects a free one
     * @param own the credentials with which this process calls other servers
     * @throws IOException with one line for the user if the address cannot be bound or a certificate cannot be read
     */
    static RunningConsole start(
            HostPort bind, SupernodeServer supernode, SecurityDirectory directory, TransportSecurity own)
            throws IOException {
        // This process knows which one is the leader.
        TokenLogin login = new TokenLogin(
                List.of(supernode.address()),
                own,
                directory.of(Role.SUPERNODE),
                supernode.consoleLinks(),
                ConsoleTimeouts.DEFAULT);
        try {
            ConsoleServer server = ConsoleServer.start(
                    SupernodeSettings.CONSOLE.key(),
                    bind.toString(),
                    directory.openForBrowsers(Role.SUPERNODE),
                    login,
                    System::nanoTime);
            HostPort reachable = WILDCARDS.contains(bind.host()) ? HostPort.parse(supernode.address()) : bind;
            supernode.consoleLinks().serveAt("https://" + reachable.withPort(server.port()));
            return new RunningConsole(server, login);
        } catch (IOException | RuntimeException e) {
            login.close();
            throw e;
        }
    }

    @Override
    public void close() {
        server.close();
        login.close();
    }
}
