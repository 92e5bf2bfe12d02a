package io.dbfs.fuse.kernel;

import io.dbfs.fuse.kernel.device.Workers;
import io.dbfs.fuse.kernel.protocol.Requests;
import io.dbfs.fuse.libfuse.KernelConnection;
import io.dbfs.fuse.libfuse.KilledDaemons;
import io.dbfs.fuse.libfuse.LibFuse;
import java.time.Duration;
import jnr.ffi.Pointer;

/** A kernel connection opened by libfuse and served by our threads. */
final class KernelSession implements KernelConnection {
    private final LibFuse libfuse;
    private final Pointer channel;
    private final Workers workers;
    private final DeviceKernelCache cache;
    private final Requests requests;
    private final KilledDaemons.Mark mark;

    KernelSession(
            LibFuse libfuse,
            Pointer channel,
            Workers workers,
            DeviceKernelCache cache,
            Requests requests,
            KilledDaemons.Mark mark) {
        this.mark = mark;
        this.libfuse = libfuse;
        this.channel = channel;
        this.workers = workers;
        this.cache = cache;
        this.requests = requests;
    }

    @Override
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        return workers.awaitEnd(timeout);
    }

    @Override
    public boolean awaitDisconnected(Duration timeout) throws InterruptedException {
        return workers.awaitDisconnected(timeout);
    }

    /** Closes the descriptor, from which libfuse detects that the mount has ended. */
    @Override
    public void dispose() {
        cache.close();
        requests.close();
        libfuse.unmount("", channel);
        mark.close();
    }
}
