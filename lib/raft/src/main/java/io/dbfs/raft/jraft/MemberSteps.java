package io.dbfs.raft.jraft;

import io.dbfs.machine.ReplicatedGroup.Member;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * Divides a membership change into steps. JRaft cannot turn a voter into a learner, or the reverse, in one step, so
 * such a member leaves the group in between. All voters change in one step, so that a group never has two voters while
 * it grows from one to three.
 */
final class MemberSteps {
    private MemberSteps() {}

    /** Returns the successive memberships, ending with {@code after}. The list is empty if nothing changes. */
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

    /** Returns the members that change to this role. */
    private static List<Member> changing(List<Member> before, List<Member> after, boolean votes) {
        return after.stream()
                .filter(member -> member.votes() == votes && before.contains(new Member(member.raftAddress(), !votes)))
                .toList();
    }
}
