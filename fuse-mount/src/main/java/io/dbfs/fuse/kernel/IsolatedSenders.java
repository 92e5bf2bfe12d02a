package io.dbfs.fuse.kernel;

import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.fuse.libfuse.LibC;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/**
 * Sends the notices that can block, from threads that do not share the descriptors of the process.
 *
 * <p>If the daemon is killed, such a thread stays in the kernel until the successor has answered the request that holds its lock. With
 * the shared descriptors, it would keep all ports, connections and file locks of the daemon, which the successor may need first.
 *
 * <p>These threads must neither log nor load a class, because both use descriptors. Thread-safe.
 */
final class IsolatedSenders implements Outlet, AutoCloseable {
    private final Device device;

    /** Unbounded, because no notice may wait for another. Each caller needs one thread at most. */
    private final ExecutorService threads;

    /** @param mark another descriptor that the threads keep, or a negative number */
    IsolatedSenders(Device device, int mark) {
        this.device = device;
        ThreadFactory names = DaemonThreads.factory("fuse-notice");
        threads = Executors.newCachedThreadPool(loop -> names.newThread(() -> {
            // The kernel refuses this write. It loads everything that later ones need.
            var _ = device.write(0, 0);
            LibC.keepOnlyInThread(device.descriptor(), mark);
            loop.run();
        }));
    }

    @Override
    public boolean send(long address, int length) {
        return Device.isAccepted(
                CompletableFuture.supplyAsync(() -> device.write(address, length), threads)
                        .join(),
                length);
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
