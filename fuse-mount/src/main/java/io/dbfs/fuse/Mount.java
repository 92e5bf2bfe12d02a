package io.dbfs.fuse;

/** A filesystem under a directory, from {@code Mounts.mount} until it is unmounted. Thread-safe. */
public interface Mount extends AutoCloseable {
    /**
     * Returns when the directory is unmounted, by {@link #close} or externally, and all calls into the filesystem have returned.
     */
    void awaitUnmounted();

    /**
     * Unmounts even if the mount is in use, and waits (at most some seconds) until the last call into the filesystem has
     * returned. Does not close the filesystem. A second call does nothing.
     */
    @Override
    void close();
}
