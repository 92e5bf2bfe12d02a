package io.dbfs.natives;

import jnr.ffi.Memory;
import jnr.ffi.Pointer;

/** How often threads of this process have waited: each time costs two switches, and keeps an idle processor awake. */
public final class WakeUps {
    private static final int ALL_THREADS = 0;
    /** Of {@code struct rusage}, as on all 64-bit systems. */
    private static final int USAGE_BYTES = 144;

    private static final int VOLUNTARY_SWITCHES = 128;

    private WakeUps() {}

    /** Since the process began, those of threads that have ended included. */
    public static long count() {
        Pointer usage = Memory.allocateDirect(SystemCalls.RUNTIME, USAGE_BYTES, true);
        if (SystemCalls.C.getrusage(ALL_THREADS, usage) != 0) {
            throw new IllegalStateException("getrusage: " + SystemCalls.C.strerror(SystemCalls.errno()));
        }
        return usage.getLong(VOLUNTARY_SWITCHES);
    }
}
