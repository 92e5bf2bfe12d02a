package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.task.LostChunks;
import io.dbfs.cluster.task.NodeWork;
import io.dbfs.cluster.task.SettlePolicy;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.proto.AcceptRollbackReply;
import io.dbfs.proto.AcceptRollbackRequest;
import io.dbfs.proto.CheckFilesReply;
import io.dbfs.proto.CheckFilesRequest;
import io.dbfs.proto.CollectChunksReply;
import io.dbfs.proto.CollectChunksRequest;
import io.dbfs.proto.ContentsChecksGrpc;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.TimelineCommand;
import io.dbfs.raft.Replies;
import io.grpc.stub.StreamObserver;

/** Serves an administrator's checks of the contents. No method blocks. */
final class ContentsChecksService extends ContentsChecksGrpc.ContentsChecksImplBase {
    private static final int COUNTED_MAX = 10_000;

    private final ContentsGroup group;
    private final Replies replies;
    private final NodeMonitor nodes;
    private final NodeWork work;
    private final SettlePolicy settling;
    private final LostChunks lost;

    ContentsChecksService(
            ContentsGroup group,
            Replies replies,
            NodeMonitor nodes,
            NodeWork work,
            SettlePolicy settling,
            LostChunks lost) {
        this.lost = lost;
        this.settling = settling;
        this.group = group;
        this.replies = replies;
        this.nodes = nodes;
        this.work = work;
    }

    @Override
    public void checkFiles(CheckFilesRequest request, StreamObserver<CheckFilesReply> observer) {
        replies.send(
                "checkFiles",
                group.readForClient(view -> new FileCheck(view, lost).run(request.getFrom())),
                CheckFilesReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void collectChunks(CollectChunksRequest request, StreamObserver<CollectChunksReply> observer) {
        replies.send(
                "collectChunks",
                group.read(view -> collect(view, request.getStart())),
                CollectChunksReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void acceptRollback(AcceptRollbackRequest request, StreamObserver<AcceptRollbackReply> observer) {
        replies.send(
                "acceptRollback",
                group.changeTimeline(Timeline.command(TimelineCommand.Kind.ACCEPT))
                        .thenApply(done -> AcceptRollbackReply.getDefaultInstance()),
                AcceptRollbackReply.getDefaultInstance(),
                observer);
    }

    private CollectChunksReply collect(ContentsView view, boolean start) {
        int[] files = new int[1];
        int[] copies = new int[1];
        view.releasing(inode -> ++files[0] < COUNTED_MAX);
        for (NodeRecord node : view.nodes()) {
            if (copies[0] < COUNTED_MAX) {
                view.drops(node.getNodeId(), chunk -> ++copies[0] < COUNTED_MAX);
            }
        }
        if (start) {
            settling.hurry();
            nodes.records().forEach(node -> work.check(node.getNodeId()));
        }
        return CollectChunksReply.newBuilder()
                .setFiles(files[0])
                .setCopies(copies[0])
                .setMore(files[0] == COUNTED_MAX || copies[0] == COUNTED_MAX)
                .build();
    }
}
