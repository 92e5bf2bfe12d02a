package io.dbfs.rpc.wire;

import io.dbfs.common.security.TransportSecurity;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS over a socket, on the threads that read and write. The end of a connection is not announced by an alert: frames have
 * lengths, so a connection that was cut is noticed.
 */
final class TlsTransport implements WireTransport {
    private static final Logger LOG = LoggerFactory.getLogger(TlsTransport.class);
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SocketChannel channel;
    private final SSLEngine engine;
    private final AtomicBoolean released = new AtomicBoolean();
    private volatile boolean established;
    private volatile Optional<X509Certificate> peer = Optional.empty();

    /** The start of a record. Like the next two fields used by one reading thread after the other. */
    private volatile ByteBuffer incomplete = NOTHING;
    /** Whole records that the last reader had no room for, in a lent buffer; null if there are none. */
    private volatile @Nullable ByteBuffer received;
    /** Decrypted data that the last reader had no room for. */
    private volatile ByteBuffer decrypted = NOTHING;

    private final Object writing = new Object();
    /** Encrypted data that the socket has not taken; null if there is none. Guarded by {@link #writing}. */
    private @Nullable ByteBuffer unsent;

    /** @param engine is released with this transport */
    TlsTransport(SocketChannel channel, SSLEngine engine) throws SSLException {
        this.channel = channel;
        this.engine = engine;
        engine.beginHandshake();
    }

    /** The client's handshake, on a socket that blocks. */
    void connect() throws IOException {
        continueHandshake();
        while (!established) {
            if (read(NOTHING) < 0) {
                throw new EOFException("the peer aborted the TLS handshake");
            }
        }
    }

    /** Continues with what was read before it was clear that the peer encrypts. */
    void begin(ByteBuffer first) {
        incomplete = copyOf(first);
    }

    private static ByteBuffer copyOf(ByteBuffer bytes) {
        return bytes.hasRemaining()
                ? ByteBuffer.allocate(bytes.remaining()).put(bytes).flip()
                : NOTHING;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        if (decrypted.hasRemaining()) {
            return move(decrypted, target);
        }
        ByteBuffer records = received;
        ByteBuffer in = records == null ? TlsBuffers.take().put(incomplete).flip() : records;
        try {
            return read(in, target);
        } finally {
            if (TlsRecord.isComplete(in)) {
                received = in;
                incomplete = NOTHING;
            } else {
                // An idle connection keeps no buffer.
                received = null;
                incomplete = copyOf(in);
                TlsBuffers.give(in);
            }
        }
    }

    private int read(ByteBuffer in, ByteBuffer target) throws IOException {
        int start = target.position();
        while (true) {
            while (TlsRecord.isComplete(in)
                    && (target.position() == start || target.remaining() >= TlsRecord.dataBytesMax(in))) {
                if (!decrypt(in, target)) {
                    return -1;
                }
            }
            if (target.position() > start || (established && !target.hasRemaining())) {
                return target.position() - start;
            }
            in.compact();
            int arrived;
            try {
                arrived = channel.read(in);
            } finally {
                in.flip();
            }
            if (arrived <= 0) {
                return arrived;
            }
        }
    }

    /** Decrypts one record; false if the peer has ended the connection. */
    private boolean decrypt(ByteBuffer in, ByteBuffer target) throws IOException {
        boolean fits = target.remaining() >= TlsRecord.dataBytesMax(in);
        ByteBuffer plain = fits ? target : ByteBuffer.allocate(TlsRecord.dataBytesMax(in));
        SSLEngineResult result;
        try {
            result = engine.unwrap(in, plain);
        } catch (SSLException e) {
            sendAlert();
            throw e;
        }
        if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
            return false;
        }
        if (result.getStatus() != SSLEngineResult.Status.OK) {
            throw new SSLException("a TLS record was not decrypted: " + result.getStatus());
        }
        if (!established || result.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_WRAP) {
            continueHandshake();
        }
        if (!fits) {
            decrypted = plain.flip();
            move(decrypted, target);
        }
        return true;
    }

    private static int move(ByteBuffer from, ByteBuffer target) {
        int count = Math.min(from.remaining(), target.remaining());
        target.put(target.position(), from, from.position(), count);
        target.position(target.position() + count);
        from.position(from.position() + count);
        return count;
    }

    /** Does what the handshake needs until it waits for the peer or is complete. */
    private void continueHandshake() throws IOException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> {
                    for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                        task.run();
                    }
                }
                case NEED_WRAP -> {
                    if (!writeHandshake()) {
                        throw new IOException("the peer does not read the TLS handshake");
                    }
                }
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    return;
                }
                case FINISHED, NOT_HANDSHAKING -> {
                    peer = TransportSecurity.peer(engine.getSession());
                    established = true;
                    return;
                }
            }
        }
    }

    /** Sends the peer the reason why the handshake failed. */
    private void sendAlert() {
        try {
            boolean sent = writeHandshake();
            LOG.debug("{}: the TLS handshake failed, alert sent: {}", channel, sent);
        } catch (IOException e) {
            LOG.debug("{}: the TLS handshake failed without an alert: {}", channel, e.toString());
        }
    }

    @Override
    public long write(ByteBuffer... pieces) throws IOException {
        synchronized (writing) {
            if (!flush()) {
                return 0;
            }
            ByteBuffer out = TlsBuffers.take();
            long taken = 0;
            for (ByteBuffer piece : pieces) {
                while (piece.hasRemaining() && out.remaining() >= TlsRecord.BYTES_MAX) {
                    taken += encrypt(piece, out);
                }
            }
            unsent = out.flip();
            flush();
            return taken;
        }
    }

    /** Sends pending handshake messages or an alert. */
    private boolean writeHandshake() throws IOException {
        synchronized (writing) {
            if (!flush()) {
                return false;
            }
            ByteBuffer out = TlsBuffers.take();
            encrypt(NOTHING, out);
            unsent = out.flip();
            return flush();
        }
    }

    private int encrypt(ByteBuffer piece, ByteBuffer out) throws IOException {
        SSLEngineResult result = engine.wrap(piece, out);
        if (result.getStatus() == SSLEngineResult.Status.CLOSED && result.bytesProduced() == 0) {
            throw new ClosedChannelException();
        }
        return result.bytesConsumed();
    }

    @Override
    public boolean flush() throws IOException {
        synchronized (writing) {
            ByteBuffer rest = unsent;
            if (rest == null) {
                return true;
            }
            while (rest.hasRemaining()) {
                if (channel.write(rest) == 0) {
                    return false;
                }
            }
            unsent = null;
            TlsBuffers.give(rest);
            return true;
        }
    }

    @Override
    public int unsentBytes() {
        synchronized (writing) {
            return unsent == null ? 0 : unsent.capacity();
        }
    }

    @Override
    public boolean hasReceived() {
        return decrypted.hasRemaining() || received != null;
    }

    @Override
    public boolean isEncrypted() {
        return true;
    }

    @Override
    public Optional<X509Certificate> peer() {
        return peer;
    }

    @Override
    public void release() {
        if (!released.getAndSet(true)) {
            TransportSecurity.release(engine);
        }
    }

    /**
     * Direct buffers for encrypted data, lent while a connection transfers something, so that idle connections have none.
     * Thread-safe.
     */
    private static final class TlsBuffers {
        /** Seven records of the maximum length, which then need one system call. */
        static final int BYTES = 128 << 10;

        private static final int IDLE_MAX = 64;
        private static final Deque<ByteBuffer> IDLE = new ConcurrentLinkedDeque<>();
        private static final AtomicInteger COUNT = new AtomicInteger();

        private TlsBuffers() {}

        /** An empty buffer to fill. */
        static ByteBuffer take() {
            ByteBuffer buffer = IDLE.pollFirst();
            if (buffer == null) {
                return ByteBuffer.allocateDirect(BYTES);
            }
            COUNT.decrementAndGet();
            return buffer.clear();
        }

        static void give(ByteBuffer buffer) {
            if (COUNT.incrementAndGet() <= IDLE_MAX) {
                IDLE.addFirst(buffer);
            } else {
                COUNT.decrementAndGet();
            }
        }
    }
}
