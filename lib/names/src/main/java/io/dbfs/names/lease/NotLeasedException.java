package io.dbfs.names.lease;

/** A request needs an inode that no lease of this mount covers. Nothing was changed. Frequent, and so without a stack trace. */
public final class NotLeasedException extends RuntimeException {
    private final long inode;

    NotLeasedException(long inode) {
        super(null, null, false, false);
        this.inode = inode;
    }

    /** The first one that was missing. */
    public long inode() {
        return inode;
    }
}
