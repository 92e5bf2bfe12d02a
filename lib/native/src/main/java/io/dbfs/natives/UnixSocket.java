package io.dbfs.natives;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import jnr.ffi.Memory;
import jnr.ffi.Pointer;
import org.jspecify.annotations.Nullable;

/**
 * A connection between two local processes that carries short messages, each with an optional open file. One thread sends and one
 * receives at a time; closing is thread-safe.
 */
public final class UnixSocket implements AutoCloseable {
    /** The longest message: room for a checksum of each 4 KiB of the largest chunk. */
    static final int MESSAGE_BYTES_MAX = 72 << 10;

    private static final int SOL_SOCKET = 1;
    private static final int SO_PEERCRED = 17;
    private static final int SO_RCVTIMEO = 20;
    private static final int SO_SNDTIMEO = 21;
    private static final int SHUT_RDWR = 2;

    private final Descriptor descriptor;
    private final Envelope sent = new Envelope(MESSAGE_BYTES_MAX);
    private final Envelope received = new Envelope(MESSAGE_BYTES_MAX);

    UnixSocket(Descriptor descriptor) {
        this.descriptor = descriptor;
    }

    /**
     * A received message.
     *
     * @param file the file passed with it; to be closed by the receiver
     */
    public record Message(byte[] bytes, @Nullable ReadableFile file) {}

    /**
     * Connects to a {@link UnixListener}.
     *
     * @param timeout for connecting, and for each message sent or received
     * @throws NativeException if nothing listens on this name
     */
    public static UnixSocket connect(String name, Duration timeout) throws NativeException {
        return connect(new UnixAddress(name), timeout);
    }

    /** As {@link #connect(String, Duration)}, to a socket file. */
    public static UnixSocket connect(Path file, Duration timeout) throws NativeException {
        return connect(new UnixAddress(file), timeout);
    }

    private static UnixSocket connect(UnixAddress address, Duration timeout) throws NativeException {
        UnixSocket socket = new UnixSocket(UnixAddress.socket());
        try {
            socket.setTimeout(timeout);
            socket.descriptor.call(
                    "connect", number -> SystemCalls.C.connect(number, address.memory(), address.length()));
            return socket;
        } catch (NativeException e) {
            socket.close();
            throw e;
        }
    }

    /** Sets the timeout for sending to a peer that does not receive; without it, sending may block for ever. */
    public void limitSending(Duration timeout) throws NativeException {
        limit(SO_SNDTIMEO, timeout);
    }

    /** Sets the timeout for each message sent or received from now on; zero removes it. */
    public void setTimeout(Duration timeout) throws NativeException {
        limitSending(timeout);
        limit(SO_RCVTIMEO, timeout);
    }

    private void limit(int option, Duration timeout) throws NativeException {
        Pointer time = Memory.allocateDirect(SystemCalls.RUNTIME, 2 * Long.BYTES);
        time.putLong(0, timeout.toSeconds());
        time.putLong(Long.BYTES, timeout.toNanosPart() / 1000);
        descriptor.call(
                "setsockopt", number -> SystemCalls.C.setsockopt(number, SOL_SOCKET, option, time, 2 * Long.BYTES));
    }

    /** The user of the peer at the time when it connected or started to listen, from the kernel. */
    public int peerUser() throws NativeException {
        // struct ucred: pid, uid, gid; followed by the length for getsockopt(2).
        int bytes = 3 * Integer.BYTES;
        Pointer credentials = Memory.allocateDirect(SystemCalls.RUNTIME, bytes + Integer.BYTES);
        credentials.putInt(bytes, bytes);
        Pointer length = credentials.slice(bytes);
        descriptor.call(
                "getsockopt", number -> SystemCalls.C.getsockopt(number, SOL_SOCKET, SO_PEERCRED, credentials, length));
        return credentials.getInt(Integer.BYTES);
    }

    /** Sends a message, with an open file that the peer can then read; it also stays open here. */
    public void send(byte[] message, @Nullable ReadableFile file) throws NativeException {
        if (file == null) {
            send(message, -1);
        } else {
            file.descriptor().call("sendmsg", passed -> send(message, passed));
        }
    }

    private long send(byte[] message, int passed) throws NativeException {
        return descriptor.call("sendmsg", number -> sent.send(number, message, passed));
    }

    /**
     * Waits for a message.
     *
     * @throws EOFException if the peer has closed the connection
     * @throws IOException if the message is longer than {@link #MESSAGE_BYTES_MAX}, or on timeout
     */
    public Message receive() throws IOException {
        int length = (int) descriptor.call("recvmsg", received::receive);
        ReadableFile file = received.file();
        if (length == 0 || received.isCutOff()) {
            if (file != null) {
                file.close();
            }
            throw length == 0 ? new EOFException("ended by the peer") : new IOException("message is too long");
        }
        return new Message(received.bytes(length), file);
    }

    static void shutDown(Descriptor descriptor) {
        try {
            descriptor.call("shutdown", number -> SystemCalls.C.shutdown(number, SHUT_RDWR));
        } catch (NativeException e) {
            // Disconnected or closed: no thread is waiting.
            return;
        }
    }

    /** Also interrupts a wait for messages. */
    @Override
    public void close() {
        shutDown(descriptor);
        descriptor.close();
    }
}
