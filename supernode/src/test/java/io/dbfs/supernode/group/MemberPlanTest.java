package io.dbfs.supernode.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.SupernodeRecord;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Processes are letters: {@code b?} learns, {@code c-} is to leave. The leader comes first. */
final class MemberPlanTest {
    @Test
    void aNewProcessIsFirstALearnerOneAtATime() {
        assertEquals("a b?", next("a b c", "a"));
        assertEquals("a b? c?", next("a b c", "a b?"));
    }

    @Test
    void anOddNumberVotesAndTheSecondOfTwoLearns() {
        assertEquals("", next("a", "a"));
        assertEquals("", next("a b", "a b?"));
        assertEquals("a b c", next("a b c", "a b? c?"));
        assertEquals("", next("a b c d", "a b c d?"));
        assertEquals("a b c d e", next("a b c d e", "a b c d? e?"));
        assertEquals("", next("a b c d e f", "a b c d e f?"));
    }

    @Test
    void withoutTheThirdTheSecondLearnsAgain() {
        assertEquals("a b?", next("a b c-", "a b c"));
        assertEquals("a b c d?", next("a b c d e-", "a b c d e"));
    }

    @Test
    void aLeaderThatLeavesHandsItsVoteOn() {
        assertEquals("b", next("a- b", "a b?"));
        assertEquals("b c d", next("a- b c d", "a b c d?"));
    }

    @Test
    void onlyAProcessThatRunsGetsAVote() {
        assertEquals("", next("a b c", "a b? c?", "a b"));
        assertEquals("c b?", next("a- b c", "a b c", "a c"));
    }

    @Test
    void aVoterThatIsDownForAWhileKeepsItsVote() {
        assertEquals("a b d e c", next("a b c d e", "a b c d? e?", "a b d e"));
    }

    @Test
    void nobodyIsRemovedIfNobodyIsLeft() {
        assertEquals("", next("a-", "a"));
        assertEquals("", next("a- b", "a b?", "a"));
    }

    @Test
    void membersWithoutARecordStay() {
        assertEquals("", next("a b", "a b c"));
    }

    @Test
    void aMajorityOfTheNewVotersHasToRun() {
        assertTrue(survives("a b c-", "a b c", "a c"));
        assertTrue(survives("a- b c", "a b c", "a b"));
        assertFalse(survives("a- b", "a b?", "a"));
        assertFalse(survives("a b c d-", "a b c d?", "a d"));
        assertTrue(survives("a b c- d", "a b c d?", "a d"));
    }

    private static String next(String wanted, String members) {
        return next(wanted, members, "a b c d e f");
    }

    private static String next(String wanted, String members, String running) {
        return MemberPlan.next(records(wanted), members(members), members.substring(0, 1), runs(running))
                .map(planned -> planned.stream()
                        .map(member -> member.raftAddress() + (member.votes() ? "" : "?"))
                        .collect(Collectors.joining(" ")))
                .orElse("");
    }

    private static boolean survives(String wanted, String members, String running) {
        return MemberPlan.survives(records(wanted), members(members), members.substring(0, 1), runs(running));
    }

    private static Predicate<String> runs(String running) {
        return List.of(running.split(" "))::contains;
    }

    private static List<SupernodeRecord> records(String names) {
        return Arrays.stream(names.split(" "))
                .map(name -> SupernodeRecord.newBuilder()
                        .setRaftAddress(name.substring(0, 1))
                        .setLeaving(name.endsWith("-"))
                        .build())
                .toList();
    }

    private static List<Member> members(String names) {
        return Arrays.stream(names.split(" "))
                .map(name -> new Member(name.substring(0, 1), !name.endsWith("?")))
                .toList();
    }
}
