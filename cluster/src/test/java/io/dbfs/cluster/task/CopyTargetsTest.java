package io.dbfs.cluster.task;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.member.Candidate;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CopyTargetsTest {
    private static final long BYTES = 100;
    /** Two replicas on one host. */
    private static final List<FailureDomain> HOST_A = List.of(FailureDomain.ofHost("a"), FailureDomain.ofHost("a"));

    private final CopyTargets twoHosts =
            new CopyTargets(List.of(node(1, "a", 500), node(2, "a", 500), node(3, "b", 500)));
    private final CopyTargets otherIsFull =
            new CopyTargets(List.of(node(1, "a", 500), node(2, "a", 500), node(3, "b", 99)));
    private final CopyTargets oneHost = new CopyTargets(List.of(node(1, "a", 500), node(2, "a", 500)));

    @Test
    void aMissingCopyIsMadeOnAnotherHostWhereThatHasRoom() {
        assertTrue(twoHosts.takesMissing(3, Set.of(1), HOST_A, BYTES));
        assertFalse(twoHosts.takesMissing(2, Set.of(1), HOST_A, BYTES));
        assertTrue(otherIsFull.takesMissing(2, Set.of(1), HOST_A, BYTES));
        assertTrue(oneHost.takesMissing(2, Set.of(1), HOST_A, BYTES));
    }

    @Test
    void aNodeThatIsNoCandidateTakesNothing() {
        assertFalse(oneHost.takesMissing(3, Set.of(1), HOST_A, BYTES));
        assertFalse(oneHost.takesMisplaced(3, HOST_A, BYTES));
    }

    @Test
    void aNodeOnAThirdHostThatHoldsACopyDoesNotKeepOthersFromTakingOne() {
        assertTrue(twoHosts.takesMissing(2, Set.of(1, 3), HOST_A, BYTES));
    }

    @Test
    void aMisplacedChunkIsCopiedOnlyToAnotherHostWithRoom() {
        assertTrue(twoHosts.takesMisplaced(3, HOST_A, BYTES));
        assertFalse(twoHosts.takesMisplaced(2, HOST_A, BYTES));
        assertFalse(otherIsFull.takesMisplaced(3, HOST_A, BYTES));
    }

    @Test
    void aNodeInAnotherZoneTakesTheCopyBeforeOneOnAnotherHost() {
        CopyTargets targets = new CopyTargets(List.of(in("x", "b", 2), in("y", "c", 3)));
        List<FailureDomain> one = List.of(new FailureDomain("x", "a"));
        assertFalse(targets.takesMissing(2, Set.of(1), one, BYTES));
        assertTrue(targets.takesMissing(3, Set.of(1), one, BYTES));
        List<FailureDomain> oneZone = List.of(new FailureDomain("x", "a"), new FailureDomain("x", "d"));
        assertFalse(targets.takesMisplaced(2, oneZone, BYTES), "a third host in the zone does not help");
        assertTrue(targets.takesMisplaced(3, oneZone, BYTES));
    }

    private static Candidate in(String zone, String host, int id) {
        return new Candidate(id, host + ":1", new FailureDomain(zone, host), 500, 0);
    }

    private static Candidate node(int id, String host, long freeBytes) {
        return new Candidate(id, host + ":1", FailureDomain.ofHost(host), freeBytes, 0);
    }
}
