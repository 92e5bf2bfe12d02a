package io.dbfs.cluster.erasure;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.chunk.ShardUpload;
import io.dbfs.cluster.chunk.store.MemoryChunkStore;
import io.dbfs.cluster.chunk.store.WritableChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.ShardIds;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.CopyTask;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Shard;
import io.dbfs.proto.ShardLabel;
import io.dbfs.proto.Stripe;
import io.dbfs.testing.Seeds;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes and reads stripes on stores in memory. Node 0 has the replica, and node i + 1 has shard i. */
final class StripeCodingTest implements ShardIo {
    private static final ChunkId CHUNK = new ChunkId(7);
    private static final int BLOCK = ErasureShape.BLOCK_BYTES;
    private static final List<NodeAddress> NODES = IntStream.rangeClosed(0, 16)
            .mapToObj(node -> NodeAddress.newBuilder().setNodeId(node).build())
            .toList();

    private final MemoryChunkStore store = new MemoryChunkStore(InstantSource.system(), 1L << 30);
    private final Map<Integer, Errno> failing = new HashMap<>();
    private final Set<Long> durable = new HashSet<>();
    private final Set<Integer> local = new HashSet<>();
    private byte[] data = {};
    private long nextId = 100;
    private long remoteBytes;

    @Override
    public void read(NodeAddress node, ChunkId file, int offset, ByteBuffer target) {
        Errno failure = failing.get(node.getNodeId());
        if (failure != null) {
            target.put((byte) 1);
            throw new FsException(failure, "injected");
        }
        remoteBytes += isLocal(node) ? 0 : target.remaining();
        if (file.equals(CHUNK)) {
            target.put(data, offset, target.remaining());
        } else {
            assertEquals(target.remaining(), store.read(file, offset, target));
        }
    }

    @Override
    public boolean isSuspect(NodeAddress node) {
        return false;
    }

    @Override
    public boolean isLocal(NodeAddress node) {
        return local.contains(node.getNodeId());
    }

    @Override
    public ShardUpload upload(NodeAddress node, ChunkId shard, int bytesMax) {
        WritableChunk file = store.create(shard, bytesMax);
        return new ShardUpload() {
            @Override
            public void append(ByteBuffer bytes, int[] checksums) {
                file.append(bytes, checksums);
            }

            @Override
            public void seal() {
                assertTrue(file.length() <= bytesMax);
                file.seal();
            }

            @Override
            public void awaitDurable() {
                durable.add(shard.value());
            }

            @Override
            public void close() {
                file.close();
            }
        };
    }

    private ChunkInfo replica(int length) {
        data = new byte[length];
        new SplittableRandom(Seeds.ofRun()).nextBytes(data);
        CRC32C checksum = new CRC32C();
        checksum.update(data);
        return ChunkInfo.newBuilder()
                .setId(CHUNK.value())
                .setLength(length)
                .setChecksum((int) checksum.getValue())
                .build();
    }

    private Stripe write(ChunkInfo source, Stripe stripe, IntStream indexes) {
        Stripe.Builder wanted = stripe.toBuilder().clearShards();
        indexes.forEach(index -> wanted.addShardsBuilder()
                .setId(ShardIds.of(nextId++))
                .setIndex(index)
                .setNodeId(index + 1));
        Stripe written = StripeWriter.write(
                        this,
                        CopyTask.newBuilder()
                                .setChunk(source)
                                .addAllSources(NODES)
                                .addAllTargets(NODES)
                                .setWrite(wanted)
                                .build())
                .getStripe();
        assertTrue(written.getShardsList().stream().map(Shard::getId).allMatch(durable::contains));
        return written;
    }

    private ChunkInfo encode(ChunkInfo source, ErasureShape shape) {
        return source.toBuilder()
                .setStripe(write(source, shape.emptyStripe(), IntStream.range(0, shape.shards())))
                .build();
    }

    private byte[] bytes(Shard shard) {
        ChunkId id = new ChunkId(shard.getId());
        ByteBuffer bytes = ByteBuffer.allocate(store.length(id) / BLOCK * BLOCK);
        assertEquals(bytes.capacity(), store.read(id, 0, bytes));
        return bytes.array();
    }

    private void assertReads(ChunkInfo chunk, int offset) {
        ByteBuffer target = ByteBuffer.allocateDirect(data.length).position(offset);
        new StripeReader(this, chunk, NODES).read(offset, target);
        assertEquals(ByteBuffer.wrap(data).position(offset), target);
    }

    @ParameterizedTest
    @CsvSource({"2,1", "4,2", "6,3"})
    void everyCombinationOfLossesIsRepairedOrFailsWithEio(int dataShards, int parity) {
        ErasureShape shape = new ErasureShape(dataShards, parity);
        ChunkInfo chunk = encode(replica(11 * BLOCK - 123), shape);
        for (int mask = 1; mask < 1 << shape.shards(); mask++) {
            BitSet lost = BitSet.valueOf(new long[] {mask});
            for (Errno kind : List.of(Errno.ENOENT, Errno.EIO)) {
                failing.clear();
                lost.stream().forEach(index -> failing.put(index + 1, kind));
                if (lost.cardinality() <= parity) {
                    assertReads(chunk, mask);
                    for (Shard rebuilt :
                            write(chunk, chunk.getStripe(), lost.stream()).getShardsList()) {
                        assertArrayEquals(bytes(chunk.getStripe().getShards(rebuilt.getIndex())), bytes(rebuilt));
                        store.delete(new ChunkId(rebuilt.getId()));
                    }
                } else if (lost.cardinality() == parity + 1) {
                    assertEquals(
                            Errno.EIO,
                            assertThrows(FsException.class, () -> assertReads(chunk, 0))
                                    .errno());
                }
            }
        }
    }

    private static int multiply(int one, int other) {
        return other == 0 ? 0 : ((other & 1) * one) ^ multiply((one << 1) ^ ((one >> 7) * 0x11d), other >> 1);
    }

    /** The coefficients are part of the stored format. */
    @ParameterizedTest
    @CsvSource({"2,1", "2,4", "4,2", "12,4"})
    void theParityEqualsThatOfAPlainCauchyCode(int dataShards, int parity) {
        Stripe stripe = encode(replica(dataShards * BLOCK - 5), new ErasureShape(dataShards, parity))
                .getStripe();
        byte[] padded = Arrays.copyOf(data, dataShards * BLOCK);
        for (int row = dataShards; row < dataShards + parity; row++) {
            byte[] expected = new byte[BLOCK];
            for (int column = 0; column < dataShards; column++) {
                int sum = row ^ column;
                int inverse = IntStream.range(1, 256)
                        .filter(value -> multiply(value, sum) == 1)
                        .findFirst()
                        .orElseThrow();
                for (int at = 0; at < BLOCK; at++) {
                    expected[at] ^= (byte) multiply(Byte.toUnsignedInt(padded[column * BLOCK + at]), inverse);
                }
            }
            assertArrayEquals(expected, bytes(stripe.getShards(row)));
        }
    }

    @Test
    void aReadWaitsForUnreachableNodesOnlyIfTheyCouldHelp() {
        ChunkInfo chunk = encode(replica(4 * BLOCK), new ErasureShape(4, 2));
        failing.putAll(Map.of(1, Errno.EIO, 2, Errno.ENOENT, 3, Errno.ENOTCONN));
        assertEquals(
                Errno.EAGAIN,
                assertThrows(FsException.class, () -> assertReads(chunk, 0)).errno());
        failing.put(4, Errno.EIO);
        assertEquals(
                Errno.EIO,
                assertThrows(FsException.class, () -> assertReads(chunk, 0)).errno());
    }

    @Test
    void shardsThatAreDamagedInDifferentBlocksStillRestoreTheChunk() {
        ChunkInfo chunk = encode(replica(8 * BLOCK), new ErasureShape(2, 1));
        chunk.getStripe().getShardsList().forEach(shard -> store.damage(new ChunkId(shard.getId()), shard.getIndex()));
        assertReads(chunk, 1);
        assertReads(
                chunk.toBuilder()
                        .setStripe(write(chunk, chunk.getStripe(), IntStream.range(0, 3)))
                        .build(),
                0);
    }

    @Test
    void damagedBlocksAreRebuiltWhileANodeIsUnreachable() {
        ChunkInfo chunk = encode(replica(8 * BLOCK), new ErasureShape(4, 2));
        chunk.getStripe()
                .getShardsList()
                .subList(0, 2)
                .forEach(shard -> store.damage(new ChunkId(shard.getId()), shard.getIndex()));
        failing.put(6, Errno.ENOTCONN);
        assertReads(chunk, 0);
    }

    @Test
    void wrongBytesAreNeverSealed() {
        ChunkInfo source = replica(4 * BLOCK);
        ChunkInfo chunk = encode(source, new ErasureShape(2, 1));
        data[0]++;
        assertThrows(FsException.class, () -> encode(source, new ErasureShape(2, 1)));
        assertThrows(
                FsException.class,
                () -> write(
                        chunk, chunk.getStripe().toBuilder().setChecksums(2, 1).build(), IntStream.of(2)));
        assertEquals(3, store.usage().chunks());
    }

    @Test
    void aMoveReadsOneShardAndARepairReadsOneChunk() {
        ChunkInfo chunk = encode(encode(replica(8 << 20), new ErasureShape(6, 3)), new ErasureShape(4, 2));
        remoteBytes = 0;
        assertEquals(1, write(chunk, chunk.getStripe(), IntStream.of(5)).getShardsCount());
        assertEquals(2 << 20, remoteBytes);
        remoteBytes = 0;
        failing.putAll(Map.of(1, Errno.ENOENT, 2, Errno.ENOENT));
        assertEquals(2, write(chunk, chunk.getStripe(), IntStream.of(0, 1)).getShardsCount());
        assertEquals(8 << 20, remoteBytes);
    }

    @Test
    void localFilesAreReadFirst() {
        local.addAll(List.of(5, 6));
        ChunkInfo chunk = encode(replica(4 * BLOCK), new ErasureShape(4, 2));
        assertEquals(0, remoteBytes);

        failing.put(1, Errno.ENOENT);
        assertEquals(1, write(chunk, chunk.getStripe(), IntStream.of(0)).getShardsCount());
        assertEquals(2 * BLOCK, remoteBytes);
    }

    @Test
    void aShardIdentifiesItself() {
        Stripe stripe = encode(replica(2 * BLOCK), new ErasureShape(2, 1)).getStripe();
        ChunkId id = new ChunkId(stripe.getShards(1).getId());
        ShardLabel label = ShardLabels.read(store, 2, id).orElseThrow();
        assertEquals(CHUNK.value(), label.getChunkId());
        assertEquals(stripe.toBuilder().removeShards(2).removeShards(0).build(), label.getStripe());
        store.damage(id);
        assertEquals(0, ShardLabels.read(store, 2, id).orElseThrow().getChunkId());
    }
}
