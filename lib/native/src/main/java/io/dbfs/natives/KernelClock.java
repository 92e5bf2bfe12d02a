package io.dbfs.natives;

import jnr.ffi.Memory;

/** The kernel's view of its wall clock. */
public final class KernelClock {
    /** More than struct timex of any 64-bit Linux. */
    private static final int TIMEX_BYTES = 512;
    /** TIME_ERROR of adjtimex(2). */
    private static final int NOT_SYNCHRONIZED = 5;

    private KernelClock() {}

    /** Returns whether a time service, such as chrony, synchronizes the clock. */
    public static boolean isSynchronized() {
        int state = SystemCalls.C.adjtimex(Memory.allocateDirect(SystemCalls.RUNTIME, TIMEX_BYTES, true));
        return state >= 0 && state != NOT_SYNCHRONIZED;
    }
}
