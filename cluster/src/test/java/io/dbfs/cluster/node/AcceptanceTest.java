package io.dbfs.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.rpc.leader.SupernodeContact;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcceptanceTest {
    private static final String NO_LEADER = "no leader of the cluster is known";

    @TempDir
    Path directory;

    private final List<String> statuses = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private long now;
    private NodeIdentity identity;
    private Acceptance acceptance;

    @BeforeEach
    void begin() throws IOException {
        start(false);
    }

    @Test
    void aNodeServesWhenClusterAndSupernodeHaveAcceptedIt() {
        acceptance.joined();
        assertEquals(List.of(), statuses);
        acceptance.reported();
        assertEquals(List.of("serving"), statuses);
    }

    @Test
    void aNewNodeEndsWhenNoSupernodeIsReachedFor30Seconds() {
        pass(29, Optional.of(unreachable()), false);
        assertEquals(List.of(), failures);
        pass(2, Optional.of(unreachable()), false);
        assertEquals(1, failures.size());
        assertTrue(failures.get(0).contains("supernode cannot be reached: a:7400 (no answer)"), failures.get(0));
        assertEquals(List.of(), statuses, "systemd is never told that it is ready");
    }

    @Test
    void aSupernodeThatWasReachedMeanwhileIsWaitedForAnew() {
        pass(20, Optional.of(unreachable()), false);
        pass(1, Optional.of(leaderless()), false);
        pass(29, Optional.of(unreachable()), false);
        assertEquals(List.of(), failures);
    }

    @Test
    void aNodeWaitsForOthersAndSaysSo() {
        pass(31, Optional.of(leaderless()), false);
        assertEquals(List.of(), failures);
        assertEquals(1, statuses.size());
        assertTrue(statuses.get(0).startsWith("waiting: the supernode has no leader"), statuses.get(0));
        acceptance.joined();
        acceptance.reported();
        assertEquals("serving", statuses.get(1));
    }

    @Test
    void aNodeThatOnlyItsClusterHasAcceptedIsNewStill() throws IOException {
        identity.set(new NodeIdentity.Joined(1, "cluster"));
        acceptance.joined();
        start(false);
        pass(31, Optional.of(unreachable()), false);
        assertEquals(1, failures.size());
    }

    @Test
    void aNodeThatWasAcceptedOnceGoesOnWithoutASupernode() throws IOException {
        identity.set(new NodeIdentity.Joined(1, "cluster"));
        acceptance.joined();
        acceptance.reported();
        statuses.clear();
        start(false);
        pass(300, Optional.of(unreachable()), false);
        assertEquals(List.of(), failures);
        assertEquals(1, statuses.size());
        assertTrue(statuses.get(0).startsWith("waiting: supernode cannot be reached"), statuses.get(0));
    }

    @Test
    void aNodeThatJoinsAClusterNobodyKnowsEnds() throws IOException {
        start(true);
        pass(31, Optional.empty(), true);
        assertTrue(failures.get(0).contains("does not know the cluster named"), failures.toString());
    }

    @Test
    void aRefusalEndsTheNodeAtOnceAndOnce() {
        acceptance.refused("its name is taken");
        acceptance.refused("its name is taken");
        assertEquals(List.of("node a-disk1 is refused: its name is taken"), failures);
    }

    @Test
    void aNodeInUseOutlivesARefusalOfTheSupernode() {
        acceptance.joined();
        acceptance.reported();
        acceptance.refusedBySupernode("the name of its cluster is taken");
        assertEquals(List.of(), failures);
    }

    private void start(boolean joins) throws IOException {
        identity = NodeIdentity.load(new NodeDirectories(Files.createDirectories(directory), "first/a-disk1"));
        acceptance = new Acceptance("a-disk1", joins, true, identity, () -> now, failures::add);
        acceptance.listen(statuses::add);
    }

    private void pass(int seconds, Optional<SupernodeContact> supernode, boolean unknownCluster) {
        for (int second = 0; second < seconds; second++) {
            now += 1_000_000_000;
            acceptance.tick(supernode, unknownCluster, NO_LEADER);
        }
    }

    private static SupernodeContact unreachable() {
        SupernodeContact contact = new SupernodeContact();
        contact.failed("a:7400", Status.DEADLINE_EXCEEDED);
        return contact;
    }

    private static SupernodeContact leaderless() {
        SupernodeContact contact = unreachable();
        contact.withoutLeader("b:7400");
        return contact;
    }
}
