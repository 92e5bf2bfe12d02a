package io.dbfs.natives;

import java.io.IOException;

/** A system call failed. */
public final class NativeException extends IOException {
    private static final long serialVersionUID = 1;

    private final int errno;

    NativeException(String call, int errno) {
        super(call + ": " + SystemCalls.C.strerror(errno));
        this.errno = errno;
    }

    /** The error number, positive. */
    public int errno() {
        return errno;
    }
}
