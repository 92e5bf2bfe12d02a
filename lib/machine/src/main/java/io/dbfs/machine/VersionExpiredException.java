package io.dbfs.machine;

/** The state as of an index is not kept any more. Has no stack trace. */
public final class VersionExpiredException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private VersionExpiredException(long index, long oldest) {
        super("state of index " + index + " (expected: " + oldest + " or newer)", null, false, false);
    }

    /** Returns the newest view if it is the state of {@code index}; otherwise closes it. */
    public static StateView require(StateView newest, long index) {
        if (index == KvStore.NEWEST || index == newest.index()) {
            return newest;
        }
        long oldest = newest.index();
        newest.close();
        throw new VersionExpiredException(index, oldest);
    }
}
