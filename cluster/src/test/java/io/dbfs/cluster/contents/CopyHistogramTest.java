package io.dbfs.cluster.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.leader.work.CopyHistogram;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.Extent;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.RefreshChunks;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CopyHistogramTest {
    private final Machine machine = new Machine(3);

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
            return CopyHistogram.of(view);
        }
    }
}
