package io.dbfs.raft.jraft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.machine.ReplicatedGroup.Member;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberStepsTest {
    @Test
    void addingAndRemovingIsOneStep() {
        assertEquals(List.of(members("a", "b", "c")), steps(members("a"), members("a", "b", "c")));
        assertEquals(List.of(members("b")), steps(members("a"), members("b")));
        assertEquals(List.of(members("a", "b?")), steps(members("a"), members("a", "b?")));
    }

    @Test
    void learnersThatAreToVoteAreNoMembersInBetween() {
        assertEquals(
                List.of(members("a"), members("a", "b", "c")), steps(members("a", "b?", "c?"), members("a", "b", "c")));
        assertEquals(List.of(members("a"), members("b")), steps(members("a", "b?"), members("b")));
    }

    @Test
    void votersThatAreToLearnAreNoMembersInBetween() {
        assertEquals(List.of(members("a"), members("a", "b?")), steps(members("a", "b", "c"), members("a", "b?")));
    }

    @Test
    void oneVoterIsReplacedByALearnerInOneStepOfVoters() {
        assertEquals(
                List.of(members("a", "b", "c"), members("a", "b", "d"), members("a", "b", "d", "c?")),
                steps(members("a", "b", "c", "d?"), members("a", "b", "d", "c?")));
    }

    @Test
    void nothingIsDoneForTheSameMembersInAnotherOrder() {
        assertEquals(List.of(), steps(members("a", "b?"), members("b?", "a")));
    }

    private static List<List<Member>> steps(List<Member> before, List<Member> after) {
        return MemberSteps.between(before, after);
    }

    /** A name with a question mark is a learner. */
    private static List<Member> members(String... names) {
        return Arrays.stream(names)
                .map(name -> new Member(name.replace("?", "") + ":1", !name.endsWith("?")))
                .toList();
    }
}
