package io.dbfs.cluster.member;

import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.rpc.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the voters: an odd number of nodes, at most five, spread over zones and hosts so that, if possible, a majority survives
 * the loss of any zone, or at least of any host. With two nodes both vote, because a single voter would be the only one with the state. Returns one membership
 * change at a time, none of which makes the group less safe, and none without a benefit, so that a flapping node causes no churn.
 * {@link LearnerPolicy} chooses the other members.
 */
public final class VoterPolicy {
    static final int VOTERS_MAX = 5;

    private VoterPolicy() {}

    /** Availability of a node as a voter. */
    enum Standing {
        /** It sends heartbeats. */
        LIVE,
        /** It sends no heartbeats at the moment, or after a planned stop, or is catching up: it keeps its vote but gets no new one. */
        SILENT,
        /** It is being removed. */
        LEAVING,
        /** Its replica leaves the group, and its chunks stay. */
        RETIRING,
        /** It is dead. */
        DEAD
    }

    /** A node as a candidate. */
    public record Peer(String raftAddress, FailureDomain domain, Standing standing, boolean onHardDisk) {
        Peer(String raftAddress, FailureDomain domain, Standing standing) {
            this(raftAddress, domain, standing, false);
        }

        private boolean alive() {
            return standing == Standing.LIVE || standing == Standing.SILENT;
        }

        /** Whether it is to be replaced as a voter as soon as possible. */
        boolean departing() {
            return !alive();
        }
    }

    /** One membership change. */
    public sealed interface Change {
        /** Adds a member, or makes a member a voter or a learner. */
        record Put(Member member) implements Change {}

        /** Removes a member. */
        record Remove(String raftAddress) implements Change {}
    }

    /** The nodes, with those at these Raft addresses marked as unable to take a vote, so that no change waits for them. */
    public static List<Peer> deferring(List<Peer> nodes, Set<String> behind) {
        return nodes.stream()
                .map(peer -> peer.standing() == Standing.LIVE && behind.contains(peer.raftAddress())
                        ? new Peer(peer.raftAddress(), peer.domain(), Standing.SILENT, peer.onHardDisk())
                        : peer)
                .toList();
    }

    /**
     * The next change, if one is due.
     *
     * @param nodes the node table; members that are not in it (initial members that have not joined) are not changed
     * @param leader Raft address of the leader, which keeps its vote
     */
    static Optional<Change> next(List<Peer> nodes, List<Member> members, String leader) {
        return next(nodes, members, leader, LearnerPolicy.BOUNDED);
    }

    /** As above, with a given limit on the number of members. */
    public static Optional<Change> next(List<Peer> nodes, List<Member> members, String leader, LearnerPolicy learners) {
        List<Peer> all = new ArrayList<>(nodes);
        members.stream()
                .map(Member::raftAddress)
                .filter(address -> !contains(nodes, address))
                .forEach(founder -> all.add(new Peer(
                        founder, FailureDomain.ofHost(HostPort.parse(founder).host()), Standing.SILENT)));
        // A learner already has the state.
        all.sort(Comparator.comparing(peer -> !members.contains(Member.learner(peer.raftAddress()))));
        List<Peer> voters = all.stream()
                .filter(peer -> members.contains(Member.voter(peer.raftAddress())))
                .toList();
        List<Peer> desired = desired(all, voters, leader);
        List<Peer> removable = voters.stream()
                .filter(peer -> !peer.raftAddress().equals(leader) && contains(nodes, peer.raftAddress()))
                .toList();
        // Raft still has a quorum, so some of a dead majority are running.
        // Without them, the leader could be the only voter.
        boolean seemsLost =
                voters.stream().filter(peer -> peer.standing() != Standing.DEAD).count() < majority(voters.size());
        return step(voters, desired, seemsLost ? List.of() : removable)
                .flatMap(change -> learners.makeRoomFor(change, nodes, members, desired))
                .or(() -> removable.stream()
                        .filter(peer -> peer.standing() == Standing.RETIRING && keepsMajority(voters, peer))
                        .findFirst()
                        .map(peer -> new Change.Remove(peer.raftAddress())))
                .or(() -> learners.next(nodes, members));
    }

    private static Optional<Change> step(List<Peer> voters, List<Peer> desired, List<Peer> removable) {
        List<Peer> toAdd = desired.stream()
                .filter(peer -> !voters.contains(peer) && peer.standing() == Standing.LIVE)
                .toList();
        List<Peer> toRemove = removable.stream()
                .filter(peer -> !desired.contains(peer))
                .sorted(Comparator.comparing(Peer::standing).reversed())
                .toList();
        boolean replaces = !toAdd.isEmpty() && toRemove.stream().anyMatch(Peer::departing);
        if (!replaces && Rank.of(desired).compareTo(Rank.of(voters)) <= 0) {
            return Optional.empty();
        }
        if (!toRemove.isEmpty() && toRemove.get(0).standing() == Standing.DEAD) {
            return Optional.of(new Change.Remove(toRemove.get(0).raftAddress()));
        }
        if (!toAdd.isEmpty()) {
            return Optional.of(new Change.Put(Member.voter(toAdd.get(0).raftAddress())));
        }
        return toRemove.stream()
                .filter(peer -> keepsMajority(voters, peer))
                .findFirst()
                .map(peer -> new Change.Put(Member.learner(peer.raftAddress())));
    }

    /** Whether the remaining voters have a live majority. */
    static boolean keepsMajority(List<Peer> voters, Peer without) {
        long live = voters.stream()
                .filter(peer -> !peer.equals(without) && peer.standing() == Standing.LIVE)
                .count();
        return live >= majority(voters.size() - 1);
    }

    static int majority(int voters) {
        return voters / 2 + 1;
    }

    private static boolean contains(List<Peer> nodes, String raftAddress) {
        return nodes.stream().anyMatch(peer -> peer.raftAddress().equals(raftAddress));
    }

    /** The best set of voters; present voters are preferred. */
    private static List<Peer> desired(List<Peer> all, List<Peer> voters, String leader) {
        List<Peer> able = all.stream()
                .filter(peer -> peer.standing() == Standing.LIVE
                        || (peer.standing() == Standing.SILENT && voters.contains(peer)))
                .sorted(Comparator.<Peer>comparingInt(peer -> peer.raftAddress().equals(leader) ? 0 : 1)
                        .thenComparing(Peer::onHardDisk)
                        .thenComparingInt(peer -> voters.contains(peer) ? 0 : 1)
                        .thenComparing(Peer::standing))
                .toList();
        if (able.size() <= 2) {
            return able;
        }
        int most = Math.min(VOTERS_MAX, able.size() - 1 + able.size() % 2);
        for (Predicate<Rank> wanted : List.<Predicate<Rank>>of(Rank::survivesAnyZone, Rank::survivesAnyHost)) {
            for (int count = most; count >= 3; count -= 2) {
                List<Peer> spread = spread(able, count);
                if (wanted.test(Rank.of(spread))) {
                    return spread;
                }
            }
        }
        return spread(able, most);
    }

    /** Chooses {@code count} nodes, each from the zone with the fewest so far, and there from the host with the fewest. */
    private static List<Peer> spread(List<Peer> able, int count) {
        List<Peer> left = new ArrayList<>(able);
        List<Peer> chosen = new ArrayList<>();
        Map<String, Integer> inZone = new HashMap<>();
        Map<FailureDomain, Integer> onHost = new HashMap<>();
        while (chosen.size() < count) {
            Peer next = left.stream()
                    .min(Comparator.<Peer>comparingInt(
                                    peer -> inZone.getOrDefault(peer.domain().zone(), 0))
                            .thenComparingInt(peer -> onHost.getOrDefault(peer.domain(), 0)))
                    .orElseThrow();
            left.remove(next);
            chosen.add(next);
            inZone.merge(next.domain().zone(), 1, Integer::sum);
            onHost.merge(next.domain(), 1, Integer::sum);
        }
        return chosen;
    }

    /**
     * Rank of a set of voters, compared field by field.
     *
     * @param inTwoCopies at least two of them are alive
     * @param survivesAnyZone a majority survives the loss of any zone
     * @param survivesAnyHost a majority survives the loss of any host
     * @param spare how many more may fail
     * @param tidy an odd number, or exactly two
     * @param onFlash how many have their metadata on an SSD
     */
    private record Rank(
            boolean inTwoCopies,
            boolean survivesAnyZone,
            boolean survivesAnyHost,
            int spare,
            boolean tidy,
            long onFlash)
            implements Comparable<Rank> {
        private static final Comparator<Rank> ORDER = Comparator.comparing(Rank::inTwoCopies)
                .thenComparing(Rank::survivesAnyZone)
                .thenComparing(Rank::survivesAnyHost)
                .thenComparingInt(Rank::spare)
                .thenComparing(Rank::tidy)
                .thenComparingLong(Rank::onFlash);

        static Rank of(List<Peer> voters) {
            List<Peer> alive = voters.stream().filter(Peer::alive).toList();
            int majority = majority(voters.size());
            return new Rank(
                    alive.size() >= 2,
                    survivesAny(alive, majority, peer -> peer.domain().zone()),
                    survivesAny(alive, majority, Peer::domain),
                    alive.size() - majority,
                    voters.size() % 2 == 1 || voters.size() == 2,
                    alive.stream().filter(peer -> !peer.onHardDisk()).count());
        }

        /** Whether a majority is left without the peers of any one domain. */
        private static boolean survivesAny(List<Peer> alive, int majority, Function<Peer, Object> domain) {
            return !alive.isEmpty()
                    && alive.stream().collect(Collectors.groupingBy(domain, Collectors.counting())).values().stream()
                            .allMatch(lost -> alive.size() - lost >= majority);
        }

        @Override
        public int compareTo(Rank other) {
            return ORDER.compare(this, other);
        }
    }
}
