package io.dbfs.rpc.wire;

import java.io.IOException;
import java.net.InetSocketAddress;

/** Resolves the wire protocol's address of a process. Thread-safe. */
public interface WireLocator {
    /**
     * The address to connect to. Blocks for a bounded time if it is not cached.
     *
     * @param address host:port of the process's API
     * @throws IOException if the process does not report it
     */
    InetSocketAddress locate(String address) throws IOException;

    /** The process was not found at the cached address. */
    void forget(String address);
}
