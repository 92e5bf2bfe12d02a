package io.dbfs.rpc.wire;

import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.security.TransportSecurity;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Handles a port's idle connections in one thread: accepts them, assigns a thread when data arrives, and sends the rest of
 * replies that a peer did not take at once. {@link #close} and {@link #closeServedBy} are thread-safe.
 */
final class PortSelector implements ServedConnection.Owner, AutoCloseable {
    private static final Duration OVERDUE_PERIOD = Duration.ofSeconds(1);
    /** Interval of checks while connections wait for a thread or a descriptor. */
    private static final Duration SHORTAGE_PERIOD = Duration.ofMillis(20);

    private static final Duration WARNING_PERIOD = Duration.ofMinutes(1);
    private static final Duration END_MAX = Duration.ofSeconds(5);

    private final ServerSocketChannel listening;
    private final int port;
    private final Selector selector;
    private final SelectionKey accepts;
    private final Set<ServedConnection> connections = ConcurrentHashMap.newKeySet();
    private final PortLimits limits;
    private final TransportSecurity security;
    private final PortMemory memory;
    private final ServingThreads threads;
    private final Thread thread;
    private volatile boolean closed;
    private volatile boolean overduePossible;

    /** Connections that wait for a thread. Like the following fields used only by the selector's thread. */
    private final Deque<ServedConnection> waiting = new ArrayDeque<>();

    private long checkedNanos = DeadlineMonitor.CLOCK.getAsLong();
    private long warnedNanos = checkedNanos - WARNING_PERIOD.toNanos();

    PortSelector(
            ServerSocketChannel listening,
            int port,
            PortLimits limits,
            TransportSecurity security,
            Function<WireKind, @Nullable WireService> services)
            throws IOException {
        this.listening = listening;
        this.port = port;
        this.limits = limits;
        this.security = security;
        memory = new PortMemory(limits.memoryBytesMax(), connections, DeadlineMonitor.CLOCK);
        listening.configureBlocking(false);
        selector = Selector.open();
        accepts = listening.register(selector, SelectionKey.OP_ACCEPT);
        threads = new ServingThreads(port, limits.threadsMax(), services);
        thread = DaemonThreads.create("wire-" + port, this::run);
    }

    void start() {
        thread.start();
    }

    PortMemory memory() {
        return memory;
    }

    @Override
    public void ended(ServedConnection connection) {
        connections.remove(connection);
    }

    @Override
    public void mayBeOverdue() {
        overduePossible = true;
    }

    void closeServedBy(WireService service) {
        for (ServedConnection connection : connections) {
            if (connection.isServedBy(service)) {
                connection.close();
            }
        }
    }

    private void run() {
        while (!closed) {
            try {
                selector.select(this::ready, timeoutMillis());
                serveWaiting();
                closeOverdue();
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                // An error of one connection must not stop the selector.
                DeadlineMonitor.LOG.warn("port {}", port, e);
            }
        }
        connections.forEach(ServedConnection::close);
        try {
            listening.close();
            selector.close();
        } catch (IOException e) {
            DeadlineMonitor.LOG.warn("close of port {}: {}", port, e.toString());
        }
        threads.close();
    }

    /** Wakes up periodically only while a connection may become overdue. */
    private long timeoutMillis() {
        if (!waiting.isEmpty() || accepts.interestOps() == 0) {
            return SHORTAGE_PERIOD.toMillis();
        }
        return overduePossible ? OVERDUE_PERIOD.toMillis() : 0;
    }

    @SuppressWarnings("ReferenceEquality") // Each channel has one key.
    private void ready(SelectionKey key) {
        if (key == accepts) {
            accept();
            return;
        }
        ServedConnection connection = (ServedConnection) key.attachment();
        int ready = key.isValid() ? key.readyOps() : 0;
        if ((ready & SelectionKey.OP_WRITE) != 0) {
            connection.flush();
        }
        if ((ready & SelectionKey.OP_READ) != 0) {
            serve(connection);
        }
    }

    private void accept() {
        SocketChannel channel = null;
        try {
            channel = listening.accept();
            if (channel == null) {
                return;
            }
            if (connections.size() >= limits.connectionsMax()) {
                warn("has " + limits.connectionsMax()
                        + " connections; closing the longest idle ones to accept new ones");
                closeLongestIdle();
            }
            channel.configureBlocking(false);
            SelectionKey key = channel.register(selector, 0);
            ServedConnection connection = new ServedConnection(
                    channel, new AcceptedTransport(channel, security), limits.stallTimeout(), memory, key, this);
            key.attach(connection);
            connections.add(connection);
            key.interestOps(SelectionKey.OP_READ);
            overduePossible = true;
        } catch (IOException | OutOfMemoryError e) {
            // Either the peer disconnected at once, or the process is out of descriptors and must retry later.
            warn("cannot accept a connection: " + e);
            closeQuietly(channel);
            closeLongestIdle();
            accepts.interestOps(0);
        }
    }

    /** Rate-limited: a peer must not be able to fill the log. */
    private void warn(String what) {
        long now = DeadlineMonitor.CLOCK.getAsLong();
        if (now - warnedNanos >= WARNING_PERIOD.toNanos()) {
            warnedNanos = now;
            DeadlineMonitor.LOG.warn("port {} {}", port, what);
        }
    }

    private static void closeQuietly(@Nullable SocketChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            DeadlineMonitor.LOG.debug("close: {}", e.toString());
        }
    }

    private void closeLongestIdle() {
        ServedConnection longest = null;
        long since = Long.MAX_VALUE;
        for (ServedConnection connection : connections) {
            long idle = connection.idleSinceNanos();
            if (idle != Long.MAX_VALUE && (longest == null || idle - since < 0)) {
                longest = connection;
                since = idle;
            }
        }
        if (longest != null) {
            longest.close();
        }
    }

    private void serve(ServedConnection connection) {
        if (connection.beginServing() && !threads.serve(connection)) {
            waiting.add(connection);
        }
    }

    /** Assigns threads to waiting connections, and frees threads for the rest. */
    private void serveWaiting() {
        if (accepts.interestOps() == 0) {
            accepts.interestOps(SelectionKey.OP_ACCEPT);
        }
        for (ServedConnection next = waiting.peek(); next != null; next = waiting.peek()) {
            if (!threads.serve(next)) {
                connections.forEach(ServedConnection::stopLingering);
                memory.disconnectSlowest();
                return;
            }
            waiting.remove();
        }
    }

    private void closeOverdue() {
        long now = DeadlineMonitor.CLOCK.getAsLong();
        if (!overduePossible || now - checkedNanos < OVERDUE_PERIOD.toNanos()) {
            return;
        }
        checkedNanos = now;
        // Reset before the check, so that later changes are seen by the next one.
        overduePossible = false;
        for (ServedConnection connection : connections) {
            if (connection.isOverdue(now)) {
                connection.disconnect("silent");
            } else if (connection.mayBeOverdue()) {
                overduePossible = true;
            }
        }
    }

    /** Returns once the address can be bound again. */
    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join(END_MAX.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
