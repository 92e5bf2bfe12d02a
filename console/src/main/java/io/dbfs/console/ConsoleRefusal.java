package io.dbfs.console;

/** An expected failure: one line for the person at the browser. Has no stack trace. */
final class ConsoleRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    /** @param status of the HTTP reply, from 400 to 599 */
    ConsoleRefusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** The status of the HTTP reply. */
    int status() {
        return status;
    }

    /** The line to show. */
    String text() {
        return String.valueOf(getMessage());
    }
}
