package io.dbfs.rpc.wire;

import io.dbfs.common.security.LocalUser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * Carries a connection's bytes over its socket, as they are or encrypted. Blocks if the socket does. Reading and writing may
 * happen at the same time, by one thread each; the other methods are thread-safe.
 */
interface WireTransport {
    /**
     * Maximum size of one read or write with heap memory. The JDK copies it through a direct buffer of that size, and keeps that
     * buffer for the thread.
     */
    int HEAP_BYTES_MAX = 32 << 10;

    /** Reads available data; 0 if a non-blocking socket has none, -1 at the end of the connection. */
    int read(ByteBuffer target) throws IOException;

    /** Writes some of the data and returns its length, which may be 0. Some of it may be kept until {@link #flush}. */
    long write(ByteBuffer... pieces) throws IOException;

    /** Passes everything that was written to the socket; false if a non-blocking socket does not take all of it. */
    boolean flush() throws IOException;

    /** Memory of data that the socket has not taken. */
    int unsentBytes();

    /** Whether received data waits in memory, so that a selector does not report it. */
    boolean hasReceived();

    /** Whether the data is encrypted. */
    boolean isEncrypted();

    /** The peer's certificate; empty if the connection is not encrypted. Known once data has been received. */
    Optional<X509Certificate> peer();

    /** The owner of the peer's socket, if the peer was authenticated by it. */
    default Optional<LocalUser> localUser() {
        return Optional.empty();
    }

    /** Frees memory after the socket was closed. Other threads may still use the transport, and get an IOException. */
    void release();
}
