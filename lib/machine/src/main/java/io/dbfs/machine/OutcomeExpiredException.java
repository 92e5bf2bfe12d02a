package io.dbfs.machine;

/**
 * The outcome of a proposal has expired: its client has acknowledged it, or has made too many proposals since. The proposal was
 * not applied now, and retrying is useless. Has no stack trace.
 */
public final class OutcomeExpiredException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public OutcomeExpiredException(long client, long sequence) {
        super("outcome expired; client: " + client + ", sequence: " + sequence, null, false, false);
    }
}
