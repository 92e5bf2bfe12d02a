package io.dbfs.natives;

/** The priority of single threads; the JVM leaves it as it is, whatever priority a Java thread has. */
public final class ThreadPriority {
    private static final int PRIO_PROCESS = 0;
    /** To Linux, a process of its own. */
    private static final int THIS_THREAD = 0;

    private static final int LOWEST = 19;

    private ThreadPriority() {}

    /** Has the calling thread run when others leave processor time. Cannot be undone by ordinary users. */
    public static void lower() {
        // Fails for no reason that setpriority(2) names for this.
        int unused = SystemCalls.C.setpriority(PRIO_PROCESS, THIS_THREAD, LOWEST);
    }
}
