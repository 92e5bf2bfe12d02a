package io.dbfs.services;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Ends uploads and downloads whose clients hardly send or read while others wait: they come back to the end of the queue, and go on where
 * they were. Thread-safe.
 */
final class SlowClients {
    /** What must have moved in the time; a modem is faster. */
    private static final long BYTES_MIN = 64 << 10;

    private final int checksMax;
    private final Map<Served, Mark> marks = new ConcurrentHashMap<>();

    /** @param checksMax a client has the time of this many calls of {@link #check} */
    SlowClients(int checksMax) {
        this.checksMax = checksMax;
    }

    private record Mark(long bytes, int checks) {}

    /** A running upload or download. */
    interface Served {
        /** Bytes sent or received so far. */
        long movedBytes();

        /** Ends it; must not block. */
        void fail(FsException reason);
    }

    void add(Served call) {
        marks.put(call, new Mark(call.movedBytes(), 0));
    }

    void remove(Served call) {
        marks.remove(call);
    }

    /** Others wait. */
    void check() {
        Consumer<Served> check = call -> marks.computeIfPresent(call, this::next);
        marks.keySet().forEach(check);
    }

    private Mark next(Served call, Mark mark) {
        long moved = call.movedBytes();
        if (moved - mark.bytes() >= BYTES_MIN) {
            return new Mark(moved, 0);
        }
        if (mark.checks() + 1 == checksMax) {
            call.fail(new FsException(
                    Errno.EAGAIN,
                    "other clients are waiting, and only " + (moved - mark.bytes()) + " bytes were transferred in "
                            + checksMax + " s (expected: >= " + BYTES_MIN + "); try again later"));
        }
        return new Mark(mark.bytes(), mark.checks() + 1);
    }

    /** Nobody waits any more. */
    void forget() {
        marks.replaceAll((call, mark) -> new Mark(call.movedBytes(), 0));
    }
}
