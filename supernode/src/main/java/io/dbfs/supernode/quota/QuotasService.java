package io.dbfs.supernode.quota;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.proto.GetHeadroomReply;
import io.dbfs.proto.GetHeadroomRequest;
import io.dbfs.proto.GetTreeUsageReply;
import io.dbfs.proto.GetTreeUsageRequest;
import io.dbfs.proto.ListOwnerUsageReply;
import io.dbfs.proto.ListOwnerUsageRequest;
import io.dbfs.proto.ListQuotasReply;
import io.dbfs.proto.ListQuotasRequest;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.QuotasGrpc;
import io.dbfs.proto.SetQuotaReply;
import io.dbfs.proto.SetQuotaRequest;
import io.dbfs.search.Freshness.Progress;
import io.dbfs.supernode.export.ExportScope;
import io.dbfs.supernode.group.SupernodeState;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Serves quotas and usage over gRPC. No method blocks. */
public final class QuotasService extends QuotasGrpc.QuotasImplBase {
    private final SupernodeState state;
    private final Usage usage;

    public QuotasService(SupernodeState state, Usage usage) {
        this.state = state;
        this.usage = usage;
    }

    @Override
    public void setQuota(SetQuotaRequest request, StreamObserver<SetQuotaReply> client) {
        PeerIdentity caller = Callers.IDENTITY.get();
        boolean isMount = caller != null && caller.role() == Role.MOUNT;
        CompletableFuture<SetQuotaReply> reply =
                isMount && request.getSubject().getKind() != QuotaSubject.Kind.DIRECTORY
                        ? CompletableFuture.failedFuture(new FsException(
                                Errno.EACCES, "only administrators may set the quotas of users and groups"))
                        : state.awaitJournals().thenCompose(flushed -> state.setQuota(request));
        state.replies().send("set quota", reply, SetQuotaReply.getDefaultInstance(), client);
    }

    @Override
    public void listQuotas(ListQuotasRequest request, StreamObserver<ListQuotasReply> client) {
        state.replies()
                .send(
                        "list quotas",
                        current(request.getFresh(), queries -> queries.list(request)),
                        ListQuotasReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void getHeadroom(GetHeadroomRequest request, StreamObserver<GetHeadroomReply> client) {
        Optional<ExportScope.Holder> limited = ExportScope.holder();
        CompletableFuture<Progress> caughtUp = request.getFresh() && state.leads()
                ? usage.catchUpExactly()
                : CompletableFuture.completedFuture(Progress.BEHIND);
        state.replies()
                .send(
                        "get headroom",
                        caughtUp.thenCompose(progress -> answer(queries -> queries.headroom(request, limited)
                                .setFresh(progress != Progress.BEHIND)
                                .setPartial(progress == Progress.PARTIAL)
                                .build())),
                        GetHeadroomReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void getTreeUsage(GetTreeUsageRequest request, StreamObserver<GetTreeUsageReply> client) {
        state.replies()
                .send(
                        "get tree usage",
                        current(request.getFresh(), queries -> queries.trees(request)),
                        GetTreeUsageReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void listOwnerUsage(ListOwnerUsageRequest request, StreamObserver<ListOwnerUsageReply> client) {
        state.replies()
                .send(
                        "list owner usage",
                        current(request.getFresh(), queries -> queries.owners(request)),
                        ListOwnerUsageReply.getDefaultInstance(),
                        client);
    }

    /** If a fresh answer is wanted, it includes what mounts have buffered. The client repeats a request that the index is too slow for. */
    private <R> CompletableFuture<R> current(boolean fresh, Function<UsageQueries, R> question) {
        if (!fresh) {
            return answer(question);
        }
        return state.awaitJournals()
                .thenCompose(flushed -> usage.catchUp())
                .thenCompose(caughtUp -> answer(queries -> {
                    if (usage.isRecounting()) {
                        return question.apply(new UsageQueries(queries.names(), Optional.empty()));
                    }
                    if (!caughtUp && queries.usage().isPresent()) {
                        throw new FsException(
                                Errno.EAGAIN, "the usage index has not caught up with the latest changes");
                    }
                    return question.apply(queries);
                }));
    }

    private <R> CompletableFuture<R> answer(Function<UsageQueries, R> question) {
        return state.read(names -> usage.read(counted -> question.apply(new UsageQueries(names, counted))));
    }
}
