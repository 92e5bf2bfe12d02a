package io.dbfs.supernode;

import io.dbfs.common.Version;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.ReplicaHealth;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ReplicaStatus;
import io.dbfs.proto.SupernodeRecord;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.supernode.group.Departure;
import io.dbfs.supernode.group.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Reports the status of the supernode's processes. Thread-safe. */
final class GroupStatus {
    private final ReplicatedGroup group;
    private final Supplier<SupernodeMember> self;
    private final boolean joins;
    private final Membership membership;
    private final Departure departure;
    private final LocalHealthInputs own;

    /** @param joins whether this process waits to be added */
    GroupStatus(
            ReplicatedGroup group,
            Supplier<SupernodeMember> self,
            boolean joins,
            Membership membership,
            Departure departure,
            LocalHealthInputs own) {
        this.group = group;
        this.self = self;
        this.joins = joins;
        this.membership = membership;
        this.departure = departure;
        this.own = own;
    }

    /** All processes; without this one if it was removed. */
    List<SupernodeStatus> list() {
        return departure.remaining().orElseGet(this::members);
    }

    private List<SupernodeStatus> members() {
        String leader = group.leadership().leaderRaftAddress();
        List<Member> members = group.members();
        List<SupernodeStatus> all = new ArrayList<>();
        for (SupernodeRecord record : membership.list()) {
            String raftAddress = record.getRaftAddress();
            SupernodeStatus.Builder status = SupernodeStatus.newBuilder()
                    .setAddress(record.getAddress())
                    .setRaftAddress(raftAddress)
                    .setLeads(raftAddress.equals(leader))
                    .setVotes(members.contains(Member.voter(raftAddress)))
                    .setLeaving(record.getLeaving());
            if (raftAddress.equals(self.get().raftAddress())) {
                boolean waits = joins && members.isEmpty();
                // Once it has been added, it knows the leader long before it knows the members.
                own.addTo(status)
                        .setReplica(waits && leader.isEmpty() ? waiting(record.getAddress()) : ownReplica())
                        .setJoins(waits)
                        .setVersion(Version.current())
                        .setKnownLevel(FeatureLevel.NEWEST);
            }
            all.add(status.build());
        }
        return all;
    }

    private static ReplicaStatus waiting(String address) {
        return ReplicaStatus.newBuilder()
                .setState(ReplicaState.REPLICA_REFILLING)
                .setDetail("has no data yet and will copy it after it is added: dbfs supernode add " + address)
                .build();
    }

    private ReplicaStatus ownReplica() {
        ReplicaHealth health = group.health();
        ReplicaState state = switch (health.state()) {
            case RUNNING -> ReplicaState.REPLICA_RUNNING;
            case HALTED -> ReplicaState.REPLICA_HALTED;
            case REFILLING -> ReplicaState.REPLICA_REFILLING;
        };
        return ReplicaStatus.newBuilder()
                .setState(state)
                .setDetail(health.detail())
                .build();
    }
}
