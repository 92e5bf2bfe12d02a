package io.dbfs.cluster.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ContentsTables.ExtentKey;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.task.LostChunks;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.CheckFilesReply;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.ContentsFault;
import io.dbfs.proto.ContentsFaultKind;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FilePosition;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FileCheckTest {
    private static final int DEAD_NODE = 2;

    private final MemoryKvStore store = new MemoryKvStore();
    private final Transaction state = new Transaction(store.live(), new ApplyContext(1, 0, 0, FeatureLevel.NEWEST));

    private void file(long inode, long size) {
        FileAttributes attributes = FileAttributes.newBuilder()
                .setInode(inode)
                .setExists(true)
                .setSize(size)
                .build();
        ContentsTables.FILES.put(
                state,
                new InodeId(inode),
                FileRecord.newBuilder().setAttributes(attributes).build());
    }

    private void extent(long inode, long offset, int length, long chunk) {
        Extent extent = Extent.newBuilder()
                .setOffset(offset)
                .setLength(length)
                .setChunk(ChunkSlice.newBuilder().setChunkId(chunk))
                .build();
        ContentsTables.EXTENTS.put(
                state,
                new ExtentKey(inode, offset + length),
                ExtentRecord.newBuilder().setExtent(extent).build());
    }

    private void chunk(long id, int length, Integer... nodes) {
        ContentsTables.CHUNKS.put(
                state,
                new ChunkId(id),
                ChunkRecord.newBuilder()
                        .setLength(length)
                        .addAllReplicas(List.of(nodes))
                        .build());
    }

    private void node(int id, NodeState nodeState) {
        ContentsTables.NODES.put(
                state,
                id,
                NodeRecord.newBuilder().setNodeId(id).setState(nodeState).build());
    }

    private CheckFilesReply check(FilePosition from) {
        try (ContentsView view = new ContentsView(store.view(KvStore.NEWEST))) {
            return new FileCheck(view, new LostChunks(node -> node == DEAD_NODE)).run(from);
        }
    }

    @Test
    void aChunkOnADrainingNodeIsLostOnlyIfTheNodeIsDead() {
        node(1, NodeState.LEAVING);
        node(DEAD_NODE, NodeState.LEAVING);
        chunk(10, 100, 1);
        chunk(11, 100, DEAD_NODE);
        file(5, 200);
        extent(5, 0, 100, 10);
        extent(5, 100, 100, 11);
        store.commit(1, state.mutations());
        assertEquals(
                List.of(100L),
                check(FilePosition.getDefaultInstance()).getFaultsList().stream()
                        .map(ContentsFault::getOffset)
                        .toList());
    }

    @Test
    void eachKindOfFaultIsFound() {
        node(1, NodeState.ACTIVE);
        node(2, NodeState.GONE);
        chunk(10, 100, 1);
        chunk(11, 100, 2);
        file(5, 100);
        extent(5, 0, 100, 10);
        file(6, 400);
        extent(6, 0, 100, 11);
        extent(6, 100, 100, 12);
        extent(6, 200, 101, 10);
        extent(6, 301, 100, 10);
        store.commit(1, state.mutations());
        CheckFilesReply reply = check(FilePosition.getDefaultInstance());
        assertEquals(
                List.of(
                        ContentsFaultKind.CHUNK_LOST,
                        ContentsFaultKind.CHUNK_UNKNOWN,
                        ContentsFaultKind.CHUNK_TOO_SHORT,
                        ContentsFaultKind.EXTENT_MISPLACED),
                reply.getFaultsList().stream().map(ContentsFault::getKind).toList());
        assertTrue(reply.getFaultsList().stream().allMatch(fault -> fault.getInode() == 6));
        assertEquals(2, reply.getFilesCount());
        assertTrue(!reply.hasNext());
    }

    @Test
    void boundedRequestsTogetherSeeEverythingOnce() {
        node(1, NodeState.ACTIVE);
        chunk(10, 100, 1);
        // The limit of a request falls into a file, and between two files.
        int[] extents = {6000, 9000, 5000, 10_000, 10_000, 0, 3};
        for (int number = 0; number < extents.length; number++) {
            file(100 + number, extents[number]);
            for (int at = 0; at < extents[number]; at++) {
                extent(100 + number, at, 1, at % 1000 == 0 ? 99 : 10);
            }
        }
        for (int number = 0; number < 2500; number++) {
            file(1000 + number, 0);
        }
        store.commit(1, state.mutations());
        List<Long> files = new ArrayList<>();
        int faults = 0;
        CheckFilesReply reply = check(FilePosition.getDefaultInstance());
        for (boolean isMore = true; isMore; ) {
            reply.getFilesList().forEach(file -> files.add(file.getInode()));
            faults += reply.getFaultsCount();
            isMore = reply.hasNext();
            reply = check(reply.getNext());
        }
        assertEquals(extents.length + 2500, files.size());
        assertEquals(files.stream().distinct().sorted().toList(), files);
        assertEquals(6 + 9 + 5 + 10 + 10 + 1, faults);
    }
}
