package io.dbfs.rpc.wire;

import io.dbfs.common.security.TransportSecurity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A pool of this process's connections. An exchange borrows the most recently used idle connection, or a new one. Thread-safe.
 *
 * <p>A borrowed connection is given back after a successful exchange, and closed otherwise.
 */
public final class WirePool implements AutoCloseable {
    private static final int IDLE_MAX = 64;
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

    private final WireLocator locator;
    private final TransportSecurity security;
    private final LongSupplier nanoTime;
    private final ConcurrentMap<Key, Idle> idle = new ConcurrentHashMap<>();
    private final LongAdder chunkExchanges = new LongAdder();
    private final LongAdder connections = new LongAdder();
    private volatile boolean closed;

    private record Key(String address, WireKind kind) {}

    /** A borrowed connection. */
    public record Lent(WireConnection connection, String address, WireKind kind) {
        /** Closes it after a failed exchange. */
        public void discard() {
            connection.close();
        }
    }

    private record Entry(WireConnection connection, long sinceNanos) {}

    /** Idle connections of one kind to one peer; the newest first. */
    private static final class Idle {
        private final Deque<Entry> entries = new ArrayDeque<>();

        synchronized void add(Entry entry) {
            entries.addFirst(entry);
        }

        synchronized Entry[] takeOlderThan(long nanos, int max) {
            Deque<Entry> old = new ArrayDeque<>();
            while (!entries.isEmpty()
                    && (entries.size() > max || entries.peekLast().sinceNanos() - nanos < 0)) {
                old.add(entries.pollLast());
            }
            return old.toArray(Entry[]::new);
        }

        synchronized @Nullable WireConnection poll() {
            Entry entry = entries.pollFirst();
            return entry == null ? null : entry.connection();
        }
    }

    public WirePool(WireLocator locator, LongSupplier nanoTime, TransportSecurity security) {
        this.locator = locator;
        this.security = security;
        this.nanoTime = nanoTime;
    }

    /**
     * Lends a connection.
     *
     * @param address host:port of the peer's API
     * @throws IOException when the peer cannot be reached
     */
    public Lent lend(String address, WireKind kind) throws IOException {
        if (kind == WireKind.CHUNKS) {
            chunkExchanges.increment();
        }
        Idle pool = idle.get(new Key(address, kind));
        while (pool != null) {
            WireConnection connection = pool.poll();
            if (connection == null) {
                break;
            }
            if (isReusable(connection)) {
                return new Lent(connection, address, kind);
            }
            connection.close();
        }
        return connect(address, kind);
    }

    /** Unexpected input means that the peer has disconnected, or sent something that no exchange waits for. */
    private static boolean isReusable(WireConnection connection) {
        try {
            return connection.claimsCurrentSystem() && !connection.hasInput();
        } catch (IOException e) {
            return false;
        }
    }

    private Lent connect(String address, WireKind kind) throws IOException {
        InetSocketAddress server = locator.locate(address);
        try {
            Lent lent = new Lent(WireConnection.connect(server, kind, security), address, kind);
            connections.increment();
            return lent;
        } catch (IOException e) {
            // The process may have restarted on another port.
            locator.forget(address);
            throw new IOException("no connection to " + server + " of " + address + ": " + e.getMessage(), e);
        }
    }

    /** The clock of the idle timeout, in nanoseconds. */
    public long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** Number of chunk writes and reads started so far, for tests that assert the number of round trips. */
    public long chunkExchanges() {
        return chunkExchanges.sum();
    }

    /** Number of connections opened so far. */
    public long connections() {
        return connections.sum();
    }

    /** Returns a connection after a successful exchange. */
    public void giveBack(Lent lent) {
        Idle pool = idle.computeIfAbsent(new Key(lent.address(), lent.kind()), key -> new Idle());
        long now = nanoTime.getAsLong();
        pool.add(new Entry(lent.connection(), now));
        closeOld(pool, now - IDLE_TIMEOUT.toNanos(), IDLE_MAX);
        if (closed) {
            closeAll();
        }
    }

    private static void closeOld(Idle pool, long nanos, int max) {
        for (Entry old : pool.takeOlderThan(nanos, max)) {
            old.connection().close();
        }
    }

    private void closeAll() {
        idle.values().forEach(pool -> closeOld(pool, nanoTime.getAsLong(), 0));
    }

    /** Closes idle connections; borrowed ones are closed after their exchanges. */
    @Override
    public void close() {
        closed = true;
        closeAll();
    }

    /** Resolves the wire protocol's address of a process. Thread-safe. */
    public interface WireLocator {
        /**
         * The address to connect to. Blocks for a bounded time if it is not cached.
         *
         * @param address host:port of the process's API
         * @throws IOException if the process does not report it
         */
        InetSocketAddress locate(String address) throws IOException;

        /** The process was not found at the cached address. */
        void forget(String address);
    }
}
