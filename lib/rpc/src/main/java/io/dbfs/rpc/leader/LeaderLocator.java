package io.dbfs.client.connection;

/** Finds a group's leader. Thread-safe. */
interface LeaderLocator {
    /**
     * The address of the leader; empty when unknown.
     *
     * @param deadlineNanos end of the search
     */
    String locate(long deadlineNanos);

    /** The process at {@code server} does not lead. {@code hint} is the leader it named; may be empty. */
    void follow(String server, String hint);

    /** The process at {@code server} could not be reached, or its reply was lost. */
    void failed(String server);

    /** The process at {@code server} did not reply in time. */
    void timedOut(String server);
}
