package io.dbfs.cluster.node;

import com.google.common.collect.Lists;
import io.dbfs.cluster.chunk.BadCopies;
import io.dbfs.cluster.chunk.CopyVerifier;
import io.dbfs.cluster.chunk.ReplicaMatch;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.cluster.erasure.ShardLabels;
import io.dbfs.cluster.task.AuditPages;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.AddShardsRequest;
import io.dbfs.proto.CheckChunksReply;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ConfirmChunksRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.StripesGrpc;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.List;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One comparison of all chunks of this node with the cluster's records. Used by one thread, which it blocks. */
final class NodeAudit implements BadCopies {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAudit.class);
    private static final int MISSING_MAX = 1000;
    private static final int LABELS_MAX = 100;

    private final ChunkStore store;
    private final BackgroundParts background;
    private final BadCopies heartbeat;
    private final GroupCalls leader;
    private final ConfirmChunksRequest.Builder results;

    NodeAudit(int node, ChunkStore store, BackgroundParts background, BadCopies heartbeat, GroupCalls leader) {
        this.store = store;
        this.background = background;
        this.heartbeat = heartbeat;
        this.leader = leader;
        this.results = ConfirmChunksRequest.newBuilder().setNodeId(node);
    }

    /** Sends the IDs of all chunks to the leader in order, page by page. */
    void run() {
        LongStream.Builder found = LongStream.builder();
        store.scan(entry -> found.add(entry.id().value()));
        AuditPages pages = new AuditPages(results.getNodeId(), found.build());
        while (pages.hasNext()) {
            CheckChunksReply reply = pages.next(page -> leader.callOnce(MembersGrpc.getCheckChunksMethod(), page));
            check(reply, /* last= */ !pages.hasNext());
        }
    }

    private void check(CheckChunksReply reply, boolean last) {
        if (reply.getVerifyCount() > 0) {
            LOG.warn(
                    "{} chunks recorded on this node are missing; each is verified, and lost ones are copied from other nodes",
                    reply.getVerifyCount());
        }
        CopyVerifier verifier = new CopyVerifier(store, reply.getConfirm() ? this : heartbeat, background.scrubbed());
        verifier.verifyAll(reply.getVerifyList(), reply.getExpectedMissing(), background.bandwidth()::charge);
        reply.getIdentifyList().forEach(this::identify);
        Lists.partition(reply.getUnknownShardsList(), LABELS_MAX).forEach(this::reportLabels);
        results.setDeferred(results.getDeferred() || reply.getDeferred()).setLast(last);
        if (reply.getConfirm() && (last || results.getMissingCount() > 0)) {
            confirm();
        }
    }

    /** A match is reported at once, because the chunk could be deleted while others are read. */
    private void identify(ChunkInfo record) {
        ChunkId chunk = new ChunkId(record.getId());
        background.bandwidth().charge(record.getLength());
        if (ReplicaMatch.isStored(store, chunk, record.getLength(), record.getChecksum())) {
            results.addMatching(record.getId());
            confirm();
        } else {
            LOG.warn("chunk {} on this node does not match its record, and is not used as a replica", chunk);
        }
    }

    private void reportLabels(List<Long> shards) {
        AddShardsRequest.Builder found = AddShardsRequest.newBuilder().setFound(true);
        shards.forEach(shard ->
                ShardLabels.read(store, results.getNodeId(), new ChunkId(shard)).ifPresent(found::addLabels));
        leader.callOnce(StripesGrpc.getAddShardsMethod(), found.build());
    }

    private void confirm() {
        leader.callOnce(MembersGrpc.getConfirmChunksMethod(), results.build());
        results.clearMatching().clearMissing();
    }

    @Override
    public void damaged(ChunkId chunk) {
        heartbeat.damaged(chunk);
    }

    @Override
    public void missing(ChunkId chunk) {
        if (results.addMissing(chunk.value()).getMissingCount() == MISSING_MAX) {
            confirm();
        }
    }

    @Override
    public int unreported() {
        return heartbeat.unreported() + results.getMissingCount();
    }
}
