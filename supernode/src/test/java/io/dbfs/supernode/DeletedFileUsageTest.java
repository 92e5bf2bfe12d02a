package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.proto.GetTreeUsageReply;
import io.dbfs.proto.GetTreeUsageRequest;
import io.dbfs.proto.KeepAliveReply;
import io.dbfs.proto.KeepAliveRequest;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.QuotasGrpc;
import io.dbfs.proto.ReleaseOrphansOperation;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which deleted files are charged while a session cannot say whether it has them open. */
final class DeletedFileUsageTest {
    private SupernodeServer server;
    private SupernodeClient client;

    @BeforeEach
    void start() throws IOException {
        server = MemorySupernode.start("127.0.0.1:0");
        client = new SupernodeClient(List.of(server.address()));
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @Test
    void onlyAFileThatASessionKeepsOpenIsCharged() {
        long responsive = client.openSession();
        long takingOver = client.openSession();
        long open = client.createInCluster(responsive, 1, "open").getInode().getId();
        long closed = client.createInCluster(responsive, 2, "closed").getInode().getId();
        Refusals.check(client.unlink("open").getRefusal());
        Refusals.check(client.unlink("closed").getRefusal());
        release(responsive, closed);

        Await.until("a deleted file is charged", () -> {
            assertEquals(List.of(), renew(takingOver, true));
            assertEquals(List.of(open), renew(responsive, false));
            return chargedOrphans() > 0;
        });
        assertEquals(1, chargedOrphans());

        assertTrue(renew(takingOver, false).containsAll(List.of(open, closed)));
        release(responsive, open);
        Await.until("the closed file is free", () -> chargedOrphans() == 0);
        assertEquals(2, client.status().getOrphans(), "both files still wait for the other session");
    }

    /** Returns the orphans that the session is asked to release. */
    private List<Long> renew(long session, boolean takingOver) {
        KeepAliveReply reply = client.ask(
                channel -> SessionsGrpc.newBlockingStub(channel)
                        .keepAlive(KeepAliveRequest.newBuilder()
                                .setSession(session)
                                .setTakingOver(takingOver)
                                .build()),
                KeepAliveReply::getRefusal);
        Refusals.check(reply.getRefusal());
        return reply.getOrphansList();
    }

    private void release(long session, long inode) {
        Refusals.check(client.execute(NameOperation.newBuilder()
                        .setReleaseOrphans(ReleaseOrphansOperation.newBuilder()
                                .setSession(session)
                                .addInodes(inode))
                        .build())
                .getRefusal());
    }

    /** Returns -1 until the usage is counted. */
    private long chargedOrphans() {
        GetTreeUsageReply reply = client.ask(
                channel -> QuotasGrpc.newBlockingStub(channel)
                        .getTreeUsage(GetTreeUsageRequest.newBuilder()
                                .addDirectories(InodeId.ROOT.value())
                                .build()),
                GetTreeUsageReply::getRefusal);
        return reply.getTreesCount() == 0 ? -1 : reply.getTrees(0).getTotals().getOrphans();
    }
}
