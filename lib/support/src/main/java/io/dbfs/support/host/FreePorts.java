package io.dbfs.support.host;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Finds TCP ports for servers without configured ones. They are outside the ephemeral range that Linux uses for outgoing
 * connections (net.ipv4.ip_local_port_range, 32768 to 60999), since such a connection could take the port of a stopped server.
 * Thread-safe; a port may be taken between the check and its use.
 */
public final class FreePorts {
    private static final int PORT_MIN = 20_000;
    private static final int PORT_END = 32_000;
    private static final int TEMPORARY_PORT_MIN = 61_000;
    private static final int TEMPORARY_PORT_END = 65_536;

    private final RandomGenerator random;
    private final int min;
    private final int end;
    private final Set<Integer> given = new HashSet<>();

    /** Chooses ports from 20,000 to 31,999. */
    public FreePorts(RandomGenerator random) {
        this(random, PORT_MIN, PORT_END);
    }

    private FreePorts(RandomGenerator random, int min, int end) {
        this.random = random;
        this.min = min;
        this.end = end;
    }

    /** Chooses ports from another range, so that a temporary system cannot take a port of a system that is stopped or starting. */
    public static FreePorts temporary(RandomGenerator random) {
        return new FreePorts(random, TEMPORARY_PORT_MIN, TEMPORARY_PORT_END);
    }

    /**
     * A port that nothing listens on, a different one each time.
     *
     * @throws IOException if none is free
     */
    synchronized int next() throws IOException {
        while (given.size() < end - min) {
            int port = random.nextInt(min, end);
            if (given.add(port) && isFree(port)) {
                return port;
            }
        }
        throw new IOException("no free ports between " + min + " and " + (end - 1));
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
