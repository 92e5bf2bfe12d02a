package io.dbfs.supernode.namespace;

import io.dbfs.common.InodeId;
import io.dbfs.common.NotLeaderRefusal;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.DropOperation;
import io.dbfs.proto.ListFilesReply;
import io.dbfs.proto.ListFilesRequest;
import io.dbfs.proto.MirrorSourceGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.ReplyFuture;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Sends the request to the leader by gRPC, and follows one redirect. */
public final class GrpcContentsDropper implements ContentsDropper {
    private static final long DEADLINE_SECONDS = 5;

    private final Channels channels;

    /** Does not take ownership of {@code channels}. */
    public GrpcContentsDropper(Channels channels) {
        this.channels = channels;
    }

    @Override
    public CompletableFuture<Void> drop(String leader, List<InodeId> inodes) {
        ContentsOperation operation = ContentsOperation.newBuilder()
                .setDrop(DropOperation.newBuilder()
                        .addAllInodes(inodes.stream().map(InodeId::value).toList()))
                .build();
        return send(leader, operation).exceptionallyCompose(failure -> {
            String hint = hint(failure);
            return hint.isEmpty() || hint.equals(leader)
                    ? CompletableFuture.failedFuture(failure)
                    : send(hint, operation);
        });
    }

    @Override
    public CompletableFuture<ListFilesReply> list(String leader, long after) {
        ReplyFuture<ListFilesReply> page = new ReplyFuture<>();
        MirrorSourceGrpc.newStub(channels.control(leader))
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                .listFiles(ListFilesRequest.newBuilder().setAfter(after).build(), page);
        return page.thenApply(reply -> {
            Refusals.check(reply.getRefusal());
            return reply;
        });
    }

    private static String hint(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof NotLeaderRefusal refusal ? refusal.leader() : "";
    }

    private CompletableFuture<Void> send(String leader, ContentsOperation operation) {
        ReplyFuture<ContentsOutcome> outcome = new ReplyFuture<>();
        ContentsGrpc.newStub(channels.control(leader))
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                .execute(operation, outcome);
        return outcome.thenAccept(reply -> Refusals.check(reply.getRefusal()));
    }
}
