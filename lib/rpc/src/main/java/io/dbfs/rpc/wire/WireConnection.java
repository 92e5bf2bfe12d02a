package io.dbfs.rpc.wire;

import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.LocalPeers;
import io.dbfs.common.security.LocalUser;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.TransportSecurity;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * A connection that carries frames. One thread receives at a time; sending and closing are thread-safe. A connection cannot be
 * used after any failure, or after it was closed while in use.
 */
public final class WireConnection implements Closeable {
    /** The longest header: the status in the reply of a call. */
    static final int HEADER_BYTES_MAX = 64 << 10;
    /** The longest payload: entries of a Raft log, the last of which may have the maximum command size. */
    static final int PAYLOAD_BYTES_MAX = 16 << 20;

    private static final int VERSION = 1;
    /** The preface continues with the client's system id. Systems have an id only when all their servers know this version. */
    private static final int VERSION_WITH_SYSTEM = 2;

    private static final int SYSTEM_ID_BYTES = 36;
    /** Replaces the header length in the frame that refuses a client. The payload is the server's system id, if it has one. */
    private static final int REFUSAL = -1;

    private static final byte[] MAGIC = "DBFS".getBytes(StandardCharsets.US_ASCII);
    private static final int PREFACE_BYTES = MAGIC.length + 2;
    private static final int PREFIX_BYTES = 2 * Integer.BYTES;
    private static final ThreadLocal<ByteBuffer> OUT =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BufferedInput.BUFFER_BYTES));

    /** Two attempts of the kernel, the second after a second. */
    private static final int CONNECT_MILLIS = 1_500;
    /** TCP keep-alive detects a failed host after about 25 s, for connections without a deadline. */
    private static final int KEEPALIVE_IDLE_SECONDS = 10;

    private static final int KEEPALIVE_PROBES = 3;
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(3);

    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private final WireSocket socket;
    private final WireTransport transport;
    private final ReentrantLock sending = new ReentrantLock();
    /** The peer's listening address; null at the server. */
    private final @Nullable InetSocketAddress server;

    private final BufferedInput input;
    private final SystemIdentity system;
    /** The system id in the preface; empty if the client sent none. */
    private volatile String claimedSystem = "";

    private boolean isRefused;
    private int payloadLeft;

    private WireConnection(WireSocket socket, ByteBuffer in, @Nullable InetSocketAddress server, SystemIdentity system)
            throws IOException {
        this.system = system;
        this.socket = socket;
        this.transport = socket.transport();
        this.input = new BufferedInput(socket, in);
        this.server = server;
        SocketChannel channel = socket.channel();
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_IDLE_SECONDS);
        channel.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_IDLE_SECONDS / 2);
        channel.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KEEPALIVE_PROBES);
    }

    /** {@link #connect(InetSocketAddress, WireKind, TransportSecurity)} without encryption. */
    public static WireConnection connect(InetSocketAddress server, WireKind kind) throws IOException {
        return connect(server, kind, TransportSecurity.off());
    }

    /**
     * Connects within 1.5 s, and completes the TLS handshake within another 3 s. As long as plain connections are
     * allowed, one is used if the server aborts the handshake.
     *
     * @param kind of the exchanges
     */
    public static WireConnection connect(InetSocketAddress server, WireKind kind, TransportSecurity security)
            throws IOException {
        SystemIdentity system = security.identified().system();
        try {
            return connect(server, kind, security.connect(server), system, security.localPeers());
        } catch (HandshakeEndedException e) {
            if (security.allowsPlain()) {
                return connect(server, kind, null, system, Optional.empty());
            }
            throw e;
        }
    }

    /** The server has ended a connection without an alert, as one does that has no certificate. */
    private static final class HandshakeEndedException extends IOException {
        private static final long serialVersionUID = 1;

        HandshakeEndedException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private static WireConnection connect(
            InetSocketAddress server,
            WireKind kind,
            @Nullable SSLEngine engine,
            SystemIdentity system,
            Optional<LocalPeers> local)
            throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.socket().connect(server, CONNECT_MILLIS);
            if (local.isPresent()) {
                local.get().requirePrivilegedServer(channel.getLocalAddress(), channel.getRemoteAddress());
            }
            WireTransport transport = transport(channel, engine);
            ByteBuffer in =
                    ByteBuffer.allocateDirect(BufferedInput.BUFFER_BYTES).flip();
            WireConnection connection = new WireConnection(new ClientSocket(channel, transport), in, server, system);
            connection.sendPreface(kind);
            return connection;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private void sendPreface(WireKind kind) throws IOException {
        claimedSystem = system.id();
        writeFully(ByteBuffer.allocate(PREFACE_BYTES + SYSTEM_ID_BYTES)
                .put(MAGIC)
                .put((byte) (claimedSystem.isEmpty() ? VERSION : VERSION_WITH_SYSTEM))
                .put(kind.code())
                .put(claimedSystem.getBytes(StandardCharsets.US_ASCII))
                .flip());
    }

    /** Whether the preface had the client's current system id. It has not if the client learned the id later. */
    public boolean claimsCurrentSystem() {
        return claimedSystem.equals(system.id());
    }

    /**
     * Whether the server may handle the frame that it has received. If not, the client receives the reason, and none of
     * its later frames is admitted. Each frame is checked, because the server may learn its id while the connection is
     * open.
     */
    boolean admitsClient(WireKind kind) throws IOException {
        if (isRefused || claimedSystem.isEmpty()) {
            return !isRefused;
        }
        // A new replica receives its state before it knows its system.
        boolean isEarly = system.isNew() && kind != WireKind.RAFT;
        String own = isEarly ? "" : system.id();
        if (SystemIdentity.conflict(own, claimedSystem)) {
            var _ = system.refuseClient(remoteAddress().orElse(null), claimedSystem);
        } else if (!isEarly) {
            return true;
        }
        isRefused = true;
        sending.lock();
        try {
            writeFully(ByteBuffer.allocate(PREFIX_BYTES + own.length())
                    .putInt(REFUSAL)
                    .putInt(own.length())
                    .put(own.getBytes(StandardCharsets.US_ASCII))
                    .flip());
        } finally {
            sending.unlock();
        }
        return false;
    }

    private String receiveSystemId() throws IOException {
        return new String(input.readArray(SYSTEM_ID_BYTES), StandardCharsets.US_ASCII);
    }

    private static WireTransport transport(SocketChannel channel, @Nullable SSLEngine engine) throws IOException {
        if (engine == null) {
            return new PlainTransport(channel);
        }
        TlsTransport encrypted = new TlsTransport(channel, engine);
        WireDeadline deadline = WireDeadline.start(HANDSHAKE_TIMEOUT, () -> closeQuietly(channel));
        try (deadline) {
            encrypted.connect();
            return encrypted;
        } catch (SSLException | RuntimeException e) {
            encrypted.release();
            throw e;
        } catch (IOException e) {
            encrypted.release();
            throw deadline.hasPassed() ? deadline.exception() : new HandshakeEndedException(e);
        }
    }

    private static void closeQuietly(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            DeadlineMonitor.LOG.debug("close of a connection: {}", e.toString());
        }
    }

    /** The server's end of a connection. */
    static WireConnection accepted(WireSocket socket, SystemIdentity system) throws IOException {
        return new WireConnection(socket, EMPTY, null, system);
    }

    /** Receives through this buffer from now on. */
    void readThrough(ByteBuffer buffer) {
        input.readThrough(buffer);
    }

    /** Whether all received data has been consumed. */
    boolean isDrained() {
        return payloadLeft == 0 && !input.buffered().hasRemaining() && !transport.hasReceived();
    }

    /** Waits for the connection preface and returns the code of its kind. */
    byte receiveKind() throws IOException {
        if (!input.fill(PREFACE_BYTES)) {
            throw new EOFException("ended before it began");
        }
        ByteBuffer in = input.buffered();
        for (byte expected : MAGIC) {
            if (in.get() != expected) {
                throw new IOException("peer does not speak the wire protocol");
            }
        }
        byte version = in.get();
        if (version != VERSION && version != VERSION_WITH_SYSTEM) {
            throw new IOException("version of the wire protocol: " + version + " (expected: " + VERSION + " or "
                    + VERSION_WITH_SYSTEM + ")");
        }
        byte kind = in.get();
        if (version == VERSION_WITH_SYSTEM) {
            claimedSystem = receiveSystemId();
        }
        return kind;
    }

    /**
     * Whether there is unread input, including the end of the connection. Does not wait. For clients.
     *
     * @throws IOException if the connection is lost
     */
    public boolean hasInput() throws IOException {
        ByteBuffer in = input.buffered();
        if (in.hasRemaining() || payloadLeft > 0) {
            return true;
        }
        SocketChannel channel = socket.channel();
        channel.configureBlocking(false);
        try {
            return transport.read(in.clear()) != 0;
        } finally {
            in.flip();
            channel.configureBlocking(true);
        }
    }

    /** Whether both ends are on this host: they have the same address. */
    public boolean isWithinHost() throws IOException {
        SocketChannel channel = socket.channel();
        return channel.getRemoteAddress() instanceof InetSocketAddress remote
                && channel.getLocalAddress() instanceof InetSocketAddress local
                && remote.getAddress().equals(local.getAddress());
    }

    /**
     * A deadline after which the connection is closed, unless the deadline is closed before. If the server's host fails, the
     * connection is closed after some seconds.
     */
    public WireDeadline within(Duration timeout) {
        return WireDeadline.start(timeout, this::close, server);
    }

    /**
     * Waits for the next frame and returns its header. Skips the unread payload of the previous frame, and releases its memory.
     *
     * @return null if the peer closed the connection between two frames
     */
    public byte @Nullable [] receive() throws IOException {
        input.skip(payloadLeft);
        payloadLeft = 0;
        socket.release();
        if (!input.fill(PREFIX_BYTES)) {
            return null;
        }
        int headerBytes = input.buffered().getInt();
        int payloadBytes = input.buffered().getInt();
        if (headerBytes == REFUSAL && server != null) {
            throw payloadBytes == SYSTEM_ID_BYTES
                    ? system.refusedByServer(server, receiveSystemId())
                    : new IOException("the server has not joined a system yet");
        }
        requireWithin("header", headerBytes, HEADER_BYTES_MAX);
        requireWithin("payload", payloadBytes, PAYLOAD_BYTES_MAX);
        byte[] header = input.readArray(headerBytes);
        payloadLeft = payloadBytes;
        endFrame();
        return header;
    }

    /** Unread bytes of the received frame's payload. */
    public int payloadBytes() {
        return payloadLeft;
    }

    /** Fills {@code target}, which must not be longer than the unread payload. */
    public void receivePayload(ByteBuffer target) throws IOException {
        if (target.remaining() > payloadLeft) {
            throw new IOException("payload of " + payloadLeft + " bytes (expected: >= " + target.remaining() + ")");
        }
        payloadLeft -= target.remaining();
        input.read(target);
        endFrame();
    }

    /** The whole unread payload. At a server it counts against the port's memory until {@link #releasePayload}. */
    public byte[] receivePayload() throws IOException {
        byte[] payload = input.readArray(payloadLeft);
        payloadLeft = 0;
        endFrame();
        return payload;
    }

    /** The received payload is no longer needed. Thread-safe; the next {@link #receive} does the same. */
    void releasePayload() {
        socket.release();
    }

    private void endFrame() {
        if (payloadLeft == 0) {
            socket.endFrame();
        }
    }

    /** Sends a frame with the concatenated payload. Returns when the socket has taken all of it. */
    public void send(byte[] header, ByteBuffer... payload) throws IOException {
        int payloadBytes = 0;
        for (ByteBuffer piece : payload) {
            payloadBytes = Math.addExact(payloadBytes, piece.remaining());
        }
        ByteBuffer start = startOf(header, payloadBytes);
        sending.lock();
        try {
            if (payloadBytes <= start.remaining()) {
                for (ByteBuffer piece : payload) {
                    start.put(piece.duplicate());
                }
                writeFully(start.flip());
            } else {
                writeFully(start.flip(), payload);
            }
        } finally {
            sending.unlock();
        }
    }

    /** Whether the connection is encrypted. */
    public boolean isEncrypted() {
        return transport.isEncrypted();
    }

    /** Returns the peer's address; empty if the connection was closed early. */
    public Optional<SocketAddress> remoteAddress() {
        return Optional.ofNullable(socket.channel().socket().getRemoteSocketAddress());
    }

    /**
     * Returns the peer's identity; empty if the connection is not encrypted. At a server it is known once a frame has
     * been received.
     */
    public Optional<PeerIdentity> peer() {
        return transport.peer().flatMap(Certificates::identity);
    }

    /** The owner of the peer's socket, if the server has authenticated the peer by it. */
    Optional<LocalUser> localUser() {
        return transport.localUser();
    }

    /** As {@link #send(byte[], ByteBuffer...)}, with a payload that writes itself. Not for encrypted connections. */
    public void send(byte[] header, WirePayload payload) throws IOException {
        if (transport.isEncrypted()) {
            throw new IllegalStateException("a payload that writes itself to the socket is not encrypted");
        }
        ByteBuffer start = startOf(header, payload.bytes());
        sending.lock();
        try {
            writeFully(start.flip());
            for (int done = 0; done < payload.bytes(); ) {
                int count = payload.writeTo(socket.channel(), done);
                if (count == 0) {
                    socket.awaitWritable();
                }
                done += count;
            }
        } finally {
            sending.unlock();
        }
    }

    /**
     * Sends a frame from the server without waiting for the peer: data that the socket does not take is sent later. A peer that
     * reads nothing for too long is disconnected.
     *
     * @param payload must not change any more
     */
    public void reply(byte[] header, ByteBuffer payload) throws IOException {
        if (!(socket instanceof ServedSocket served)) {
            throw new IllegalStateException("a client does not reply");
        }
        ByteBuffer start = startOf(header, payload.remaining());
        ByteBuffer rest = payload;
        if (payload.remaining() <= start.remaining()) {
            start.put(payload);
            rest = EMPTY;
        }
        long kept;
        sending.lock();
        try {
            kept = served.post(start.flip(), rest);
        } catch (OutOfMemoryError e) {
            // Direct memory for the copy from the heap. The thread that applies the log must survive this.
            throw new IOException("no memory for a reply", e);
        } finally {
            sending.unlock();
        }
        served.count(kept);
    }

    /** Sends more of the pending replies. Does not wait for the peer. */
    void flush(ServedSocket served) throws IOException {
        sending.lock();
        try {
            served.flush();
        } finally {
            sending.unlock();
        }
    }

    /** Releases the memory of received and unsent data after the connection has ended. */
    void drop(ServedSocket served) {
        sending.lock();
        try {
            served.drop();
        } finally {
            sending.unlock();
        }
    }

    /** This thread's buffer, or a new one if the frame is longer, with the start of the frame. */
    private static ByteBuffer startOf(byte[] header, int payloadBytes) throws IOException {
        requireWithin("header", header.length, HEADER_BYTES_MAX);
        requireWithin("payload", payloadBytes, PAYLOAD_BYTES_MAX);
        ByteBuffer start = PREFIX_BYTES + header.length <= BufferedInput.BUFFER_BYTES
                ? OUT.get().clear()
                : ByteBuffer.allocateDirect(PREFIX_BYTES + header.length);
        return start.putInt(header.length).putInt(payloadBytes).put(header);
    }

    private void writeFully(ByteBuffer start, ByteBuffer[] payload) throws IOException {
        ByteBuffer[] all = new ByteBuffer[1 + payload.length];
        all[0] = start;
        long left = start.remaining();
        for (int i = 0; i < payload.length; i++) {
            all[1 + i] = payload[i].duplicate();
            left += payload[i].remaining();
        }
        while (left > 0) {
            long written = transport.write(all);
            if (written == 0) {
                socket.awaitWritable();
            }
            left -= written;
        }
        flushFully();
    }

    private void writeFully(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (transport.write(bytes) == 0) {
                socket.awaitWritable();
            }
        }
        flushFully();
    }

    private void flushFully() throws IOException {
        while (!transport.flush()) {
            socket.awaitWritable();
        }
    }

    private static void requireWithin(String what, int bytes, int max) throws IOException {
        if (bytes < 0 || bytes > max) {
            throw new IOException(what + " of " + bytes + " bytes (expected: 0 to " + max + ")");
        }
    }

    /** Closes the connection; a thread that waits for it gets an IOException. */
    @Override
    public void close() {
        socket.close();
    }

    @Override
    public String toString() {
        return "connection " + socket.channel();
    }
}
