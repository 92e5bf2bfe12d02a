package io.dbfs.cluster.task;

import io.dbfs.proto.Shard;
import io.dbfs.proto.Stripe;
import io.dbfs.proto.TaskKind;
import java.util.List;
import java.util.Optional;

/** The next step that brings a chunk closer to the layout of its erasure policy. */
sealed interface ErasureStep {
    /** There is nothing to do now. */
    enum Idle implements ErasureStep {
        DONE,
        /** A node has to respond or finish its audit first. */
        WAITING,
        /** The cluster lacks suitable disks or space. */
        BLOCKED
    }

    /** Drops everything except these shards, or except the replicas if there are none. */
    record Keep(List<Shard> shards) implements ErasureStep {}

    /**
     * Creates shards or a replica.
     *
     * @param workers the nodes that should do the work
     * @param shards the new shards, without IDs; if absent, the only worker stores a replica
     */
    record Write(TaskKind kind, List<Integer> workers, Optional<Stripe> shards) implements ErasureStep {}
}
