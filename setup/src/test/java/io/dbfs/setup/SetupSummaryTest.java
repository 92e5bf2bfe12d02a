package io.dbfs.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ReplicaState;
import org.junit.jupiter.api.Test;

final class SetupSummaryTest {
    private static String nextStepWith(ReplicaState state) {
        GetStatusReply.Builder status = GetStatusReply.newBuilder();
        status.addClustersBuilder().setReplicas(2);
        status.addSupernodesBuilder().setAddress("c:7400").getReplicaBuilder().setState(state);
        return SetupSummary.nextStep(status.build());
    }

    @Test
    void aSmallSystemNeedsAnotherHost() {
        assertEquals("Next, join another host.", nextStepWith(ReplicaState.REPLICA_RUNNING));
    }

    @Test
    void afterAReplacementTheLostProcessIsToBeRemoved() {
        String step = nextStepWith(ReplicaState.REPLICA_UNREACHABLE);
        assertTrue(step.endsWith(" supernode remove c:7400"), step);
    }
}
