package io.dbfs.common;

import io.dbfs.common.takeover.Intent;

/**
 * The process that requested an operation, as reported by the kernel. Ids are unsigned 32 bit.
 *
 * @param umask bits that create, mkdir and mknod remove from the requested mode if the directory has no default ACL; 0 if the
 *     kernel has applied it
 * @param intent records the effects of the request, so that a takeover does not repeat them
 */
public record Caller(int uid, int gid, int pid, int umask, Intent intent) {
    /** The system itself. */
    public static final Caller ROOT = new Caller(0, 0, 0);

    /** A caller whose umask has been applied, or does not matter, and whose request is never repeated. */
    public Caller(int uid, int gid, int pid) {
        this(uid, gid, pid, 0);
    }

    /** A caller whose request is never repeated. */
    public Caller(int uid, int gid, int pid, int umask) {
        this(uid, gid, pid, umask, Intent.NONE);
    }

    /** Returns a copy with a umask. */
    public Caller withUmask(int newUmask) {
        return new Caller(uid, gid, pid, newUmask, intent);
    }

    /** Returns the same caller for a request with this intent. */
    public Caller withIntent(Intent newIntent) {
        return new Caller(uid, gid, pid, umask, newIntent);
    }
}
