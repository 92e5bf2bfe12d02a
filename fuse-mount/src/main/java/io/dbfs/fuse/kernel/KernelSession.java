package io.dbfs.fuse.kernel;

import io.dbfs.fuse.libfuse.KernelConnection;
import io.dbfs.fuse.libfuse.KilledDaemons;
import io.dbfs.fuse.libfuse.LibC;
import java.time.Duration;

/** A kernel connection opened by libfuse and served by our threads. */
final class KernelSession implements KernelConnection {
    private final int descriptor;
    private final Workers workers;
    private final DeviceKernelCache cache;
    private final IsolatedSenders senders;
    private final Requests requests;
    private final KilledDaemons.Mark mark;

    KernelSession(
            int descriptor,
            Workers workers,
            DeviceKernelCache cache,
            IsolatedSenders senders,
            Requests requests,
            KilledDaemons.Mark mark) {
        this.mark = mark;
        this.descriptor = descriptor;
        this.workers = workers;
        this.cache = cache;
        this.senders = senders;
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

    @Override
    public void dispose() {
        cache.close();
        senders.close();
        requests.close();
        LibC.close(descriptor);
        mark.close();
    }
}
