package io.dbfs.supernode.group;

import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.ReplyFuture;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Queries other supernode processes over gRPC. */
public final class GrpcMemberQuery implements MemberQuery {
    private static final long DEADLINE_SECONDS = 3;

    private final Channels channels;

    /** Does not take ownership of {@code channels}. */
    public GrpcMemberQuery(Channels channels) {
        this.channels = channels;
    }

    @Override
    public CompletableFuture<GetStatusReply> status(String apiAddress) {
        ReplyFuture<GetStatusReply> status = new ReplyFuture<>();
        RegistryGrpc.newStub(channels.control(apiAddress))
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                .getStatus(GetStatusRequest.getDefaultInstance(), status);
        return status;
    }
}
