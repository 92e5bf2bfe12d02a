package io.dbfs.cluster.node;

import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.HeartbeatReply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** What the nodes of a process have learned from their leader. A process outside the Raft group has no other source. Thread-safe. */
final class ClusterContact {
    private final AtomicInteger lookups = new AtomicInteger();
    private volatile String clusterUuid;
    private volatile List<String> voters = List.of();
    private volatile boolean isOutsideGroup;

    /** {@code clusterUuid} is empty if it is unknown. */
    ClusterContact(String clusterUuid) {
        this.clusterUuid = clusterUuid;
    }

    String clusterUuid() {
        return clusterUuid;
    }

    void joined(String uuid) {
        clusterUuid = uuid;
    }

    void onHeartbeat(DiskFacts disk, HeartbeatReply reply) {
        if (reply.getVotersCount() > 0) {
            voters = List.copyOf(reply.getVotersList());
        }
        if (!disk.getChunksOnly()) {
            isOutsideGroup = reply.getVotersCount() > 0;
        }
    }

    /** Whether the replica of this process is not a member, so that its state is outdated or empty. */
    boolean isOutsideGroup() {
        return isOutsideGroup;
    }

    /** Returns the voters in turn. Each of them redirects to the leader. */
    Optional<String> nextVoter() {
        List<String> known = voters;
        return known.isEmpty()
                ? Optional.empty()
                : Optional.of(known.get(Math.floorMod(lookups.getAndIncrement(), known.size())));
    }
}
