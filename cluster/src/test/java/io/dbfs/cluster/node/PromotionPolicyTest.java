package io.dbfs.cluster.node;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.FsException;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.Survivor;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PromotionPolicyTest {
    private static final List<Member> VOTERS =
            Stream.of("a", "b", "c").map(name -> Member.voter(name + ":1")).toList();

    private static Survivor node(String name, long term, long index) {
        return Survivor.newBuilder()
                .setName(name)
                .setRaftAddress(name + ":1")
                .setLastTerm(term)
                .setLastIndex(index)
                .build();
    }

    private static void assertRefused(String reason, Survivor... survivors) {
        String message = assertThrows(
                        FsException.class, () -> PromotionPolicy.check(survivors[0], List.of(survivors), VOTERS))
                .toString();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void onlyTheSurvivorWithTheNewestLogIsPromoted() {
        assertRefused("promote d", node("a", 2, 10), node("d", 2, 11));
        assertRefused("promote d", node("a", 2, 12), node("d", 3, 11));
        assertRefused("no usable metadata", node("a", 0, 0));
        PromotionPolicy.check(node("d", 2, 10), List.of(node("a", 2, 10), node("d", 2, 10)), VOTERS);
    }

    @Test
    void aClusterThatHasOrCanElectALeaderIsLeftAlone() {
        assertRefused("majority", node("a", 2, 10), node("b", 2, 9));
        assertRefused(
                "has a leader",
                node("a", 2, 10),
                node("d", 2, 9).toBuilder().setHasLeader(true).build());
    }
}
