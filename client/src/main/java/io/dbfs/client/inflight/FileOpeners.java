package io.dbfs.client.inflight;

import io.dbfs.common.Caller;
import io.dbfs.common.fs.HandleId;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers the users of the last 8192 file handles, because read requests do not identify theirs. An operation's user
 * is encoded as a uid, or as a negative number that refers to a handle and is resolved when the operation is reported.
 * Thread-safe, lock-free and allocation-free.
 */
final class FileOpeners {
    /** The handle for operations without a known user. */
    static final HandleId NONE = new HandleId(0);

    private static final int HANDLES_BITS = 13;
    private static final int HANDLES = 1 << HANDLES_BITS;

    /**
     * The high bits of a slot identify one of the handles that share it, counting from 1. The low bits hold the uid.
     */
    private final AtomicLongArray users = new AtomicLongArray(HANDLES);

    static long user(Caller caller) {
        return Integer.toUnsignedLong(caller.uid());
    }

    static long userOf(HandleId file) {
        return ~file.value();
    }

    void opened(HandleId file, Caller caller) {
        users.setRelease(place(file.value()), round(file.value()) << Integer.SIZE | user(caller));
    }

    /** The uid; empty if it is not known. */
    OptionalInt resolve(long user) {
        if (user >= 0) {
            return OptionalInt.of((int) user);
        }
        long opener = users.getAcquire(place(~user));
        return opener >>> Integer.SIZE == round(~user) ? OptionalInt.of((int) opener) : OptionalInt.empty();
    }

    private static int place(long file) {
        return (int) file & HANDLES - 1;
    }

    private static long round(long file) {
        return Integer.toUnsignedLong((int) (file >>> HANDLES_BITS) + 1);
    }
}
