package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Renews a mount's lock lease and long-polls for lock events.
 *
 * @param waiting its queued requests
 * @param holdFor how long the cluster may delay the reply
 */
public record LockRenewal(long holder, long lease, List<Waiting> waiting, Duration holdFor) {
    public LockRenewal {
        waiting = List.copyOf(waiting);
    }

    /** A queued request for a file. */
    public record Waiting(InodeId inode, long ticket) {}

    /** Returns this renewal without some of its requests. */
    public LockRenewal without(Predicate<Waiting> omitted) {
        return new LockRenewal(
                holder, lease, waiting.stream().filter(omitted.negate()).toList(), holdFor);
    }
}
