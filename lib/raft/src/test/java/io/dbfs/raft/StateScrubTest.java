package io.dbfs.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.machine.ReplicatedGroup.Member;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StateScrubTest {
    private static final List<Member> MEMBERS =
            List.of(new Member("c:1", true), new Member("a:1", true), new Member("b:1", false));

    @Test
    void eachMemberHasOneTurnInEachInterval() {
        for (long first : new long[] {0, 5, 12_345}) {
            for (Member member : MEMBERS) {
                assertEquals(1, turns(member.raftAddress(), first, 1000, 1000));
            }
        }
    }

    @Test
    void noTwoMembersVerifyTogetherEvenIfTheIntervalIsShort() {
        for (long intervalTurns : new long[] {0, 1, 3, 10}) {
            for (long turn = 0; turn < 30; turn++) {
                long now = turn;
                long together = MEMBERS.stream()
                        .filter(member -> StateScrub.isTurnOf(member.raftAddress(), MEMBERS, now, intervalTurns))
                        .count();
                assertTrue(together <= 1, "turn " + turn + " of " + intervalTurns);
            }
        }
        assertEquals(10, turns("a:1", 0, 30, 0));
    }

    @Test
    void whatIsNoMemberHasNoTurn() {
        assertEquals(0, turns("d:1", 0, 100, 3));
    }

    private static long turns(String address, long first, long count, long intervalTurns) {
        return LongStream.range(first, first + count)
                .filter(turn -> StateScrub.isTurnOf(address, MEMBERS, turn, intervalTurns))
                .count();
    }
}
