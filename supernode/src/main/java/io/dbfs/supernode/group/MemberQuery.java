package io.dbfs.supernode.group;

import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.SupernodeStatus;
import java.util.concurrent.CompletableFuture;

/** Asks other supernode processes. Thread-safe; does not block. */
@FunctionalInterface
public interface MemberQuery {
    /** Requests the system status from the process at this API address; fails if it does not respond within seconds. */
    CompletableFuture<GetStatusReply> status(String apiAddress);

    /** Requests a process's own status. A release without feature levels omits the level, which then reads as 0. */
    default CompletableFuture<SupernodeStatus> ask(String apiAddress) {
        return status(apiAddress)
                .thenApply(reply -> reply.getSupernodesList().stream()
                        .filter(supernode ->
                                supernode.hasReplica() || supernode.getAddress().equals(apiAddress))
                        .findFirst()
                        .orElse(SupernodeStatus.getDefaultInstance()));
    }
}
