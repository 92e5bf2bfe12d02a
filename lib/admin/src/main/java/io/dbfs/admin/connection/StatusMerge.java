package io.dbfs.admin.connection;

import io.dbfs.common.Refusals;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ReplicaStatus;
import io.dbfs.proto.SupernodeStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Merges the replies of all supernodes into one status. */
public final class StatusMerge {
    private static final Comparator<GetStatusReply> BEST = Comparator.comparing(
                    (GetStatusReply reply) -> Refusals.refused(reply.getRefusal()))
            .thenComparingLong(reply -> reply.hasStateAgeMillis() ? reply.getStateAgeMillis() : Long.MAX_VALUE);

    private StatusMerge() {}

    /** Whether the status has any content beyond the supernodes: an initialized state has at least the root directory. */
    public static boolean isKnown(GetStatusReply status) {
        return status.getInodes() > 0 || !Refusals.refused(status.getRefusal());
    }

    /**
     * The leader's status, or else the latest state of any supernode, with a refusal; plus each supernode's own replica status.
     *
     * @param replies by address; at least one
     * @param unreachable addresses that did not answer
     */
    public static GetStatusReply of(Map<String, GetStatusReply> replies, Set<String> unreachable) {
        GetStatusReply best = replies.values().stream().min(BEST).orElseThrow();
        boolean fromLeader = !Refusals.refused(best.getRefusal());
        List<SupernodeStatus> known = replies.values().stream()
                .flatMap(reply -> reply.getSupernodesList().stream())
                .toList();
        GetStatusReply.Builder merged = best.toBuilder().clearSupernodes();
        for (SupernodeStatus supernode : best.getSupernodesList()) {
            String address = supernode.getAddress();
            SupernodeStatus.Builder one = supernode.toBuilder().setLeads(fromLeader && supernode.getLeads());
            if (unreachable.contains(address)) {
                one.setReplica(ReplicaStatus.newBuilder().setState(ReplicaState.REPLICA_UNREACHABLE));
            }
            known.stream()
                    .filter(same -> same.getAddress().equals(address)
                            && same.getReplica().getState() != ReplicaState.REPLICA_STATE_UNSPECIFIED)
                    .findFirst()
                    .ifPresent(own -> addOwn(one, own));
            merged.addSupernodes(one);
        }
        return merged.build();
    }

    private static void addOwn(SupernodeStatus.Builder merged, SupernodeStatus own) {
        merged.setReplica(own.getReplica()).setVersion(own.getVersion()).setKnownLevel(own.getKnownLevel());
        if (own.hasScheduledBackups()) {
            merged.setScheduledBackups(own.getScheduledBackups());
        }
    }
}
