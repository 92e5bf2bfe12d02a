package io.dbfs.rpc.leader;

import io.dbfs.common.concurrent.CallDeadline;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Learns what the calling thread waits for, so that slow operations can be explained. */
public interface WaitObserver {
    /** Ignores all waits. */
    WaitObserver NONE = new WaitObserver() {
        @Override
        public void waitFor(Object whom, @Nullable String where) {}

        @Override
        public void proceed() {}
    };

    /**
     * The operation is about to wait.
     *
     * @param whom its {@code toString} names what is waited for, at any later time and on any thread
     * @param where "host:port" of the process that is to answer; null if {@code whom} names it
     */
    void waitFor(Object whom, @Nullable String where);

    /** The wait has ended. */
    void proceed();

    /** Returns the deadline of the operation. Work that belongs to no operation gets a new one each time. */
    default CallDeadline deadline(Duration timeout, LongSupplier nanoTime) {
        return CallDeadline.after(timeout, nanoTime);
    }
}
