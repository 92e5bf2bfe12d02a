package io.dbfs.test.permissions;

import java.nio.file.Path;

/** A way to reach a directory tree that must behave as the local reference does. */
interface TreeAccess {
    String OK = "ok";

    /** Returns {@link #OK}, the data that was read, or the name of the errno. */
    String perform(UserOperation operation);

    /** Returns the operation that has the same result on a local filesystem. */
    UserOperation onReference(UserOperation operation);

    /** Returns whether the operation has a local equivalent, given the current state of the reference. */
    boolean supports(UserOperation operation, Path reference);

    static String describe(int mode, int uid, int gid) {
        return "%04o %d:%d".formatted(mode, uid, gid);
    }
}
