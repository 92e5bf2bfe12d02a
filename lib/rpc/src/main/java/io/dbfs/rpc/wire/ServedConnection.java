package io.dbfs.rpc.wire;

import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The server side of a connection. While idle, it uses neither a thread nor a buffer; when data arrives, the port's selector
 * assigns a thread, which stays as long as requests follow. Thread-safe.
 */
final class ServedConnection implements PortMemory.Peer {
    private enum State {
        IDLE,
        SERVED,
        ENDED
    }

    /** The selector that manages the connection. */
    interface Owner {
        /** The connection has ended. Must not block. */
        void ended(ServedConnection connection);

        /** {@link #isOverdue} must be checked from now on. */
        void mayBeOverdue();
    }

    private final Duration stallTimeout;
    private final ServedSocket socket;
    private final AcceptedTransport transport;
    private final WireConnection connection;
    private final SelectionKey key;
    private final Owner owner;
    private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
    private volatile long idleSinceNanos = DeadlineMonitor.CLOCK.getAsLong();
    private volatile WireService.@Nullable Exchanges exchanges;
    private volatile @Nullable WireService service;
    private volatile @Nullable SocketWaiter lingering;
    /** Whether the peer has unread replies. */
    private volatile boolean isUnread;

    /** @param key of the port's selector, where the channel is registered without operations */
    ServedConnection(
            SocketChannel channel,
            AcceptedTransport transport,
            Duration stallTimeout,
            PortMemory memory,
            SelectionKey key,
            Owner owner)
            throws IOException {
        this.stallTimeout = stallTimeout;
        this.transport = transport;
        this.key = key;
        this.owner = owner;
        this.socket = new ServedSocket(channel, transport, stallTimeout, memory, this::setWriteInterest, this::closed);
        this.connection = WireConnection.accepted(socket, transport.system());
    }

    /** Enables or disables an operation of {@link SelectionKey} at the port's selector. */
    private void setInterest(int operation, boolean wanted) {
        try {
            if (wanted) {
                key.interestOpsOr(operation);
                key.selector().wakeup();
            } else {
                key.interestOpsAnd(~operation);
            }
        } catch (CancelledKeyException e) {
            // Another thread has closed it.
            DeadlineMonitor.LOG.trace("{} has ended", connection);
        }
    }

    private void setWriteInterest(boolean wanted) {
        isUnread = wanted;
        if (wanted) {
            owner.mayBeOverdue();
        }
        setInterest(SelectionKey.OP_WRITE, wanted);
    }

    /** Claims the connection for a thread; false if it is not idle. */
    boolean beginServing() {
        setInterest(SelectionKey.OP_READ, /* wanted= */ false);
        return state.compareAndSet(State.IDLE, State.SERVED);
    }

    /**
     * Serves the connection until it ends or becomes idle. Called after {@link #beginServing}.
     *
     * @param linger how long to wait for the next frame
     * @param services by the kind of connection; null if it is not served
     */
    void serve(SocketWaiter waiter, Duration linger, Function<WireKind, @Nullable WireService> services) {
        boolean idle = false;
        try {
            waiter.attach(socket.channel());
            socket.waitWith(waiter);
            connection.readThrough(waiter.buffer());
            idle = serveFrames(waiter, linger, services);
        } catch (IOException e) {
            DeadlineMonitor.LOG.debug("{}: {}", connection, e.toString());
        } catch (RuntimeException | OutOfMemoryError e) {
            DeadlineMonitor.LOG.warn("{} closed by an internal error", connection, e);
        } finally {
            socket.waitWith(null);
            idle = detach(waiter) && idle;
            if (idle) {
                becomeIdle();
            } else {
                end();
            }
        }
    }

    /** Whether the connection is idle; otherwise it has ended. */
    private boolean serveFrames(
            SocketWaiter waiter, Duration linger, Function<WireKind, @Nullable WireService> services)
            throws IOException {
        WireService.Exchanges current = exchanges;
        if (current == null) {
            current = open(services);
        }
        while (current != null) {
            if (connection.isDrained() && !isReadable(waiter, linger)) {
                return true;
            }
            byte[] header = connection.receive();
            if (header == null) {
                return false;
            }
            transport.requireValid();
            if (connection.admitsClient(
                    Objects.requireNonNull(service, "service").kind())) {
                current.receive(header);
            }
        }
        return false;
    }

    private WireService.@Nullable Exchanges open(Function<WireKind, @Nullable WireService> services)
            throws IOException {
        WireService found =
                WireKind.ofCode(connection.receiveKind()).map(services).orElse(null);
        if (found != null && !transport.admits(found.kind())) {
            throw new IOException("peer may not use " + found.kind());
        }
        service = found;
        // Rechecked, since the service may have been removed concurrently, before this connection was visible to the
        // removal.
        if (found == null || !isServedBy(services.apply(found.kind()))) {
            return null;
        }
        socket.endFrame();
        WireService.Exchanges opened = found.open(connection);
        exchanges = opened;
        return opened;
    }

    private boolean isReadable(SocketWaiter waiter, Duration linger) throws IOException {
        lingering = waiter;
        try {
            return waiter.await(SelectionKey.OP_READ, linger);
        } finally {
            lingering = null;
        }
    }

    private boolean detach(SocketWaiter waiter) {
        try {
            waiter.detach();
            return true;
        } catch (IOException e) {
            DeadlineMonitor.LOG.debug("{}: {}", connection, e.toString());
            return false;
        }
    }

    private void becomeIdle() {
        idleSinceNanos = DeadlineMonitor.CLOCK.getAsLong();
        state.set(State.IDLE);
        if (socket.channel().isOpen()) {
            setInterest(SelectionKey.OP_READ, /* wanted= */ true);
        } else {
            closed();
        }
    }

    /** Frees the thread if it only waits for the next frame. */
    void stopLingering() {
        SocketWaiter waiter = lingering;
        if (waiter != null) {
            waiter.wake();
        }
    }

    /** Sends more of the pending replies. */
    void flush() {
        try {
            connection.flush(socket);
        } catch (IOException e) {
            disconnect(String.valueOf(e.getMessage()));
        }
    }

    /** Whether the peer has a deadline to meet. */
    boolean mayBeOverdue() {
        return isBeginning() || isUnread;
    }

    /** Whether the peer does not read its replies, or has not sent the connection's kind in time. */
    boolean isOverdue(long nowNanos) {
        return (isBeginning() && nowNanos - idleSinceNanos > stallTimeout.toNanos())
                || (isUnread && socket.isStalled(nowNanos));
    }

    private boolean isBeginning() {
        return exchanges == null && state.get() == State.IDLE;
    }

    /** When it became idle; {@link Long#MAX_VALUE} if it is not idle. */
    long idleSinceNanos() {
        return state.get() == State.IDLE ? idleSinceNanos : Long.MAX_VALUE;
    }

    @SuppressWarnings("ReferenceEquality") // A service is identified by its instance.
    boolean isServedBy(@Nullable WireService candidate) {
        return service == candidate;
    }

    @Override
    public double perNano(long nowNanos) {
        return socket.perNano(nowNanos);
    }

    @Override
    public long blockedFrameNanos(long nowNanos) {
        return socket.blockedFrameNanos(nowNanos);
    }

    @Override
    public long bytes() {
        return socket.bytes();
    }

    @Override
    public void disconnect(String reason) {
        DeadlineMonitor.LOG.debug("{} is disconnected: {}", connection, reason);
        connection.close();
    }

    void close() {
        connection.close();
    }

    /** The socket was closed, by any thread: the serving thread notices and ends. */
    private void closed() {
        if (state.compareAndSet(State.IDLE, State.ENDED)) {
            finish();
        }
        // The descriptor is only closed once the selectors that it is registered with have run.
        key.selector().wakeup();
    }

    /** Ends the connection, also instead of {@link #serve}. */
    void end() {
        state.set(State.ENDED);
        connection.close();
        finish();
    }

    private void finish() {
        owner.ended(this);
        socket.release();
        connection.drop(socket);
        WireService.Exchanges last = exchanges;
        if (last != null) {
            last.ended();
        }
    }

    @Override
    public String toString() {
        return connection.toString();
    }
}
