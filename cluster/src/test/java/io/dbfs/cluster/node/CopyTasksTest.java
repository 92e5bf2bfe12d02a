package io.dbfs.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.chunk.BackgroundBandwidth;
import io.dbfs.cluster.chunk.ChunkCopier;
import io.dbfs.cluster.chunk.ScrubProgress;
import io.dbfs.cluster.chunk.store.MemoryChunkStore;
import io.dbfs.cluster.chunk.store.WritableChunk;
import io.dbfs.cluster.task.RunningTasks;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.CopyTask;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.NodeAddress;
import io.dbfs.rpc.Channels;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node that has the chunks already, so that no other one is asked. */
class CopyTasksTest {
    private final MemoryChunkStore store = new MemoryChunkStore(InstantSource.system(), 1 << 20);
    private final Channels channels = new Channels();
    private final DiskThreads threads = new DiskThreads("test");
    /** Of a clock that stands still: what waits once waits until the end. */
    private final BackgroundBandwidth bandwidth = new BackgroundBandwidth(1, () -> 0);

    private final HeartbeatReport report = new HeartbeatReport();
    private final CopyTasks tasks = new CopyTasks(
            new ChunkCopier(store, channels.wire(), Duration.ofSeconds(10)),
            task -> {
                throw new AssertionError("no shards are expected: " + task);
            },
            new BackgroundParts(bandwidth, new RunningTasks(() -> 0), ScrubProgress.inMemory(), Duration.ofDays(1)),
            report,
            threads.copies,
            () -> {});

    @AfterEach
    void close() {
        bandwidth.close();
        threads.close();
        channels.close();
    }

    @Test
    void aRepairDoesNotWaitForMovesThatWaitForBandwidth() throws InterruptedException {
        bandwidth.charge(1000);
        tasks.begin(task(1, true));
        tasks.begin(task(2, true));
        tasks.begin(task(3, false));
        Await.until("the repair is done", () -> copied().equals(List.of(3L)));
        Await.until("its thread is free", () -> tasks.idle() == CopyTasks.PARALLEL_MAX - 2);
        assertEquals(List.of(3L), copied());
    }

    private CopyTask task(long id, boolean background) {
        try (WritableChunk chunk = store.create(new ChunkId(id))) {
            chunk.seal();
        }
        return CopyTask.newBuilder()
                .setChunk(ChunkInfo.newBuilder().setId(id))
                .addSources(NodeAddress.newBuilder().setNodeId(1).setAddress("127.0.0.1:1"))
                .setBackground(background)
                .build();
    }

    private List<Long> copied() {
        HeartbeatRequest.Builder request = HeartbeatRequest.newBuilder();
        report.writeTo(request);
        return request.getCopiedList();
    }
}
