package io.dbfs.natives;

/** The effective user and group of this process. */
public final class ProcessUser {
    private ProcessUser() {}

    /** The effective user id; unsigned. */
    public static int id() {
        return SystemCalls.C.geteuid();
    }

    /** The effective group id; unsigned. */
    public static int groupId() {
        return SystemCalls.C.getegid();
    }
}
