package io.dbfs.services.client;

/** Hears how an upload or download goes on, on the thread that copies. */
@FunctionalInterface
public interface TransferProgress {
    /** So many bytes of the file have been copied; fewer than before if some must be copied again. */
    void copied(long bytes);

    /** It waits for its turn at a gateway; {@code ahead} requests are served before. */
    default void waiting(int ahead) {}
}
