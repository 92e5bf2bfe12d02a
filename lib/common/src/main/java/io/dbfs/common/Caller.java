package io.dbfs.common;

/**
 * The process that requested an operation, as reported by the kernel. Ids are unsigned 32 bit.
 *
 * @param umask bits that create, mkdir and mknod remove from the requested mode if the directory has no default ACL; 0 if the
 *     kernel has applied it
 */
public record Caller(int uid, int gid, int pid, int umask) {
    /** The system itself. */
    public static final Caller ROOT = new Caller(0, 0, 0);

    /** A caller whose umask has been applied, or does not matter. */
    public Caller(int uid, int gid, int pid) {
        this(uid, gid, pid, 0);
    }

    /** The same with a umask. */
    public Caller withUmask(int newUmask) {
        return new Caller(uid, gid, pid, newUmask);
    }
}
