package io.dbfs.cluster.member;

import io.dbfs.cluster.member.VoterPolicy.Change;
import io.dbfs.cluster.member.VoterPolicy.Peer;
import io.dbfs.cluster.member.VoterPolicy.Standing;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.ReplicatedGroup.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the learners, which replace lost voters. Their number is limited, because every member applies every commit. */
public record LearnerPolicy(int membersMax) {
    static final LearnerPolicy BOUNDED = new LearnerPolicy(7);

    /** Nodes of release 0.3 expect to be members. */
    public static LearnerPolicy at(int featureLevel) {
        return featureLevel >= FeatureLevel.RELEASE_0_4 ? BOUNDED : new LearnerPolicy(Integer.MAX_VALUE);
    }

    /** Returns the next change among the learners, if one is due. */
    Optional<Change> next(List<Peer> nodes, List<Member> members) {
        Optional<Peer> worst = leastUseful(nodes, members, List.of());
        if (worst.isPresent() && (members.size() > membersMax || worst.get().standing() == Standing.RETIRING)) {
            return worst.map(LearnerPolicy::remove);
        }
        Optional<Peer> best = nodes.stream()
                .filter(peer -> peer.standing() == Standing.LIVE && !isMember(peer.raftAddress(), members))
                .min(Comparator.<Peer>comparingLong(peer -> membersOnHost(peer, nodes, members))
                        .thenComparing(Peer::onHardDisk));
        if (members.size() < membersMax) {
            return best.map(peer -> new Change.Put(Member.learner(peer.raftAddress())));
        }
        return worst.filter(peer -> peer.departing() && best.isPresent()).map(LearnerPolicy::remove);
    }

    /** Returns a change of the voters or, if that would exceed the limit, the removal of a learner that is not catching up. */
    Optional<Change> makeRoomFor(Change change, List<Peer> nodes, List<Member> members, List<Peer> desiredVoters) {
        boolean exceeds = change instanceof Change.Put put
                && !isMember(put.member().raftAddress(), members)
                && members.size() >= membersMax;
        List<Peer> needed = nodes.stream()
                .filter(peer -> desiredVoters.contains(peer) || peer.standing() == Standing.SILENT)
                .toList();
        return exceeds ? leastUseful(nodes, members, needed).map(LearnerPolicy::remove) : Optional.of(change);
    }

    private static Optional<Peer> leastUseful(List<Peer> nodes, List<Member> members, List<Peer> needed) {
        return nodes.stream()
                .filter(peer -> members.contains(Member.learner(peer.raftAddress())) && !needed.contains(peer))
                .max(Comparator.comparing((Peer peer) -> peer.standing() == Standing.RETIRING)
                        .thenComparing(Peer::standing)
                        .thenComparingLong(peer -> membersOnHost(peer, nodes, members))
                        .thenComparing(Peer::onHardDisk));
    }

    private static long membersOnHost(Peer peer, List<Peer> nodes, List<Member> members) {
        return nodes.stream()
                .filter(other -> other.domain().equals(peer.domain()) && isMember(other.raftAddress(), members))
                .count();
    }

    private static boolean isMember(String raftAddress, List<Member> members) {
        return members.stream().anyMatch(member -> member.raftAddress().equals(raftAddress));
    }

    private static Change remove(Peer peer) {
        return new Change.Remove(peer.raftAddress());
    }
}
