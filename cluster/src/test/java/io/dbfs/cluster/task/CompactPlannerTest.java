package io.dbfs.cluster.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.contents.Machine;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.CompactTask;
import io.dbfs.proto.Extent;
import io.dbfs.proto.HeartbeatRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which chunks are compacted when. The log's clock stays at the epoch, so all chunks have changed at that time. */
final class CompactPlannerTest {
    private static final int CHUNK_BYTES = 100 << 10;

    private final Machine machine = new Machine();
    private final NodeMonitor nodes =
            new NodeMonitor(() -> 0, Duration.ofHours(1), Duration.ofHours(1), Duration.ofHours(1));
    private Instant now = Instant.EPOCH.plusSeconds(60);
    private final SettlePolicy settling = new SettlePolicy(nodes, () -> now);

    /** Each file has one chunk, of which the percentage that equals its inode number is live. */
    CompactPlannerTest() {
        for (int percent : List.of(90, 50, 10, 80)) {
            machine.commit(CommitOperation.newBuilder()
                    .setInode(percent)
                    .addNewChunks(Machine.chunk(percent, CHUNK_BYTES, 1, 2))
                    .addExtents(Extent.newBuilder()
                            .setLength(percent << 10)
                            .setChunk(ChunkSlice.newBuilder().setChunkId(percent))));
        }
        machine.raise(FeatureLevel.NEWEST);
        machine.run(LeaderCommands.indexSpace());
        try (ContentsView view = machine.view()) {
            nodes.begin(view.nodes());
            assertEquals(2L * ((50 + 90 + 20) << 10), view.cluster().getReclaimableBytes());
        }
    }

    private List<CompactTask> tasks() {
        try (ContentsView view = machine.view()) {
            return new CompactPlanner(nodes, new WorkBackoff(() -> 0), settling, () -> 0).plan(view, 1, 10);
        }
    }

    private List<Long> files() {
        return tasks().stream().map(CompactTask::getInode).toList();
    }

    @Test
    void theSparsestComeFirstAndTheRestWhenItHasSettled() {
        assertEquals(List.of(10L), files());

        now = now.plus(SettlePolicy.DELAY);

        assertEquals(List.of(10L, 50L, 80L), files());
        assertEquals(
                List.of(false, true, true),
                tasks().stream().map(CompactTask::getBackground).toList());
    }

    @Test
    void aRequestDoesNotWait() {
        settling.hurry();

        assertEquals(List.of(10L, 50L, 80L), files());
    }

    @Test
    void aNearlyFullNodeShortensTheWait() {
        nodes.onHeartbeat(HeartbeatRequest.newBuilder()
                .setNodeId(1)
                .setChunkBytes(900 << 20)
                .setUsableFreeBytes(100 << 20)
                .build());

        assertEquals(List.of(10L, 50L, 80L), files());
    }
}
