package io.dbfs.rpc.wire;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The selector and read buffer of a serving thread, reused for one connection after another. */
final class SocketWaiter implements Closeable {
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BufferedInput.BUFFER_BYTES);

    private final Selector selector;
    private @Nullable SelectionKey key;

    SocketWaiter() throws IOException {
        selector = Selector.open();
    }

    /** Empty; used by the attached connection. */
    ByteBuffer buffer() {
        return buffer.clear().flip();
    }

    /** Attaches the connection to wait for. */
    void attach(SocketChannel channel) throws IOException {
        key = channel.register(selector, SelectionKey.OP_READ);
    }

    /** Detaches the connection, so that another thread can wait for it. */
    void detach() throws IOException {
        SelectionKey last = key;
        key = null;
        if (last != null) {
            last.cancel();
            selector.selectNow();
        }
    }

    /**
     * Waits until the connection can be read or written.
     *
     * @param operation of {@link SelectionKey}
     * @return false on timeout, or if {@link #wake} was called
     */
    boolean await(int operation, Duration timeout) throws IOException {
        SelectionKey current = key;
        if (current == null || !current.isValid()) {
            throw new ClosedChannelException();
        }
        if (current.interestOps() != operation) {
            current.interestOps(operation);
        }
        return selector.select(ready -> {}, timeout.toMillis()) > 0;
    }

    /** Interrupts a wait. Thread-safe. */
    void wake() {
        selector.wakeup();
    }

    @Override
    public void close() {
        try {
            selector.close();
        } catch (IOException e) {
            DeadlineMonitor.LOG.warn("close of a selector: {}", e.toString());
        }
    }
}
