package io.dbfs.cluster.erasure;

import io.dbfs.cluster.chunk.ShardUpload;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.CopyTask;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Shard;
import io.dbfs.proto.ShardLabel;
import io.dbfs.proto.Stripe;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Writes the shards of one task. No shard is sealed before all are verified, so an audit may adopt any that it finds. */
public final class StripeWriter {
    private final ShardIo io;
    private final CopyTask task;
    private final ChunkInfo chunk;
    private final ErasureShape shape;
    private final Map<Shard, ShardUpload> uploads = new LinkedHashMap<>();
    /** The checksum of each index that is computed. */
    private final Map<Integer, Integer> checksums = new TreeMap<>();

    private StripeWriter(ShardIo io, CopyTask task) {
        this.io = io;
        this.task = task;
        chunk = task.getChunk();
        shape = ErasureShape.of(task.getWrite());
    }

    /** Blocks until all shards are durable, and returns their description. Fails with an FsException. */
    public static ShardLabel write(ShardIo io, CopyTask task) {
        StripeWriter writer = new StripeWriter(io, task);
        try {
            return writer.run();
        } finally {
            writer.uploads.values().forEach(ShardUpload::close);
        }
    }

    private ShardLabel run() {
        for (Shard shard : task.getWrite().getShardsList()) {
            NodeAddress node = task.getTargetsList().stream()
                    .filter(target -> target.getNodeId() == shard.getNodeId())
                    .findFirst()
                    .orElseThrow(() -> new FsException(Errno.ESTALE, "node n" + shard.getNodeId() + " has left"));
            uploads.put(
                    shard,
                    io.upload(
                            node,
                            new ChunkId(shard.getId()),
                            shape.shardBytes(chunk.getLength()) + ShardLabels.BYTES_MAX));
        }
        if (chunk.hasStripe() && ErasureShape.of(chunk.getStripe()).equals(shape)) {
            rebuild();
        } else {
            encode();
        }
        ShardLabel label = ShardLabel.newBuilder()
                .setChunkId(chunk.getId())
                .setChunkLength(chunk.getLength())
                .setChunkChecksum(chunk.getChecksum())
                .setStripe(verified())
                .build();
        uploads.forEach((shard, upload) -> {
            ByteBuffer bytes = ShardLabels.encode(label, shard);
            upload.append(bytes, BlockChecksums.of(bytes));
        });
        uploads.values().forEach(ShardUpload::seal);
        uploads.values().forEach(ShardUpload::awaitDurable);
        return label;
    }

    private void rebuild() {
        StripeReader reader = new StripeReader(io, chunk, task.getSourcesList());
        send((offset, pieces) -> {
            Map<Integer, ByteBuffer> shards =
                    pieces.take(uploads.keySet().stream().mapToInt(Shard::getIndex));
            reader.readShards(offset, shards);
            return shards;
        });
    }

    private void encode() {
        StripeEncoder encoder = new StripeEncoder(
                chunk,
                shape,
                chunk.hasStripe() ? new StripeReader(io, chunk, task.getSourcesList())::read : this::readReplica);
        send(encoder::encode);
        encoder.verify();
    }

    private void readReplica(int offset, ByteBuffer target) {
        FsException last = new FsException(Errno.ENOENT, "no replica is known");
        Set<NodeAddress> suspects =
                task.getSourcesList().stream().filter(io::isSuspect).collect(Collectors.toSet());
        List<NodeAddress> sources = task.getSourcesList().stream()
                .sorted(Comparator.<NodeAddress, Boolean>comparing(suspects::contains)
                        .thenComparing(node -> !io.isLocal(node)))
                .toList();
        for (NodeAddress node : sources) {
            try {
                io.read(node, new ChunkId(chunk.getId()), offset, target.duplicate());
                return;
            } catch (FsException failure) {
                last = failure;
            }
        }
        throw last;
    }

    private void send(BiFunction<Integer, Pieces, Map<Integer, ByteBuffer>> shardsAt) {
        int shardBytes = shape.shardBytes(chunk.getLength());
        for (int offset = 0; offset < shardBytes; offset += Pieces.BYTES) {
            try (Pieces pieces = new Pieces(Math.min(Pieces.BYTES, shardBytes - offset))) {
                shardsAt.apply(offset, pieces).forEach(this::append);
            }
        }
    }

    private void append(int index, ByteBuffer piece) {
        int[] blocks = BlockChecksums.of(piece);
        checksums.put(index, BlockChecksums.extend(checksums.getOrDefault(index, 0), blocks, piece.remaining()));
        uploads.forEach((shard, upload) -> {
            if (shard.getIndex() == index) {
                upload.append(piece, blocks);
            }
        });
    }

    /** Returns the stripe with its checksums, or fails if they differ from the recorded ones. */
    private Stripe verified() {
        Stripe stripe = task.getWrite();
        if (stripe.getChecksumsCount() == 0) {
            return stripe.toBuilder().addAllChecksums(checksums.values()).build();
        }
        checksums.forEach((index, checksum) -> {
            if (checksum != stripe.getChecksums(index)) {
                throw new FsException(
                        Errno.EIO, "the rebuilt shard " + index + " does not match its recorded checksum");
            }
        });
        return stripe;
    }
}
