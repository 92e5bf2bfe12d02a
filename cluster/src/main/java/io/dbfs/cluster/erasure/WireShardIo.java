package io.dbfs.cluster.erasure;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.cluster.chunk.LocalDisks;
import io.dbfs.cluster.chunk.ServedDisks;
import io.dbfs.cluster.chunk.ShardUpload;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ChunkWriteBegin;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.ReportBadReplicaRequest;
import io.dbfs.rpc.bulk.ChunkRead;
import io.dbfs.rpc.bulk.ChunkWrite;
import io.dbfs.rpc.wire.WirePool;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Transfers shards as chunks, over the wire protocol unless they are local, and reports bad ones to the leader. */
public final class WireShardIo implements ShardIo {
    private static final Logger LOG = LoggerFactory.getLogger(WireShardIo.class);
    /** Shorter than the timeout of the client that waits for the decoded bytes. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration REMEMBERED = Duration.ofSeconds(10);
    private static final int REMEMBERED_MAX = 4096;

    private final WirePool pool;
    private final String ownAddress;
    private final LocalDisks local;
    private final Consumer<ReportBadReplicaRequest> leader;
    private final Set<NodeAddress> suspects = recent();
    private final Set<ChunkId> reported = recent();

    public WireShardIo(WirePool pool, String ownAddress, ServedDisks disks, Consumer<ReportBadReplicaRequest> leader) {
        this.pool = pool;
        this.ownAddress = ownAddress;
        this.leader = leader;
        local = new LocalDisks(disks);
    }

    private static <T> Set<T> recent() {
        return Collections.newSetFromMap(Caffeine.newBuilder()
                .maximumSize(REMEMBERED_MAX)
                .expireAfterWrite(REMEMBERED)
                .executor(Runnable::run)
                .<T, Boolean>build()
                .asMap());
    }

    @Override
    public void read(NodeAddress node, ChunkId file, int offset, ByteBuffer target) {
        try {
            if (isLocal(node)) {
                local.read(node.getNodeId(), file, offset, target, READ_TIMEOUT);
            } else {
                new ChunkRead(pool, new NodeId(node.getNodeId()), node.getAddress(), READ_TIMEOUT)
                        .read(file, offset, target);
            }
        } catch (FsException failure) {
            if (!StripeReader.isPermanent(failure)) {
                suspects.add(node);
            } else if (!reported.contains(file)) {
                reported.add(file);
                report(node, file);
            }
            throw failure;
        }
    }

    private void report(NodeAddress node, ChunkId file) {
        try {
            leader.accept(ReportBadReplicaRequest.newBuilder()
                    .setChunkId(file.value())
                    .setNodeId(node.getNodeId())
                    .build());
        } catch (FsException failure) {
            LOG.debug("shard {} is left to a later read or the scrub: {}", file, failure.getMessage());
        }
    }

    @Override
    public boolean isSuspect(NodeAddress node) {
        return suspects.contains(node);
    }

    @Override
    public boolean isLocal(NodeAddress node) {
        return node.getAddress().equals(ownAddress);
    }

    @Override
    public ShardUpload upload(NodeAddress node, ChunkId shard, int bytesMax) {
        if (isLocal(node)) {
            return local.upload(node.getNodeId(), shard, bytesMax, WRITE_TIMEOUT);
        }
        return new WireUpload(ChunkWrite.begin(
                pool,
                node.getAddress(),
                ChunkWriteBegin.newBuilder()
                        .setChunkId(shard.value())
                        .setNodeId(node.getNodeId())
                        .setMaxLength(bytesMax)
                        .build(),
                WRITE_TIMEOUT));
    }

    private static final class WireUpload implements ShardUpload {
        private final ChunkWrite write;
        private int length;

        WireUpload(ChunkWrite write) {
            this.write = write;
        }

        @Override
        public void append(ByteBuffer bytes, int[] checksums) {
            length += bytes.remaining();
            if (!write.send(bytes.duplicate(), checksums)) {
                Refusals.check(write.awaitReply().getRefusal());
                throw new FsException(Errno.EIO, "node " + write.node() + " replied before the end of a shard");
            }
        }

        @Override
        public void seal() {
            write.seal(length, /* sync= */ true);
        }

        @Override
        public void awaitDurable() {
            Refusals.check(write.awaitReply().getRefusal());
        }

        @Override
        public void close() {
            write.close();
        }
    }
}
