package io.dbfs.fuse.kernel;

import io.dbfs.common.Errno;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The reply to one request, written field by field and sent once. */
final class Reply {
    private final RequestMemory memory;
    private final Outlet outlet;
    private final ByteBuffer bytes;
    private long unique;
    private boolean sent;
    private boolean deferred;
    private @Nullable PendingRequest pending;

    Reply(RequestMemory memory, Outlet outlet) {
        this.memory = memory;
        this.outlet = outlet;
        this.bytes = memory.reply();
    }

    /** Starts the reply to a request that cannot be interrupted. */
    void begin(long requestUnique) {
        unique = requestUnique;
        pending = null;
        sent = false;
        deferred = false;
        bytes.clear().position(RequestMemory.REPLY_HEADER_BYTES);
    }

    /** Starts the reply to a request that other threads may answer first. */
    void begin(PendingRequest request) {
        begin(request.unique());
        pending = request;
    }

    /** The request, for other threads that may answer it first. */
    PendingRequest pending() {
        PendingRequest request = pending;
        if (request == null) {
            throw new IllegalStateException("request " + unique + " cannot be interrupted");
        }
        return request;
    }

    /** The request will be answered asynchronously, without a payload, through the returned object. */
    PendingRequest later() {
        PendingRequest request = pending;
        if (sent || request == null) {
            throw new IllegalStateException("request " + unique + " cannot be answered later");
        }
        sent = true;
        deferred = true;
        return request;
    }

    /** The request, if its handler has left the answer for {@link #later}. */
    @Nullable
    PendingRequest deferred() {
        return deferred ? pending : null;
    }

    /** How long the request took; 0 if it is not answered, or was not measured. */
    long tookNanos() {
        PendingRequest request = pending;
        return request == null ? 0 : request.tookNanos();
    }

    boolean isSent() {
        return sent;
    }

    Reply u16(int value) {
        bytes.putShort((short) value);
        return this;
    }

    Reply u32(int value) {
        bytes.putInt(value);
        return this;
    }

    Reply u64(long value) {
        bytes.putLong(value);
        return this;
    }

    Reply zeros(int count) {
        for (int i = 0; i < count; i++) {
            bytes.put((byte) 0);
        }
        return this;
    }

    Reply raw(byte[] data) {
        bytes.put(data);
        return this;
    }

    /** Number of payload bytes written so far. */
    int payloadBytes() {
        return bytes.position() - RequestMemory.REPLY_HEADER_BYTES;
    }

    /** A buffer for the payload; {@link #filled} sets how much of it was used. */
    ByteBuffer payload(int length) {
        return bytes.slice(RequestMemory.REPLY_HEADER_BYTES, length);
    }

    Reply filled(int length) {
        bytes.position(RequestMemory.REPLY_HEADER_BYTES + length);
        return this;
    }

    /**
     * Sends the reply as a success.
     *
     * @return false if the kernel no longer waits for it: the operation's references must then be undone
     */
    boolean send() {
        return transmit(null);
    }

    /** Sends a failure and discards the payload. */
    void error(Errno errno) {
        bytes.position(RequestMemory.REPLY_HEADER_BYTES);
        transmit(errno);
    }

    private boolean transmit(@Nullable Errno failure) {
        if (sent) {
            throw new IllegalStateException("request " + unique + " has already been answered");
        }
        sent = true;
        PendingRequest request = pending;
        if (request != null && !request.claim(failure)) {
            return false;
        }
        int length = bytes.position();
        bytes.putInt(0, length).putInt(4, failure == null ? 0 : -failure.code()).putLong(8, unique);
        boolean accepted = outlet.send(memory.replyAddress(), length);
        if (request != null) {
            request.markDelivered();
        }
        return accepted;
    }
}
