package io.dbfs.services.watch;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;

/** The failure that ends a watch if it cannot deliver every change. */
final class WatchGap {
    private WatchGap() {}

    static FsException because(String cause) {
        return new FsException(
                Errno.ESPIPE,
                "gap in the change feed: " + cause + "; start a new watch from the current time and rescan the files");
    }
}
