package io.dbfs.cluster.erasure;

import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.FsException;
import io.dbfs.proto.Shard;
import io.dbfs.proto.ShardLabel;
import io.dbfs.proto.Stripe;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes and reads the label that follows the last whole block of a shard. */
public final class ShardLabels {
    static final int BYTES_MAX = 256;
    private static final Logger LOG = LoggerFactory.getLogger(ShardLabels.class);

    private ShardLabels() {}

    /** The label omits the node, whose ID can change in a restore. */
    static ByteBuffer encode(ShardLabel all, Shard shard) {
        return ByteBuffer.wrap(all.toBuilder()
                .setStripe(all.getStripe().toBuilder()
                        .clearShards()
                        .addShards(shard.toBuilder().clearNodeId()))
                .build()
                .toByteArray());
    }

    /** Makes a stored shard durable and describes it. The result names no chunk if the shard is damaged, and is empty if it is gone. */
    public static Optional<ShardLabel> read(ChunkStore store, int node, ChunkId shard) {
        try {
            sync(store, shard);
            int length = store.length(shard);
            ByteBuffer bytes = ByteBuffer.allocate(length % ErasureShape.BLOCK_BYTES);
            var _ = store.read(shard, length - bytes.capacity(), bytes);
            ShardLabel.Builder label = ShardLabel.parseFrom(bytes.flip()).toBuilder();
            if (label.getStripe().getShardsCount() != 1
                    || label.getStripe().getShards(0).getId() != shard.value()) {
                return unreadable(node, shard, "it has no label of its own");
            }
            label.getStripeBuilder().getShardsBuilder(0).setNodeId(node);
            return Optional.of(label.build());
        } catch (InvalidProtocolBufferException failure) {
            return unreadable(node, shard, failure.toString());
        } catch (FsException failure) {
            return switch (failure.errno()) {
                case ENOENT -> Optional.empty();
                case EIO -> unreadable(node, shard, failure.explanation());
                default -> throw failure;
            };
        }
    }

    private static void sync(ChunkStore store, ChunkId shard) {
        try {
            store.sync(List.of(shard)).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof FsException failure ? failure : e;
        }
    }

    private static Optional<ShardLabel> unreadable(int node, ChunkId shard, String cause) {
        LOG.warn("shard {} has no record and cannot be identified: {}", shard, cause);
        return Optional.of(ShardLabel.newBuilder()
                .setStripe(Stripe.newBuilder()
                        .addShards(Shard.newBuilder().setId(shard.value()).setNodeId(node)))
                .build());
    }
}
