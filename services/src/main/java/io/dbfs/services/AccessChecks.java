package io.dbfs.services;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.rpc.RecheckedStream;
import java.util.Optional;

/** Turns the permission checks of the file services into checks that end a running stream. */
final class AccessChecks {
    private AccessChecks() {}

    /**
     * Returns a check that fails when {@code access} throws EACCES. Other failures do not end a stream: its file may have been
     * renamed, or the supernode may be unavailable.
     */
    static RecheckedStream.Check of(Runnable access) {
        return () -> {
            try {
                access.run();
                return Optional.empty();
            } catch (FsException e) {
                if (e.errno() != Errno.EACCES) {
                    throw e;
                }
                return Optional.of(Failures.of(e));
            }
        };
    }

    /** Repeats {@code access} for as long as the current streaming call runs. */
    static void repeat(Runnable access) {
        RecheckedStream.addToCurrent(of(access));
    }
}
