package io.dbfs.natives;

import jnr.ffi.Memory;
import jnr.ffi.Pointer;

/** Counts the voluntary context switches of this process. Each wait costs two switches, and keeps an idle CPU awake. */
public final class WakeUps {
    private static final int ALL_THREADS = 0;
    /** The size of {@code struct rusage} on all 64-bit systems. */
    private static final int USAGE_BYTES = 144;

    private static final int VOLUNTARY_SWITCHES = 128;

    private WakeUps() {}

    /** Returns the count since the process started, including threads that have exited. */
    public static long count() {
        Pointer usage = Memory.allocateDirect(SystemCalls.RUNTIME, USAGE_BYTES, true);
        if (SystemCalls.C.getrusage(ALL_THREADS, usage) != 0) {
            throw new IllegalStateException("getrusage: " + SystemCalls.C.strerror(SystemCalls.errno()));
        }
        return usage.getLong(VOLUNTARY_SWITCHES);
    }
}
