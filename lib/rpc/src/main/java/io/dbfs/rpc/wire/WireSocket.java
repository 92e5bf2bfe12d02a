package io.dbfs.rpc.wire;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** The socket of a {@link WireConnection}. */
interface WireSocket extends Closeable {
    SocketChannel channel();

    /** Carries the connection's bytes over the channel. */
    WireTransport transport();

    /** Reads available data, and waits if there is none; -1 at the end of the connection. */
    int read(ByteBuffer target) throws IOException;

    /** Waits until the socket is writable, after an incomplete write. */
    void awaitWritable() throws IOException;

    /** Reserves memory for bytes that are about to be received; waits for it. */
    void reserve(int bytes) throws IOException;

    /** Releases part of the reserved memory. Thread-safe. */
    void release(long bytes);

    /** Releases all reserved memory. Thread-safe. */
    void release();

    /** The frame has been received completely. */
    void endFrame();

    /** Closes the connection. Thread-safe. */
    @Override
    void close();
}
