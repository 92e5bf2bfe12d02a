package io.dbfs.machine;

/**
 * Health of a replica.
 *
 * @param detail one line with the reason if it is not running, otherwise empty
 */
public record ReplicaHealth(State state, String detail) {
    /** The health of a running replica. */
    public static final ReplicaHealth RUNNING = new ReplicaHealth(State.RUNNING, "");

    /** State of a replica. */
    public enum State {
        /** Participates in its group. */
        RUNNING,
        /** Stopped after a disk error; it will be reopened. */
        HALTED,
        /** Copies the state from its peers, because it is new, far behind or damaged. A damaged one does not vote until then. */
        REFILLING
    }
}
