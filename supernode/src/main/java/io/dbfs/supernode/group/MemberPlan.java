package io.dbfs.supernode.group;

import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.SupernodeRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the voters: an odd number of processes, at most five, since an even number adds no fault tolerance. With two
 * processes, the second is a learner, because with two voters the failure of either would stop the supernode.
 */
final class MemberPlan {
    static final int VOTERS_MAX = 5;

    private MemberPlan() {}

    /**
     * The members after the next change; empty if none is due. A process that is new is first added as a learner.
     *
     * @param wanted the processes that are to be members; members without a record stay as they are
     * @param leader Raft address of the leader, which keeps its vote unless it leaves
     * @param runs whether the process with a Raft address can take over a vote now
     */
    static Optional<List<Member>> next(
            List<SupernodeRecord> wanted, List<Member> members, String leader, Predicate<String> runs) {
        List<String> staying = staying(wanted, members);
        if (staying.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> added = staying.stream()
                .filter(address -> members.stream()
                        .noneMatch(member -> member.raftAddress().equals(address)))
                .findFirst();
        if (added.isPresent()) {
            return Optional.of(Stream.concat(members.stream(), Stream.of(Member.learner(added.get())))
                    .toList());
        }
        List<Member> planned = planned(staying, members, leader, runs);
        boolean same = new HashSet<>(planned).equals(new HashSet<>(members));
        return same || planned.stream().noneMatch(Member::votes) ? Optional.empty() : Optional.of(planned);
    }

    /** Whether a majority of the voters would run if only the staying processes were left. */
    static boolean survives(List<SupernodeRecord> wanted, List<Member> members, String leader, Predicate<String> runs) {
        List<Member> voters = planned(staying(wanted, members), members, leader, runs).stream()
                .filter(Member::votes)
                .toList();
        long running =
                voters.stream().filter(voter -> runs.test(voter.raftAddress())).count();
        return running > voters.size() / 2;
    }

    private static List<Member> planned(
            List<String> staying, List<Member> members, String leader, Predicate<String> runs) {
        Predicate<String> votes = address -> members.contains(Member.voter(address));
        List<String> order = staying.stream()
                .sorted(Comparator.<String, Boolean>comparing(address -> !address.equals(leader))
                        .thenComparing(address -> !(votes.test(address) && runs.test(address)))
                        .thenComparing(address -> !runs.test(address))
                        .thenComparing(address -> !votes.test(address))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        int able = (int) order.stream().filter(votes.or(runs)).count();
        int voters = Math.min(VOTERS_MAX, able - 1 + able % 2);
        List<Member> planned = new ArrayList<>();
        for (String address : order) {
            planned.add(new Member(address, planned.size() < voters));
        }
        return planned;
    }

    private static List<String> staying(List<SupernodeRecord> wanted, List<Member> members) {
        Stream<String> unrecorded = members.stream()
                .map(Member::raftAddress)
                .filter(address -> wanted.stream()
                        .noneMatch(record -> record.getRaftAddress().equals(address)));
        Stream<String> recorded =
                wanted.stream().filter(record -> !record.getLeaving()).map(SupernodeRecord::getRaftAddress);
        return Stream.concat(recorded, unrecorded).toList();
    }
}
