package io.dbfs.cluster.leader;

import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.task.LostChunks;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.proto.CheckHistoryReply;
import io.dbfs.proto.CheckHistoryRequest;
import io.dbfs.proto.CheckSavedExtentsReply;
import io.dbfs.proto.CheckSavedExtentsRequest;
import io.dbfs.proto.ClusterHistoryGrpc;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import io.dbfs.proto.ListReleasedDataReply;
import io.dbfs.proto.ListReleasedDataRequest;
import io.dbfs.proto.ListWrittenFilesReply;
import io.dbfs.proto.ListWrittenFilesRequest;
import io.dbfs.raft.Replies;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** Serves the cluster's history of snapshots. */
final class HistoryService extends ClusterHistoryGrpc.ClusterHistoryImplBase {
    private final ContentsGroup group;
    private final Replies replies;
    private final LostChunks lost;

    HistoryService(ContentsGroup group, Replies replies, LostChunks lost) {
        this.lost = lost;
        this.group = group;
        this.replies = replies;
    }

    @Override
    public void checkHistory(CheckHistoryRequest request, StreamObserver<CheckHistoryReply> client) {
        replies.send(
                "check history",
                group.readForClient(view -> {
                    if (group.group().featureLevel() < FeatureLevel.RELEASE_0_3) {
                        throw new FsException(Errno.EAGAIN, "its upgrade is not finalized yet");
                    }
                    return CheckHistoryReply.newBuilder()
                            .setLastEpoch(view.history().summary().getLastEpoch())
                            .build();
                }),
                CheckHistoryReply.getDefaultInstance(),
                client);
    }

    @Override
    public void changeHistory(HistoryCommand command, StreamObserver<HistoryOutcome> client) {
        replies.send("change history", change(command), HistoryOutcome.getDefaultInstance(), client);
    }

    private CompletableFuture<HistoryOutcome> change(HistoryCommand command) {
        if (!command.hasPrepare() && !command.hasCut()) {
            return CompletableFuture.failedFuture(new FsException(Errno.EINVAL, "expected a preparation or a cut"));
        }
        return group.serving().isValid()
                ? group.group().changeHistory(command)
                : CompletableFuture.failedFuture(new NotLeaderException(""));
    }

    @Override
    public void listWrittenFiles(ListWrittenFilesRequest request, StreamObserver<ListWrittenFilesReply> client) {
        replies.send(
                "list written files",
                group.read(view -> view.history().written(request)),
                ListWrittenFilesReply.getDefaultInstance(),
                client);
    }

    @Override
    public void listReleasedData(ListReleasedDataRequest request, StreamObserver<ListReleasedDataReply> client) {
        replies.send(
                "list released data",
                group.read(view -> view.history().released(request)),
                ListReleasedDataReply.getDefaultInstance(),
                client);
    }

    @Override
    public void checkSavedExtents(CheckSavedExtentsRequest request, StreamObserver<CheckSavedExtentsReply> client) {
        replies.send(
                "check saved extents",
                group.read(view -> view.history().check(request, new FileCheck(view, lost)::fault)),
                CheckSavedExtentsReply.getDefaultInstance(),
                client);
    }
}
