package io.dbfs.common;

/** Exit statuses of commands. */
public final class ExitCode {
    /** Success. */
    static final int OK = 0;
    /** The command failed. */
    public static final int FAILED = 1;
    /** The arguments or the configuration are invalid. */
    public static final int USAGE = 2;
    /** The target is not running or cannot be reached. */
    public static final int UNAVAILABLE = 3;
    /** The command succeeded, and reports a problem that needs attention. */
    public static final int DEGRADED = 4;

    private ExitCode() {}
}
