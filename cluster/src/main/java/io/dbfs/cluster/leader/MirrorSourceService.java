package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InternalInodes;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ConfirmCopiesReply;
import io.dbfs.proto.ConfirmCopiesRequest;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ListFilesReply;
import io.dbfs.proto.ListFilesRequest;
import io.dbfs.proto.MirrorSourceGrpc;
import io.dbfs.proto.ReadFileReply;
import io.dbfs.proto.ReadFileRequest;
import io.dbfs.raft.Replies;
import io.grpc.stub.StreamObserver;
import java.util.TreeSet;

/** Serves the nodes of the cluster's mirror, also while the cluster does not serve clients. No method blocks. */
final class MirrorSourceService extends MirrorSourceGrpc.MirrorSourceImplBase {
    private final ContentsGroup group;
    private final Replies replies;
    private final ContentsQueries queries;
    private final PackedReplies packed;
    private final NodeMonitor nodes;
    private final CopiedChanges copied;
    private final HeldVersion held;

    MirrorSourceService(
            ContentsGroup group,
            Replies replies,
            ContentsQueries queries,
            PackedReplies packed,
            NodeMonitor nodes,
            CopiedChanges copied,
            HeldVersion held) {
        this.held = held;
        this.copied = copied;
        this.group = group;
        this.replies = replies;
        this.queries = queries;
        this.packed = packed;
        this.nodes = nodes;
    }

    @Override
    public void listFiles(ListFilesRequest request, StreamObserver<ListFilesReply> observer) {
        replies.send(
                "listFiles", group.read(view -> list(view, request)), ListFilesReply.getDefaultInstance(), observer);
    }

    /** A cluster that has started empty, or is still copying in an earlier epoch, must not be taken for the source. */
    private static void requireSource(ContentsView view, long epoch) {
        ClusterDuty duty = view.cluster().getDuty();
        if (epoch != 0 && (duty.getEpoch() != epoch || !duty.getServes())) {
            throw new FsException(Errno.EAGAIN, "the supernode has not confirmed the other cluster as the source");
        }
    }

    private ListFilesReply list(ContentsView view, ListFilesRequest request) {
        requireSource(view, request.getEpoch());
        if (request.getCopying()) {
            held.renew();
        } else if (request.getEpoch() != 0) {
            held.release();
        }
        ListFilesReply.Builder reply = ListFilesReply.newBuilder().setEnd(true);
        view.position().ifPresent(reply::setPosition);
        view.files(request.getAfter(), file -> {
            if (InternalInodes.isInternal(file.getInode())) {
                return false;
            }
            if (reply.getFilesCount() == ContentsLimits.REPLY_ENTRIES_MAX) {
                reply.setEnd(false);
                return false;
            }
            reply.addFiles(file);
            return true;
        });
        return reply.build();
    }

    @Override
    public void confirmCopies(ConfirmCopiesRequest request, StreamObserver<ConfirmCopiesReply> observer) {
        if (group.leads() && request.getEpoch() == group.serving().duty().getEpoch()) {
            copied.copied(request.getPosition().getIndex());
        }
        observer.onNext(ConfirmCopiesReply.getDefaultInstance());
        observer.onCompleted();
    }

    @Override
    public void readFile(ReadFileRequest request, StreamObserver<ReadFileReply> observer) {
        replies.send(
                "readFile",
                group.group()
                        .readBarrier()
                        .thenApply(current -> held.read(request, view -> read(view, request)))
                        .thenCompose(packed::file),
                ReadFileReply.getDefaultInstance(),
                observer);
    }

    private ReadFileReply read(ContentsView view, ReadFileRequest request) {
        requireSource(view, request.getEpoch());
        InodeId inode = InodeId.of(request.getInode());
        ReadFileReply.Builder reply =
                ReadFileReply.newBuilder().setAttributes(view.attributes(inode)).setEnd(true);
        view.position().ifPresent(reply::setPosition);
        int[] inlineBytes = new int[1];
        reply.setRollback(view.timeline().rollback());
        view.versionedExtents(inode, request.getOffset(), piece -> {
            if (reply.getExtentsCount() == ContentsLimits.REPLY_ENTRIES_MAX
                    || inlineBytes[0] >= ContentsLimits.REPLY_INLINE_BYTES_MAX) {
                reply.setEnd(false);
                return false;
            }
            Extent extent = piece.getExtent();
            boolean isSentInline = extent.hasInline()
                    || view.chunk(new ChunkId(extent.getChunk().getChunkId()))
                            .filter(ChunkRecord::getPack)
                            .isPresent();
            inlineBytes[0] += isSentInline ? extent.getLength() : 0;
            reply.addExtents(piece);
            return true;
        });
        reply.addAllChunks(queries.chunks(view, reply.getExtentsList()));
        TreeSet<Integer> named = new TreeSet<>();
        reply.getChunksList().forEach(chunk -> named.addAll(chunk.getReplicasList()));
        return reply.addAllNodes(nodes.addresses(named)).build();
    }
}
