package io.dbfs.services;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Aborts stalled uploads and downloads while other requests wait. Their clients rejoin the queue and resume.
 * Thread-safe.
 */
final class SlowClients {
    /** The minimum progress within the stall timeout. */
    private static final long BYTES_MIN = 64 << 10;

    private final int checksMax;
    private final Map<Served, Mark> marks = new ConcurrentHashMap<>();

    /** @param checksMax the stall timeout, counted in calls of {@link #check} */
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

    /** Checks the progress of all transfers. It is called while other requests wait. */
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

    /** Resets the measurements when no request is waiting. */
    void forget() {
        marks.replaceAll((call, mark) -> new Mark(call.movedBytes(), 0));
    }
}
