package io.dbfs.rpc.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** The client's socket. Reads and writes block; a {@link WireDeadline} limits them. */
record ClientSocket(SocketChannel channel, WireTransport transport) implements WireSocket {
    @Override
    public int read(ByteBuffer target) throws IOException {
        return transport.read(target);
    }

    @Override
    public void awaitWritable() {
        // The channel is blocking: write(2) has already waited.
    }

    @Override
    public void reserve(int bytes) {
        // Only servers limit memory: a client receives what it requested.
    }

    @Override
    public void release(long bytes) {
        // As above.
    }

    @Override
    public void release() {
        // As above.
    }

    @Override
    public void endFrame() {
        // The user's deadline detects a slow peer.
    }

    @Override
    public void close() {
        try {
            channel.close();
            transport.release();
        } catch (IOException e) {
            // Pending data is lost with the connection, as expected.
            DeadlineMonitor.LOG.debug("close of a connection: {}", e.toString());
        }
    }
}
