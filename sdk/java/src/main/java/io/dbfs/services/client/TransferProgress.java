package io.dbfs.services.client;

/** Receives the progress of an upload or download on the copying thread. */
@FunctionalInterface
public interface TransferProgress {
    /** Reports the total number of bytes copied. The number decreases if some must be copied again. */
    void copied(long bytes);

    /** Reports that the transfer is queued at a gateway behind {@code ahead} requests. */
    default void waiting(int ahead) {}
}
