package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Refusals;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.FinalizeUpgradeRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.services.client.FilesClient;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The inode numbers in snapshots during an upgrade from release 0.3. */
@Timeout(120)
final class SnapshotNumbersUpgradeTest extends RestoreSystem {
    private static final String FILE = "/.snapshots/s/f";

    @Override
    SupernodeServer startSupernode() throws IOException {
        return MemorySupernode.startAtLevel("127.0.0.1:0", FeatureLevel.RELEASE_0_3);
    }

    @Test
    void theEarlierNumbersAreReportedUntilFinalizingAndAcceptedAfterwards() {
        put(ALICE, "/f", "old");
        snapshot("s");
        long live = at("/f").inode().value();
        long directory = as(ALICE).stat(path("/.snapshots/s")).getInode();
        assertEquals((1L << 62) + live, as(ALICE).stat(path(FILE)).getInode());

        finalizeUpgrade();

        Await.until(
                "the number is below 2^53",
                () -> as(ALICE)
                                .stat(path(FILE).toBuilder()
                                        .setParent(directory)
                                        .build())
                                .getInode()
                        == (1L << 52) + live);
    }

    @Test
    void aDownloadContinuesAtAnotherGatewayAfterFinalizing() throws IOException {
        // Larger than the buffers of a connection.
        byte[] contents = random(48 << 20);
        upload(as(ALICE), destination("/f"), contents);
        snapshot("s");
        List<String> addresses = List.of(
                "127.0.0.1:" + gateway.port(), "127.0.0.1:" + newGateway().port());
        ByteArrayOutputStream target = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] data, int offset, int length) {
                if (size() == 0) {
                    finalizeUpgrade();
                    closed.remove(gateway);
                    gateway.close();
                }
                super.write(data, offset, length);
            }
        };

        try (FilesClient client = new FilesClient(addresses, ALICE, Duration.ofSeconds(DEADLINE_SECONDS))) {
            assertEquals(
                    1L << 52,
                    Long.highestOneBit(
                            client.read(bytes(FILE), 0, contents.length, target).getInode()));
        }
        assertArrayEquals(contents, target.toByteArray());
    }

    private void finalizeUpgrade() {
        Refusals.check(Refusals.in(RegistryGrpc.newBlockingStub(supernodeChannel())
                .finalizeUpgrade(FinalizeUpgradeRequest.getDefaultInstance())));
    }
}
