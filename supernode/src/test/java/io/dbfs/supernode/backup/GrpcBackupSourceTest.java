package io.dbfs.supernode.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.FsException;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.PairStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GrpcBackupSourceTest {
    private static final ClusterStatus RUNNING =
            ClusterStatus.newBuilder().setName("first").setLeader("a:7500").build();

    private static List<ClusterStatus> choose(PairStatus.Builder pairOfStoppedCluster) {
        return GrpcBackupSource.clustersToBackUp(GetStatusReply.newBuilder()
                .addClusters(RUNNING)
                .addClusters(ClusterStatus.newBuilder().setName("second").setPair(pairOfStoppedCluster))
                .build());
    }

    @Test
    void aStoppedClusterIsLeftOutIfItsPartnerServesItsFiles() {
        assertEquals(List.of(RUNNING), choose(PairStatus.newBuilder().setPartner("first")));
    }

    @Test
    void anyOtherStoppedClusterFailsTheBackup() {
        for (PairStatus.Builder pair : List.of(
                PairStatus.newBuilder(),
                PairStatus.newBuilder().setPartner("first").setServes(true))) {
            FsException failure = assertThrows(FsException.class, () -> choose(pair));
            assertEquals("cluster second has no leader", failure.getMessage());
        }
    }

    @Test
    void noBackupDisplacesAnotherWhileARollbackIsSuspected() {
        GetStatusReply.Builder status = GetStatusReply.newBuilder();
        status.getRollbackBuilder().setSuspected(true);

        assertThrows(FsException.class, () -> GrpcBackupSource.clustersToBackUp(status.build()));
    }
}
