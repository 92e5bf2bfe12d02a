package io.dbfs.supernode.group;

import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.SupernodeStatus;
import java.util.concurrent.CompletableFuture;

/** Asks other supernode processes. Thread-safe; does not block. */
@FunctionalInterface
public interface MemberQuery {
    /** What the process with this API address says of the system; fails if it does not answer within seconds. */
    CompletableFuture<GetStatusReply> status(String apiAddress);

    /** What it says of itself. A release without feature levels leaves the level out: 0, the first one. */
    default CompletableFuture<SupernodeStatus> ask(String apiAddress) {
        return status(apiAddress)
                .thenApply(reply -> reply.getSupernodesList().stream()
                        .filter(supernode ->
                                supernode.hasReplica() || supernode.getAddress().equals(apiAddress))
                        .findFirst()
                        .orElse(SupernodeStatus.getDefaultInstance()));
    }
}
