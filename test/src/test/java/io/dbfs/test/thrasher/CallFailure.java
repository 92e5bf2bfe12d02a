package io.dbfs.test.thrasher;

import java.util.List;

/** The error of a system call, or of a request to the gateway. */
final class CallFailure extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final String errno;

    CallFailure(String errno, String call) {
        super(errno + " from " + call);
        this.errno = errno;
    }

    boolean isOneOf(String... errnos) {
        return List.of(errnos).contains(errno);
    }
}
