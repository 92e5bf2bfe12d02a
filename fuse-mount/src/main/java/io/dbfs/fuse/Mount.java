package io.dbfs.fuse;

import java.time.Duration;
import java.util.OptionalInt;

/** A filesystem under a directory, from {@code Mounts.mount} until it is unmounted. Thread-safe. */
public interface Mount extends AutoCloseable {
    /**
     * Returns when the directory is unmounted, by {@link #close} or externally, and all calls into the filesystem have returned.
     */
    void awaitUnmounted();

    /** The descriptor of the connection to the kernel, if another process can continue to serve it. */
    default OptionalInt descriptor() {
        return OptionalInt.empty();
    }

    /**
     * Leaves all further requests to a successor, and waits for those that are being served. The process must exit afterwards without
     * closing the mount. Requires a {@link #descriptor}.
     *
     * @return false on timeout
     */
    default boolean pause(Duration timeout) throws InterruptedException {
        throw new UnsupportedOperationException("this adapter cannot hand a mount over");
    }

    /**
     * Unmounts even if the mount is in use, and waits (at most some seconds) until the last call into the filesystem has
     * returned. Does not close the filesystem. A second call does nothing.
     */
    @Override
    void close();
}
