package io.dbfs.services;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.rpc.RecheckedStream;
import io.dbfs.services.file.StreamAccess;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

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

    /** As {@link #repeat}, for a call that opens its file later. The checks start when the result receives the access to that file. */
    static Consumer<StreamAccess> repeatOnceOpened() {
        AtomicReference<StreamAccess> opened = new AtomicReference<>();
        repeat(() -> Optional.ofNullable(opened.get()).ifPresent(StreamAccess::require));
        return opened::set;
    }
}
