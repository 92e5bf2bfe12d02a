package io.dbfs.supernode.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Caller;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeId;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.HomeChoice;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ListFilesReply;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.UnlinkOperation;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.supernode.session.OrphanHolders;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReleaseWorkerTest implements ContentsDropper {
    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1));
    private final SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
    private final ClusterRegistry registry = new ClusterRegistry(() -> 0, new SplittableRandom(1));
    private final List<List<InodeId>> drops = new ArrayList<>();
    private CompletableFuture<Void> answer = CompletableFuture.completedFuture(null);
    private final ReleaseWorker worker = new ReleaseWorker(state, registry, this);
    private boolean isClosed;
    private ClusterId cluster = new ClusterId(1);

    @BeforeEach
    void register() {
        cluster = new ClusterId(state.registerCluster(RegisteredCluster.newBuilder()
                        .setName("local")
                        .setUuid("u")
                        .build())
                .join()
                .getClusterId());
    }

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void everyFileIsDroppedOnceInBatches() {
        reportLeader();
        unlinkFiles(2 * ReleaseWorker.BATCH_MAX + 1);
        worker.tick();
        assertEquals(
                List.of(ReleaseWorker.BATCH_MAX, ReleaseWorker.BATCH_MAX, 1),
                drops.stream().map(List::size).toList());
        assertEquals(0, pending());
        worker.tick();
        assertEquals(3, drops.size());
    }

    @Test
    void withoutALeaderFilesWait() {
        unlinkFiles(1);
        worker.tick();
        assertEquals(List.of(), drops);
        reportLeader();
        worker.tick();
        assertEquals(0, pending());
    }

    @Test
    void aRefusedDropNamesTheCluster() {
        CompletionException failure = assertThrows(CompletionException.class, worker.drop(cluster, List.of())::join);

        assertTrue(failure.toString().contains("cluster local has no leader"), failure::toString);
    }

    @Test
    void aFailedDropIsSentAgain() {
        reportLeader();
        unlinkFiles(1);
        answer = CompletableFuture.failedFuture(new IllegalStateException("cluster is away"));
        worker.tick();
        assertEquals(1, pending());
        answer = CompletableFuture.completedFuture(null);
        worker.tick();
        assertEquals(2, drops.size());
        assertEquals(drops.get(0), drops.get(1));
        assertEquals(0, pending());
    }

    @Test
    void anExceptionDoesNotLeaveTheClusterBusy() {
        reportLeader();
        unlinkFiles(1);
        isClosed = true;
        worker.tick();
        isClosed = false;
        worker.tick();
        assertEquals(0, pending());
    }

    @Test
    void oneBatchAtATimeIsOnItsWay() {
        reportLeader();
        unlinkFiles(1);
        answer = new CompletableFuture<>();
        worker.tick();
        worker.tick();
        assertEquals(1, drops.size());
        answer.complete(null);
        assertEquals(0, pending());
    }

    @Test
    void whileABackupBeginsNothingIsDropped() {
        reportLeader();
        worker.begin();
        worker.begin();
        unlinkFiles(1);
        worker.tick();
        worker.end();
        worker.tick();
        assertEquals(List.of(), drops);
        worker.end();
        worker.tick();
        assertEquals(0, pending());
    }

    @Override
    public CompletableFuture<ListFilesReply> list(String leader, long after) {
        throw new AssertionError("files are only listed after a failover");
    }

    @Override
    public CompletableFuture<Void> drop(String leader, List<InodeId> inodes) {
        assertEquals("leader:1", leader);
        if (isClosed) {
            throw new IllegalStateException("the replica is closed");
        }
        drops.add(inodes);
        return answer;
    }

    private void reportLeader() {
        registry.onReport(
                cluster,
                NodeReport.newBuilder()
                        .setNodeId(1)
                        .setAddress("leader:1")
                        .setLeads(true)
                        .setTerm(1)
                        .build());
    }

    private void unlinkFiles(int count) {
        for (int i = 0; i < count; i++) {
            ByteString name = ByteString.copyFromUtf8("f" + i);
            state.execute(
                            NameOperation.newBuilder()
                                    .setCreate(CreateOperation.newBuilder()
                                            .setParent(1)
                                            .setName(name)
                                            .setType(InodeType.REGULAR))
                                    .build(),
                            new HomeChoice(cluster.value(), 0))
                    .join();
            state.execute(
                            NameOperation.newBuilder()
                                    .setUnlink(UnlinkOperation.newBuilder()
                                            .setParent(1)
                                            .setName(name))
                                    .build(),
                            HomeChoice.NONE)
                    .join();
        }
        new OrphanHolders(state).tick();
    }

    private long pending() {
        return state.readHere(NamesReader::namespace).getReleasesPending();
    }
}
