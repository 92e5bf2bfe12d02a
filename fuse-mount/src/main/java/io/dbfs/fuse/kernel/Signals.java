package io.dbfs.fuse.kernel;

/** Detects fatal signals of threads. Thread-safe. */
@FunctionalInterface
interface Signals {
    /** The delivery state of a thread's fatal signal. */
    enum State {
        /** The thread has no fatal signal, or its state is unknown. */
        NONE,
        /** A fatal signal is pending, or the thread no longer exists. */
        PENDING,
        /** A fatal signal has been delivered, and the kernel is closing the thread's files. */
        DELIVERED
    }

    State fatalSignal(int pid);
}
