package io.dbfs.services.file;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.grpc.Context;

/** Stops work whose call was cancelled. Every loop whose length depends on the size of a file or a tree checks it. */
public final class Cancellation {
    private Cancellation() {}

    /** Fails with ECANCELED if the call that this thread serves was cancelled or has exceeded its deadline. */
    public static void check() {
        if (Context.current().isCancelled()) {
            throw new FsException(Errno.ECANCELED, "the client has cancelled the call");
        }
    }
}
