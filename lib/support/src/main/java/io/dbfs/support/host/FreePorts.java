package io.dbfs.support.host;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Finds TCP ports for servers without configured ones. They are below the ephemeral range that Linux uses for outgoing
 * connections (net.ipv4.ip_local_port_range, 32768 and up), since such a connection could take the port of a stopped server.
 * Thread-safe; a port may be taken between the check and its use.
 */
public final class FreePorts {
    private static final int PORT_MIN = 20_000;
    private static final int PORT_END = 32_000;

    private final RandomGenerator random;
    private final Set<Integer> given = new HashSet<>();

    public FreePorts(RandomGenerator random) {
        this.random = random;
    }

    /**
     * A port that nothing listens on, a different one each time: 20,000 to 31,999.
     *
     * @throws IOException if none is free
     */
    synchronized int next() throws IOException {
        while (given.size() < PORT_END - PORT_MIN) {
            int port = random.nextInt(PORT_MIN, PORT_END);
            if (given.add(port) && isFree(port)) {
                return port;
            }
        }
        throw new IOException("no free ports between " + PORT_MIN + " and " + (PORT_END - 1));
    }

    /** The loopback address HOST:PORT with the {@link #next} port. */
    public String nextLoopback() throws IOException {
        return "127.0.0.1:" + next();
    }

    /** Whether the port can be bound now on all addresses, as Raft endpoints do. */
    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // As the servers do: lingering connections of an earlier run must not count.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
