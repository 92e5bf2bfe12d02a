package io.dbfs.raft.jraft;

import io.dbfs.machine.ReplicatedGroup.Member;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * The steps of a membership change. JRaft rejects a step in which a member is a voter before and a learner afterwards, or the
 * reverse: such a member is none in between. All changes of voters are one step, so that a group never has two voters on its way from
 * one to three.
 */
final class MemberSteps {
    private MemberSteps() {}

    /** The sets of members to go through, the last one {@code after}; none if nothing changes. */
    static List<List<Member>> between(List<Member> before, List<Member> after) {
        List<Member> promoted = changing(before, after, true);
        List<Member> demoted = changing(before, after, false);
        List<List<Member>> steps = new ArrayList<>();
        steps.add(before.stream()
                .filter(member -> !promoted.contains(new Member(member.raftAddress(), true)))
                .toList());
        steps.add(after.stream().filter(member -> !demoted.contains(member)).toList());
        steps.add(after);
        List<List<Member>> due = new ArrayList<>();
        List<Member> last = before;
        for (List<Member> step : steps) {
            if (!new HashSet<>(step).equals(new HashSet<>(last))) {
                due.add(step);
                last = step;
            }
        }
        return due;
    }

    /** Those of {@code after} with this role that have the other one before. */
    private static List<Member> changing(List<Member> before, List<Member> after, boolean votes) {
        return after.stream()
                .filter(member -> member.votes() == votes && before.contains(new Member(member.raftAddress(), !votes)))
                .toList();
    }
}
