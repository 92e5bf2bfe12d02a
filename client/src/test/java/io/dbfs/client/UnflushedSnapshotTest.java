package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Refusals;
import io.dbfs.common.security.Role;
import io.dbfs.proto.CloseSessionRequest;
import io.dbfs.proto.CreateSnapshotRequest;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.proto.SnapshotsGrpc;
import io.dbfs.rpc.Channels;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class UnflushedSnapshotTest {
    private TestSystem system;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
    }

    @AfterEach
    void stop() {
        system.close();
    }

    @Test
    @Tag("slow")
    void aMountWhoseSessionHasExpiredIsReportedAsUnflushedAlsoToARetry() {
        CutOff network = new CutOff();
        TestMount leasing = system.leasingMount(network).in("leased");
        IntStream.range(0, 40).forEach(number -> leasing.put("f" + number, new byte[number + 1]));
        network.cut();
        TestSnapshots snapshots = new TestSnapshots(system);
        long session = snapshots.status().getMountsList().stream()
                .filter(one -> one.getLeases() > 0)
                .findFirst()
                .orElseThrow()
                .getSession();
        try (Channels channels = system.channels(TestCertificates.identity(Role.MOUNT, "one"))) {
            Refusals.check(SessionsGrpc.newBlockingStub(channels.control(system.supernodeAddress()))
                    .closeSession(
                            CloseSessionRequest.newBuilder().setSession(session).build())
                    .getRefusal());
            CreateSnapshotRequest request = CreateSnapshotRequest.newBuilder()
                    .setName("cut")
                    .setRequestId(8)
                    .build();
            for (int attempt = 0; attempt < 2; attempt++) {
                assertEquals(
                        1,
                        snapshots
                                .call(SnapshotsGrpc.getCreateSnapshotMethod(), request)
                                .getUnflushedMountsCount());
            }
        } finally {
            network.mend();
        }
    }
}
