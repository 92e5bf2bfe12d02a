package io.dbfs.fuse.kernel;

import io.dbfs.fuse.Mount;
import io.dbfs.fuse.libfuse.SessionMount;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;

/** A mount that speaks the kernel's protocol, and that another process can therefore take over. */
public final class KernelMount implements Mount {
    private final SessionMount mount;
    private final int descriptor;
    private final Workers workers;
    private final List<InheritedRequest> inherited;
    private final AtomicBoolean started = new AtomicBoolean();

    KernelMount(SessionMount mount, int descriptor, Workers workers, List<InheritedRequest> inherited) {
        this.mount = mount;
        this.descriptor = descriptor;
        this.workers = workers;
        this.inherited = inherited;
    }

    /** Starts to serve requests. A second call does nothing. */
    public void start() {
        if (started.compareAndSet(false, true)) {
            workers.resume(inherited);
        }
    }

    @Override
    public void awaitUnmounted() {
        mount.awaitUnmounted();
    }

    @Override
    public OptionalInt descriptor() {
        return OptionalInt.of(descriptor);
    }

    @Override
    public boolean pause(Duration timeout) throws InterruptedException {
        return workers.pause(timeout);
    }

    @Override
    public void close() {
        // An unmount sends requests.
        start();
        mount.close();
    }
}
