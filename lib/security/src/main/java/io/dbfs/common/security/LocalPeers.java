package io.dbfs.common.security;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates the other end of a loopback connection by the owner of its socket, like PostgreSQL's {@code ident}
 * method. Only {@code dbfs up} uses it. Each check reads the kernel's socket table, so check a connection only once.
 * Thread-safe.
 */
public final class LocalPeers {
    private static final Logger LOG = LoggerFactory.getLogger(LocalPeers.class);
    private static final int ROOT = 0;

    private final SocketTable sockets;
    private final int owner;

    /** @param owner the uid of the system's owner */
    public LocalPeers(int owner) {
        this(owner, Path.of("/proc/net"));
    }

    /** @param tables a directory with the socket tables, in the format of {@code /proc/net} */
    public LocalPeers(int owner, Path tables) {
        this.owner = owner;
        this.sockets = new SocketTable(tables);
    }

    /** Identifies the client of an accepted connection. Empty if it is not on loopback or has closed its socket. */
    public Optional<LocalUser> client(SocketAddress client, SocketAddress server) {
        return identify(client, server, sockets::clientOwner);
    }

    /** Whether the client of an accepted connection is root or the system's owner. */
    public boolean isPrivilegedClient(SocketAddress client, SocketAddress server) {
        return client(client, server).filter(LocalUser::isPrivileged).isPresent();
    }

    /**
     * Checks the server of a new connection before anything is sent. Any user can bind the port of a server that has
     * not started yet or has already stopped.
     *
     * @throws IOException unless the server is run by root or the system's owner
     */
    public void requirePrivilegedServer(SocketAddress client, SocketAddress server) throws IOException {
        if (identify(client, server, sockets::serverOwner)
                .filter(LocalUser::isPrivileged)
                .isEmpty()) {
            throw new IOException("the server at " + server + " is not run by root or the owner of this system");
        }
    }

    private interface OwnerLookup {
        OptionalInt owner(InetSocketAddress client, InetSocketAddress server) throws IOException;
    }

    private Optional<LocalUser> identify(SocketAddress client, SocketAddress server, OwnerLookup lookup) {
        if (!isLoopback(client) || !isLoopback(server)) {
            return Optional.empty();
        }
        try {
            return lookup.owner((InetSocketAddress) client, (InetSocketAddress) server).stream()
                    .mapToObj(uid -> new LocalUser(uid, uid == ROOT || uid == owner))
                    .findFirst();
        } catch (IOException e) {
            LOG.warn("cannot identify the peer of the connection from {} to {}: {}", client, server, e.toString());
            return Optional.empty();
        }
    }

    private static boolean isLoopback(SocketAddress address) {
        return address instanceof InetSocketAddress internet
                && !internet.isUnresolved()
                && internet.getAddress().isLoopbackAddress();
    }
}
