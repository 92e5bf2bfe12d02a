package io.dbfs.rpc.leader;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds a group's leader. Thread-safe. */
public interface LeaderLocator {
    /**
     * The address of the leader; empty when unknown.
     *
     * @param deadlineNanos end of the search
     */
    String locate(long deadlineNanos);

    /** The processes to try, in order, in a call without retries. */
    default Collection<String> candidates(long deadlineNanos) {
        String leader = locate(deadlineNanos);
        return leader.isEmpty() ? List.of() : List.of(leader);
    }

    /** The name of the group for messages, such as "cluster main", if the locator has learned it. */
    default Optional<String> name() {
        return Optional.empty();
    }

    /** The process at {@code server} has replied as the leader, or was just named as the leader. */
    void found(String server);

    /** The process at {@code server} does not lead. {@code hint} is the leader it named; may be empty. */
    void follow(String server, String hint);

    /** The process at {@code server} could not be reached, or its reply was lost. */
    void failed(String server);

    /** The process at {@code server} did not reply in time. */
    void timedOut(String server);
}
