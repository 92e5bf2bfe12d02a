package io.dbfs.testing;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * Allocates TCP ports for servers that tests stop and start again. Each test JVM has a range of its own, so that no
 * other test takes the port of a stopped server. The ranges lie below those that {@code dbfs up} and the kernel choose
 * from. Thread-safe.
 */
public final class TestPorts {
    private static final int RANGES = 8;
    private static final int RANGE_SIZE = 1_200;
    private static final int FIRST = 10_000 + Integer.getInteger("dbfs.test.fork", 0) % RANGES * RANGE_SIZE;

    private static final String LOOPBACK = Boolean.getBoolean("dbfs.test.ipv6") ? "[::1]" : "127.0.0.1";

    /** Starting at the process id separates runs that share a network namespace. */
    private static long position = ProcessHandle.current().pid();

    private TestPorts() {}

    /**
     * Returns a port that nothing listens on. A port is returned again only after the whole range has been used.
     *
     * @throws IOException if every port of the range is in use
     */
    public static synchronized int next() throws IOException {
        for (int tried = 0; tried < RANGE_SIZE; tried++) {
            int port = FIRST + (int) (position++ % RANGE_SIZE);
            if (isFree(port)) {
                return port;
            }
        }
        throw new IOException("no free port between " + FIRST + " and " + (FIRST + RANGE_SIZE - 1));
    }

    /** Returns the loopback address with the {@link #next} port, as HOST:PORT. It is [::1] with {@code -Ddbfs.test.ipv6=true}. */
    public static String nextLoopback() throws IOException {
        return LOOPBACK + ":" + next();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(port));
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }
}
