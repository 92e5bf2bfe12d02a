package io.dbfs.cluster.contents.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.contents.state.ContentsTables.BelowCopies;
import io.dbfs.cluster.contents.state.ContentsTables.ExtentKey;
import io.dbfs.cluster.contents.state.ContentsTables.HolderFile;
import io.dbfs.cluster.contents.state.ContentsTables.LockWait;
import io.dbfs.cluster.contents.state.ContentsTables.NodeChunk;
import io.dbfs.cluster.contents.state.ContentsTables.Sharer;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KeySet;
import io.dbfs.machine.Mutation;
import io.dbfs.machine.Table;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.lock.FileLock.Owner;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.FileLocksRecord;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.LockHolderRecord;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.OwnedLock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Keys and values are those of release 0.1, byte for byte: its data is read, and a member that runs it reads ours. */
final class ContentsTablesTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final int NODE = 0x0a0b0c0d;
    /** Inodes and chunks above 2^63 sort behind the others. */
    private static final InodeId INODE = new InodeId(0x8102030405060708L);

    private static final ChunkId CHUNK = new ChunkId(0xf1f2f3f4f5f6f7f8L);
    private static final long HOLDER = 0x9192939495969798L;
    private static final ExtentKey EXTENT = new ExtentKey(INODE.value(), 0x1000);

    private final Transaction state =
            new Transaction(new MemoryKvStore().live(), new ApplyContext(1, 0, 0, FeatureLevel.FIRST));

    @Test
    void theClustersRecordHasAKeyOfOneByte() {
        ContentsRecord cluster = ContentsRecord.newBuilder().setReplicas(2).build();
        ContentsTables.CLUSTER.put(state, cluster);
        assertChange("01", "1002");
        assertEquals(Optional.of(cluster), ContentsTables.CLUSTER.get(state));
    }

    @Test
    void recordsHaveTheirKeysAndValues() {
        assertRecord(
                ContentsTables.NODES, NODE, NodeRecord.newBuilder().setNodeId(5).build(), "020a0b0c0d", "0805");
        assertRecord(
                ContentsTables.FILES,
                INODE,
                FileRecord.newBuilder().setExtents(2).build(),
                "038102030405060708",
                "1002");
        assertRecord(
                ContentsTables.EXTENTS,
                EXTENT,
                ExtentRecord.newBuilder().setVersion(3).build(),
                "0481020304050607080000000000001000",
                "1003");
        assertRecord(
                ContentsTables.CHUNKS,
                CHUNK,
                ChunkRecord.newBuilder().setLength(7).build(),
                "05f1f2f3f4f5f6f7f8",
                "0807");
        assertRecord(
                ContentsTables.SHARERS,
                new Sharer(CHUNK, INODE.value()),
                0x1234L,
                "0cf1f2f3f4f5f6f7f88102030405060708",
                "0000000000001234");
        assertRecord(
                ContentsTables.INLINE_BYTES,
                EXTENT,
                ByteString.copyFromUtf8("data"),
                "0d81020304050607080000000000001000",
                "64617461");
        assertRecord(
                ContentsTables.LOCKS,
                INODE,
                FileLocksRecord.newBuilder()
                        .addHeld(OwnedLock.newBuilder().setHolder(1))
                        .build(),
                "1e8102030405060708",
                "0a09090100000000000000");
        assertRecord(
                ContentsTables.LOCK_HOLDERS,
                HOLDER,
                LockHolderRecord.newBuilder().setLease(6).build(),
                "1f9192939495969798",
                "0806");
    }

    @Test
    void setsHaveTheirKeys() {
        assertKey(ContentsTables.ON_NODE, new NodeChunk(NODE, CHUNK), "060a0b0c0df1f2f3f4f5f6f7f8");
        assertKey(ContentsTables.BELOW_COPIES, new BelowCopies(200, CHUNK), "07c8f1f2f3f4f5f6f7f8");
        assertKey(ContentsTables.CROWDED, INODE, "088102030405060708");
        assertKey(ContentsTables.RELEASING, INODE, "098102030405060708");
        assertKey(ContentsTables.DROPS, new NodeChunk(NODE, CHUNK), "0a0a0b0c0df1f2f3f4f5f6f7f8");
        assertKey(ContentsTables.SPARSE, CHUNK, "0bf1f2f3f4f5f6f7f8");
        assertKey(ContentsTables.WASTEFUL_CHUNKS, new ContentsTables.RankedChunk(2, CHUNK), "1802f1f2f3f4f5f6f7f8");
        assertKey(ContentsTables.WASTEFUL_PACKS, new ContentsTables.RankedChunk(2, CHUNK), "1902f1f2f3f4f5f6f7f8");
        assertKey(ContentsTables.PACKABLE, new InodeId(2), "170000000000000002");
        assertKey(ContentsTables.MISPLACED, CHUNK, "14f1f2f3f4f5f6f7f8");
        assertKey(ContentsTables.ABANDONED, CHUNK, "15f1f2f3f4f5f6f7f8");
        assertKey(
                ContentsTables.LOCKED_BY, new HolderFile(HOLDER, INODE.value()), "2091929394959697988102030405060708");
        assertKey(
                ContentsTables.LOCK_WAITS,
                new LockWait(new Owner(HOLDER, 0x55), INODE.value()),
                "21919293949596979800000000000000558102030405060708");
    }

    private <K, V> void assertRecord(Table<K, V> table, K key, V value, String keyHex, String valueHex) {
        table.put(state, key, value);
        assertChange(keyHex, valueHex);
        List<Map.Entry<K, V>> found = new ArrayList<>();
        table.scan(state, (foundKey, foundValue) -> found.add(Map.entry(foundKey, foundValue)));
        assertEquals(List.of(Map.entry(key, value)), found);
        state.discard();
    }

    private <K> void assertKey(KeySet<K> set, K key, String keyHex) {
        set.add(state, key);
        assertChange(keyHex, "");
        List<K> found = new ArrayList<>();
        set.scan(state, found::add);
        assertEquals(List.of(key), found);
        state.discard();
    }

    private void assertChange(String keyHex, String valueHex) {
        List<String> changes = state.mutations().stream()
                .map(Mutation.Put.class::cast)
                .map(put -> HEX.formatHex(put.key()) + " " + HEX.formatHex(put.value()))
                .toList();
        assertEquals(List.of(keyHex + " " + valueHex), changes);
    }
}
