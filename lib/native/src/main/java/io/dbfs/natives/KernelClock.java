package io.dbfs.natives;

import jnr.ffi.Memory;

/** The kernel's view of its wall clock. */
public final class KernelClock {
    /** More than struct timex of any 64-bit Linux. */
    private static final int TIMEX_BYTES = 512;
    /** A result of adjtimex(2): the clock is not synchronized. */
    private static final int TIME_ERROR = 5;

    private KernelClock() {}

    /** Returns whether a time service, such as chrony, synchronizes the clock. */
    public static boolean isSynchronized() {
        int state = SystemCalls.C.adjtimex(Memory.allocateDirect(SystemCalls.RUNTIME, TIMEX_BYTES, true));
        return state >= 0 && state != TIME_ERROR;
    }
}
