package io.dbfs.rpc.wire;

import io.dbfs.rpc.request.ServedRequest;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The server's socket. It is non-blocking: the serving thread waits for the peer with a {@link SocketWaiter}, for a bounded time;
 * any other thread leaves unsent data to the port's selector.
 */
final class ServedSocket implements WireSocket {
    private final SocketChannel channel;
    private final WireTransport transport;
    private final Duration stallTimeout;
    private final PortMemory memory;
    private final Consumer<Boolean> flushWanted;
    private final Runnable closed;
    private final AtomicLong reserved = new AtomicLong();
    private final TransferRate incoming = new TransferRate();
    private final TransferRate outgoing = new TransferRate();
    /** Unsent replies; guarded by the connection's send lock. */
    private final Deque<ByteBuffer> unsent = new ArrayDeque<>(0);

    /** The size of the encrypted replies that the transport has buffered; guarded by the connection's send lock. */
    private long encryptedBytes;

    private final AtomicLong unsentBytes = new AtomicLong();
    /** When the peer last read some of them. */
    private volatile long takenNanos;

    private volatile @Nullable SocketWaiter waiter;

    /**
     * @param flushWanted enables or disables calls of {@link #flush} when the socket becomes writable
     * @param closed runs when this end has closed the connection; must not block, and may run more than once
     */
    ServedSocket(
            SocketChannel channel,
            WireTransport transport,
            Duration stallTimeout,
            PortMemory memory,
            Consumer<Boolean> flushWanted,
            Runnable closed) {
        this.channel = channel;
        this.transport = transport;
        this.stallTimeout = stallTimeout;
        this.memory = memory;
        this.flushWanted = flushWanted;
        this.closed = closed;
    }

    /** Sets what the serving thread waits with; null if no thread serves the connection. */
    void waitWith(@Nullable SocketWaiter threads) {
        waiter = threads;
    }

    @Override
    public SocketChannel channel() {
        return channel;
    }

    @Override
    public WireTransport transport() {
        return transport;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int count = transport.read(target);
        while (count == 0 && target.hasRemaining()) {
            incoming.begin(DeadlineMonitor.CLOCK.getAsLong());
            await(SelectionKey.OP_READ, "sent nothing");
            count = transport.read(target);
        }
        incoming.moved(count);
        return count;
    }

    @Override
    public void endFrame() {
        incoming.end();
    }

    @Override
    public void awaitWritable() throws IOException {
        outgoing.begin(DeadlineMonitor.CLOCK.getAsLong());
        await(SelectionKey.OP_WRITE, "took nothing");
        outgoing.end();
    }

    private void await(int operation, String failure) throws IOException {
        SocketWaiter current = waiter;
        if (current == null) {
            throw new IllegalStateException("only the thread that serves a connection may wait for its peer");
        }
        ServedRequest request = ServedRequest.current();
        if (request != null) {
            request.awaitClient();
        }
        long startNanos = DeadlineMonitor.CLOCK.getAsLong();
        boolean ready = current.await(operation, stallTimeout);
        // A wake-up that was meant for a lingering thread can arrive late. The caller then tries again.
        boolean woken = DeadlineMonitor.CLOCK.getAsLong() - startNanos < stallTimeout.toNanos()
                && !Thread.currentThread().isInterrupted();
        if (!ready && !woken && channel.isOpen()) {
            throw new SocketTimeoutException("peer " + failure + " for " + stallTimeout.toSeconds() + " s");
        }
        if (request != null) {
            request.proceed();
        }
    }

    @Override
    public void reserve(int bytes) throws IOException {
        long now = DeadlineMonitor.CLOCK.getAsLong();
        incoming.begin(now);
        incoming.pause(now);
        try {
            memory.take(bytes, channel::isOpen);
        } finally {
            incoming.resume(DeadlineMonitor.CLOCK.getAsLong());
        }
        reserved.addAndGet(bytes);
    }

    @Override
    public void release(long bytes) {
        // Another thread may have released some of it already.
        long taken = reserved.getAndUpdate(before -> before - Math.min(before, bytes));
        if (taken > 0) {
            memory.give(Math.min(taken, bytes));
        }
    }

    @Override
    public void release() {
        if (reserved.get() > 0) {
            release(Long.MAX_VALUE);
        }
    }

    /**
     * Writes what the socket takes at once, and queues the rest. Does not block. Requires the send lock.
     *
     * @param start of the frame; may be reused afterwards
     * @param payload the rest of the frame; must not change any more
     * @return number of queued bytes, to be passed to {@link #count} without the lock
     */
    long post(ByteBuffer start, ByteBuffer payload) throws IOException {
        boolean takes = unsent.isEmpty();
        while (takes && (start.hasRemaining() || payload.hasRemaining())) {
            takes = (payload.hasRemaining() ? transport.write(start, payload) : transport.write(start)) > 0;
        }
        long left = (long) start.remaining() + payload.remaining();
        if (left == 0 && transport.flush()) {
            return 0;
        }
        if (!unsent.isEmpty() && unsentBytes.get() + left > WireConnection.PAYLOAD_BYTES_MAX) {
            throw new IOException("peer does not read its replies: " + unsentBytes + " bytes");
        }
        takenNanos = DeadlineMonitor.CLOCK.getAsLong();
        outgoing.begin(takenNanos);
        if (left > 0) {
            unsent.add(ByteBuffer.allocate(start.remaining()).put(start).flip());
            unsent.add(payload);
        }
        left += encryptedChange();
        unsentBytes.addAndGet(left);
        flushWanted.accept(true);
        return left;
    }

    /** Counts queued bytes against the port's memory, which may disconnect a peer, including this one. */
    void count(long kept) {
        if (kept > 0) {
            memory.add(kept);
        }
    }

    /** Writes more of the queued replies. Does not block. Requires the send lock. */
    void flush() throws IOException {
        for (ByteBuffer next = unsent.peek(); next != null; next = unsent.peek()) {
            while (next.hasRemaining()) {
                long count = transport.write(next);
                if (count == 0) {
                    return;
                }
                sent(count);
            }
            unsent.remove();
        }
        if (!transport.flush()) {
            return;
        }
        sent(-encryptedChange());
        outgoing.end();
        flushWanted.accept(false);
    }

    private void sent(long count) {
        takenNanos = DeadlineMonitor.CLOCK.getAsLong();
        outgoing.moved(count);
        unsentBytes.addAndGet(-count);
        memory.give(count);
    }

    /** Returns how much the transport's unsent memory has grown since the last call. Requires the send lock. */
    private long encryptedChange() {
        long before = encryptedBytes;
        encryptedBytes = transport.unsentBytes();
        return encryptedBytes - before;
    }

    /** Whether the peer has unread replies and has read nothing for too long. */
    boolean isStalled(long nowNanos) {
        return nowNanos - takenNanos > stallTimeout.toNanos();
    }

    /** Discards unsent replies after the connection has ended. Requires the send lock. */
    void drop() {
        memory.give(unsentBytes.getAndSet(0));
        unsent.clear();
    }

    /** See {@link PortMemory.Peer}. */
    long bytes() {
        return channel.isOpen() ? reserved.get() + unsentBytes.get() : 0;
    }

    /** See {@link PortMemory.Peer}. */
    double perNano(long nowNanos) {
        return channel.isOpen() ? Math.min(incoming.perNano(nowNanos), outgoing.perNano(nowNanos)) : TransferRate.IDLE;
    }

    /** See {@link PortMemory.Peer}. */
    long blockedFrameNanos(long nowNanos) {
        return incoming.pausedAgeNanos(nowNanos);
    }

    @Override
    public void close() {
        try {
            channel.close();
            transport.release();
        } catch (IOException e) {
            DeadlineMonitor.LOG.debug("close of a connection: {}", e.toString());
        }
        SocketWaiter current = waiter;
        if (current != null) {
            current.wake();
        }
        closed.run();
    }
}
