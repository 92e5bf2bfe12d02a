package io.dbfs.rpc.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** The socket itself. */
record PlainTransport(SocketChannel channel) implements WireTransport {
    @Override
    public int read(ByteBuffer target) throws IOException {
        return channel.read(target);
    }

    @Override
    public long write(ByteBuffer... frame) throws IOException {
        if (frame.length == 1 && frame[0].remaining() <= HEAP_BYTES_MAX) {
            // Most frames are short and sent at once: avoid allocating arrays.
            return channel.write(frame[0]);
        }
        ByteBuffer[] pieces = new ByteBuffer[frame.length];
        int count = 0;
        boolean whole = true;
        for (ByteBuffer buffer : frame) {
            if (whole && buffer.hasRemaining()) {
                whole = buffer.isDirect() || buffer.remaining() <= HEAP_BYTES_MAX;
                pieces[count++] = whole ? buffer.duplicate() : buffer.slice(buffer.position(), HEAP_BYTES_MAX);
            }
        }
        long written = channel.write(pieces, 0, count);
        long left = written;
        for (ByteBuffer buffer : frame) {
            int taken = (int) Math.min(left, buffer.remaining());
            buffer.position(buffer.position() + taken);
            left -= taken;
        }
        return written;
    }

    @Override
    public boolean flush() {
        return true;
    }

    @Override
    public int unsentBytes() {
        return 0;
    }

    @Override
    public boolean hasReceived() {
        return false;
    }

    @Override
    public boolean isEncrypted() {
        return false;
    }

    @Override
    public Optional<X509Certificate> peer() {
        return Optional.empty();
    }

    @Override
    public void release() {
        // The socket has no other memory.
    }
}
