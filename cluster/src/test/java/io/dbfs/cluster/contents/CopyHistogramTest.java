package io.dbfs.cluster.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.task.CopyHistogram;
import io.dbfs.cluster.task.LostChunks;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.Extent;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.RefreshChunks;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CopyHistogramTest {
    private final Machine machine = new Machine(3);
    private final Set<Integer> dead = new HashSet<>();
    private final LostChunks lost = new LostChunks(dead::contains);

    @Test
    void aCountIsIncompleteUntilALargeIndexIsScanned() {
        LongStream.rangeClosed(1, LostChunks.SCAN_MAX).forEach(chunk -> commit(chunk, 1, 2));
        commit(LostChunks.SCAN_MAX + 1, 3, 4);
        drain(LostChunks.SCAN_MAX + 1, 1, 2, 3, 4);
        try (ContentsView view = machine.view()) {
            assertEquals(new LostChunks.Count(0, true), lost.countWithProgress(view));
            assertEquals(new LostChunks.Count(0, false), lost.countWithProgress(view));
            dead.addAll(List.of(3, 4));
            assertEquals(new LostChunks.Count(0, true), lost.countWithProgress(view));
            assertEquals(new LostChunks.Count(1, false), lost.countWithProgress(view));
        }
    }

    @Test
    void chunksAreCountedByTheirCopies() {
        commit(1, 1, 2);
        commit(2, 1, 2, 3);
        commit(3, 1, 2, 4);
        commit(4, 2, 3, 4);
        assertEquals(List.of(0L, 0L, 1L, 3L), histogram());
        machine.setState(1, NodeState.GONE);
        machine.setState(2, NodeState.GONE);
        machine.run(ContentsCommand.newBuilder()
                .setRefreshChunks(RefreshChunks.newBuilder().addAllChunkIds(List.of(1L, 2L, 3L, 4L)))
                .build());
        assertEquals(List.of(1L, 2L, 1L, 0L), histogram());
    }

    @Test
    void chunksOnDrainingNodesAreLostOnlyIfTheNodesDie() {
        commit(1, 1, 2);
        drain(1, 1, 2);
        assertEquals(List.of(0L, 1L, 0L, 0L), histogram());

        dead.addAll(List.of(1, 2));
        assertEquals(List.of(1L, 0L, 0L, 0L), histogram());

        dead.clear();
        machine.setState(1, NodeState.ACTIVE);
        machine.setState(2, NodeState.ACTIVE);
        assertEquals(0, histogram().get(0));
    }

    @Test
    void aLargeDrainDoesNotHideALostChunk() {
        LongStream.rangeClosed(1, LostChunks.SCAN_MAX).forEach(chunk -> commit(chunk, 1, 2));
        commit(LostChunks.SCAN_MAX + 1, 3, 4);
        dead.addAll(List.of(3, 4));
        drain(LostChunks.SCAN_MAX + 1, 1, 2, 3, 4);

        assertEquals(
                List.of(0L, 1L, 1L, 1L),
                Stream.generate(() -> histogram().get(0)).limit(4).toList());
    }

    private void drain(long lastChunk, int... nodes) {
        for (int node : nodes) {
            machine.setState(node, NodeState.LEAVING);
        }
        machine.run(ContentsCommand.newBuilder()
                .setRefreshChunks(RefreshChunks.newBuilder()
                        .addAllChunkIds(
                                LongStream.rangeClosed(1, lastChunk).boxed().toList()))
                .build());
    }

    private void commit(long chunk, Integer... nodes) {
        machine.commit(CommitOperation.newBuilder()
                .setInode(chunk)
                .addNewChunks(Machine.chunk(chunk, 1000, nodes))
                .addExtents(Extent.newBuilder()
                        .setLength(1000)
                        .setChunk(ChunkSlice.newBuilder().setChunkId(chunk))));
    }

    private List<Long> histogram() {
        try (ContentsView view = machine.view()) {
            return CopyHistogram.of(view, lost.count(view));
        }
    }
}
