package io.dbfs.client.chunk;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Cache of open chunk files. Idle files are closed after some seconds, because a deleted chunk takes disk space while its file is
 * open. Thread-safe.
 */
final class DescriptorCache implements AutoCloseable {
    /** Covers 4 GiB of full chunks, and stays within the usual limit of open files. */
    static final int OPEN_MAX = 512;

    static final Duration IDLE_MAX = Duration.ofSeconds(10);

    private final Cache<Key, ChunkDescriptor> open;
    private volatile boolean closed;

    /** A chunk on one node. {@code direct}: opened for direct I/O. */
    record Key(String address, NodeId node, ChunkId chunk, boolean direct) {}

    /** {@code timer} runs short tasks, and only while files are open. {@code nanoClock} counts nanoseconds from any origin. */
    DescriptorCache(ScheduledExecutorService timer, LongSupplier nanoClock) {
        this.open = Caffeine.newBuilder()
                .maximumSize(OPEN_MAX)
                .expireAfterAccess(IDLE_MAX)
                .ticker(nanoClock::getAsLong)
                .scheduler(Scheduler.forScheduledExecutorService(timer))
                .executor(Runnable::run)
                .<Key, ChunkDescriptor>removalListener((key, descriptor, cause) -> {
                    if (descriptor != null) {
                        descriptor.file().close();
                    }
                })
                .build();
    }

    @Nullable
    ChunkDescriptor get(Key key) {
        return open.getIfPresent(key);
    }

    /** Caches an open file and takes over closing it. */
    void put(Key key, ChunkDescriptor descriptor) {
        open.put(key, descriptor);
        if (closed) {
            open.invalidateAll();
        }
    }

    /** Closes a chunk's file; pending reads still finish. */
    void remove(Key key) {
        open.invalidate(key);
    }

    int size() {
        return (int) open.estimatedSize();
    }

    /** Closes idle files now, for tests. */
    void sweep() {
        open.cleanUp();
    }

    @Override
    public void close() {
        closed = true;
        open.invalidateAll();
    }
}
