package io.dbfs.test.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.capability.LimitedCallers;
import io.dbfs.cluster.chunk.ChunkService;
import io.dbfs.cluster.chunk.ChunkServiceOptions;
import io.dbfs.cluster.chunk.ServedDisk;
import io.dbfs.cluster.chunk.ServedDisks;
import io.dbfs.cluster.chunk.store.ChunkStoreOptions;
import io.dbfs.cluster.chunk.store.FileChunkStore;
import io.dbfs.cluster.chunk.store.WritableChunk;
import io.dbfs.cluster.erasure.ShardIo;
import io.dbfs.cluster.erasure.ShardLabels;
import io.dbfs.cluster.erasure.StripeWriter;
import io.dbfs.cluster.erasure.WireShardIo;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.ShardIds;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.CopyTask;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.ShardLabel;
import io.dbfs.proto.Stripe;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.RpcServer;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.rpc.request.RequestsInFlight;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cuts the power at each sync of an encoding, a repair, a move and a change of shape. One store stands for all disks. */
final class ShardPowerLossTest {
    private static final ChunkId CHUNK = new ChunkId(1);
    private static final int BYTES = 2 * ErasureShape.BLOCK_BYTES;

    @TempDir
    Path directory;

    private final Map<Long, ShardLabel> reported = new HashMap<>();
    private long nextId = 2;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reportedShardsSurviveAndTornOnesAreNeverAdopted(boolean isLocal) throws IOException {
        ServedDisks disks = new ServedDisks();
        try (PowerCuts<Set<Long>> cuts = new PowerCuts<>(directory)) {
            try (FileChunkStore store = open(cuts.root());
                    Channels channels = new Channels();
                    ChunkService service = new ChunkService(
                            disks,
                            channels.wire(),
                            ChunkServiceOptions.defaults(),
                            LimitedCallers.refused(),
                            new RequestsInFlight(System::nanoTime));
                    RpcServer server = RpcServer.start("127.0.0.1:0", List.of(), List.of(service), Runnable::run)) {
                disks.add(new ServedDisk(() -> 1, store, ChunkServiceOptions.defaults(), torn -> {}, () -> true));
                NodeAddress node = NodeAddress.newBuilder()
                        .setNodeId(1)
                        .setAddress("127.0.0.1:" + server.port())
                        .build();
                ShardIo io = new WireShardIo(channels.wire(), isLocal ? node.getAddress() : "", disks, bad -> {
                    throw new AssertionError("bad source: " + bad);
                });
                CopyTask.Builder task = CopyTask.newBuilder()
                        .setChunk(replica(store))
                        .addSources(node)
                        .addTargets(node);
                cuts.acknowledge(Set.of());
                Stripe stripe = write(cuts, io, task, new ErasureShape(2, 1).emptyStripe(), 0, 1, 2);
                task.getChunkBuilder().setStripe(stripe.toBuilder().removeShards(0));
                assertEquals(1, write(cuts, io, task, stripe, 0).getShardsCount());
                assertEquals(1, write(cuts, io, task, stripe, 2).getShardsCount());
                assertEquals(
                        4,
                        write(cuts, io, task, new ErasureShape(2, 2).emptyStripe(), 0, 1, 2, 3)
                                .getShardsCount());
            }
            cuts.verify((image, acknowledged, next) -> check(image, acknowledged));
        }
    }

    private static ChunkInfo replica(FileChunkStore store) {
        byte[] bytes = new byte[BYTES];
        new SplittableRandom(Seeds.ofRun()).nextBytes(bytes);
        try (WritableChunk chunk = store.create(CHUNK, BYTES)) {
            chunk.append(ByteBuffer.wrap(bytes), BlockChecksums.of(ByteBuffer.wrap(bytes)));
            chunk.seal();
        }
        return ChunkInfo.newBuilder().setId(CHUNK.value()).setLength(BYTES).build();
    }

    private Stripe write(PowerCuts<Set<Long>> cuts, ShardIo io, CopyTask.Builder task, Stripe stripe, int... indexes) {
        Stripe.Builder wanted = stripe.toBuilder().clearShards();
        for (int index : indexes) {
            wanted.addShardsBuilder()
                    .setId(ShardIds.of(nextId++))
                    .setIndex(index)
                    .setNodeId(1);
        }
        ShardLabel label = StripeWriter.write(io, task.setWrite(wanted).build());
        wanted.getShardsList().forEach(shard -> reported.put(shard.getId(), label));
        cuts.acknowledge(Set.copyOf(reported.keySet()));
        return label.getStripe();
    }

    private void check(Path image, Set<Long> acknowledged) throws IOException {
        try (FileChunkStore store = open(image)) {
            reported.forEach((id, written) -> {
                ChunkId shard = new ChunkId(id);
                Optional<ShardLabel> adopted =
                        ShardLabels.read(store, 1, shard).filter(label -> label.getChunkId() == CHUNK.value());
                assertTrue(adopted.isPresent() || !acknowledged.contains(id), "shard " + shard + " is lost");
                adopted.ifPresent(label -> {
                    ByteBuffer bytes = ByteBuffer.allocate(BYTES / 2);
                    assertEquals(bytes.capacity(), store.read(shard, 0, bytes));
                    assertEquals(
                            written.getStripe()
                                    .getChecksums(label.getStripe().getShards(0).getIndex()),
                            BlockChecksums.of(bytes.flip())[0]);
                });
            });
        }
    }

    private static FileChunkStore open(Path root) throws IOException {
        return FileChunkStore.open(ChunkStoreOptions.of(root.resolve("data/chunks"), 0));
    }
}
