package io.dbfs.rpc.wire;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Buffered input from a peer. Used by one thread at a time. */
final class BufferedInput {
    /** Fits a call that writes a page. */
    static final int BUFFER_BYTES = 8 << 10;
    /** Initial size of an array of any announced length; it grows as data arrives. */
    private static final int FIRST_BYTES = 64 << 10;

    private static final int GROWTH = 4;

    private final WireSocket socket;
    private ByteBuffer buffer;

    /** @param buffer contains the data read ahead, between position and limit */
    BufferedInput(WireSocket socket, ByteBuffer buffer) {
        this.socket = socket;
        this.buffer = buffer;
    }

    /** Switches to another buffer and discards the data in the previous one. */
    void readThrough(ByteBuffer next) {
        buffer = next;
    }

    /** The buffer with the data read ahead. */
    ByteBuffer buffered() {
        return buffer;
    }

    /** Reads until this many bytes are buffered; false if the peer closed the connection before the first of them. */
    boolean fill(int bytes) throws IOException {
        if (buffer.remaining() >= bytes) {
            return true;
        }
        buffer.compact();
        try {
            while (buffer.position() < bytes) {
                if (socket.read(buffer) < 0) {
                    if (buffer.position() == 0) {
                        return false;
                    }
                    throw new EOFException("ended within a frame");
                }
            }
        } finally {
            buffer.flip();
        }
        return true;
    }

    /** Memory is allocated as data arrives: a peer may announce more than it sends. */
    byte[] readArray(int length) throws IOException {
        int room = Math.min(length, FIRST_BYTES);
        if (room > BUFFER_BYTES) {
            socket.reserve(room);
        }
        byte[] bytes = new byte[room];
        read(ByteBuffer.wrap(bytes));
        while (room < length) {
            int done = room;
            room = (int) Math.min(length, (long) GROWTH * done);
            socket.reserve(room);
            bytes = Arrays.copyOf(bytes, room);
            socket.release(done);
            read(ByteBuffer.wrap(bytes, done, room - done));
        }
        return bytes;
    }

    /** Fills a buffer. */
    void read(ByteBuffer target) throws IOException {
        int buffered = Math.min(buffer.remaining(), target.remaining());
        target.put(target.position(), buffer, buffer.position(), buffered);
        target.position(target.position() + buffered);
        buffer.position(buffer.position() + buffered);
        int end = target.limit();
        while (target.position() < end) {
            target.limit(target.isDirect() ? end : Math.min(end, target.position() + WireTransport.HEAP_BYTES_MAX));
            if (socket.read(target) < 0) {
                throw new EOFException("ended within a frame");
            }
        }
        target.limit(end);
    }

    /** Skips this many bytes. */
    void skip(int bytes) throws IOException {
        for (int left = bytes; left > 0; ) {
            if (!buffer.hasRemaining() && !fill(1)) {
                throw new EOFException("ended within a payload");
            }
            int count = Math.min(left, buffer.remaining());
            buffer.position(buffer.position() + count);
            left -= count;
        }
    }
}
