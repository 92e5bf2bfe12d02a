package io.dbfs.common.fs;

/**
 * Tracks which kernel requests have been registered. Several threads read requests from the kernel, so an earlier request may be
 * registered after a later one. Thread-safe; both methods block for a bounded time, usually some microseconds.
 */
public interface RequestOrder {
    /** The instance for a mount that does not register requests. */
    RequestOrder NONE = new RequestOrder() {
        @Override
        public void awaitEarlier() {
            // Nothing is registered.
        }

        @Override
        public void awaitSent() {
            // Nothing is registered.
        }
    };

    /** Waits until every request that the kernel sent before the caller's is registered. */
    void awaitEarlier();

    /** Waits until every request that the kernel has sent before this call is registered. */
    void awaitSent();
}
