package io.dbfs.fuse.libfuse;

import java.time.Duration;

/** A connection to the kernel, served by its own threads. */
public interface KernelConnection {
    /** Waits until the kernel has closed the connection and all threads have exited. Returns false on timeout. */
    boolean awaitEnd(Duration timeout) throws InterruptedException;

    /**
     * Waits until the kernel has closed the connection. Returns false on timeout, and always true if the adapter cannot
     * detect this.
     */
    default boolean awaitDisconnected(Duration timeout) throws InterruptedException {
        return true;
    }

    /** Frees the session's resources; called once, after its end. */
    void dispose();
}
