package io.dbfs.fuse.kernel;

import io.dbfs.common.metrics.CallTimes;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** Requests of a kernel that never interrupts. */
public final class IdleRequests {
    private IdleRequests() {}

    public static Requests create() {
        ScheduledExecutorService timer = new ScheduledThreadPoolExecutor(0);
        timer.shutdown();
        return new Requests(
                (address, length) -> true, pid -> Signals.State.NONE, timer, new CallTimes(System::nanoTime), 0);
    }
}
