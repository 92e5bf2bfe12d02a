package io.dbfs.rpc.wire;

import java.io.IOException;

/** The server side of connections of one kind. Thread-safe. */
public interface WireService {
    /** The kind that it serves. */
    WireKind kind();

    /** Starts serving a connection. Does not block. */
    Exchanges open(WireConnection connection);

    /** Handles the requests of one connection. {@link #receive} is called by one thread at a time, not always the same. */
    @FunctionalInterface
    interface Exchanges {
        /**
         * Handles a frame, whose payload is still to be received. May block, and receive further frames that belong to the
         * request.
         *
         * @throws IOException if the connection is lost or the peer violates the protocol; the connection is closed then
         */
        void receive(byte[] header) throws IOException;

        /** The connection has ended. Called once, on any thread; must not block. */
        default void ended() {}
    }
}
