package io.dbfs.admin.node;

import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Refusals;
import io.dbfs.proto.AddSupernodeRequest;
import io.dbfs.proto.FinalizeUpgradeRequest;
import io.dbfs.proto.PromoteSupernodeReply;
import io.dbfs.proto.PromoteSupernodeRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.RemoveSupernodeRequest;
import java.time.Duration;
import java.util.List;

/** Changes the members of the supernode and the feature level of the system. */
public record SupernodeAdmin(SystemAccess access) {
    /** A process first tries to reach the others, and then holds an election. */
    private static final Duration PROMOTION_TIMEOUT = Duration.ofMinutes(1);

    /** Adds a running process, and returns whether it already was a member. */
    public boolean add(String address) {
        return access.supernode(
                        RegistryGrpc.getAddSupernodeMethod(),
                        AddSupernodeRequest.newBuilder().setAddress(address).build())
                .getKnown();
    }

    /** Starts the removal of a process, and returns whether it is no longer a member. */
    public boolean remove(String address) {
        return access.supernode(
                        RegistryGrpc.getRemoveSupernodeMethod(),
                        RemoveSupernodeRequest.newBuilder().setAddress(address).build())
                .getGone();
    }

    /** Removes a process, and returns whether the removal completed within the timeout. */
    public boolean awaitRemoved(String address) {
        return Polling.await(() -> remove(address), access.timeout());
    }

    /** Makes a process the only member. It must be one of the processes that this client contacts. */
    public PromoteSupernodeReply promote(String address) {
        // This fails early if the process is not running.
        access.status();
        PromoteSupernodeReply reply = access.each(
                        List.of(address),
                        RegistryGrpc.getPromoteSupernodeMethod(),
                        PromoteSupernodeRequest.getDefaultInstance(),
                        PROMOTION_TIMEOUT)
                .get(address);
        if (reply == null) {
            throw CommandFailure.unavailable(address + " is not responding");
        }
        if (Refusals.refused(reply.getRefusal())) {
            throw CommandFailure.failed(reply.getRefusal().getMessage());
        }
        return reply;
    }

    /** Raises the feature level to the highest one that all servers support, and returns it. */
    public int finalizeUpgrade() {
        return access.supernode(RegistryGrpc.getFinalizeUpgradeMethod(), FinalizeUpgradeRequest.getDefaultInstance())
                .getFeatureLevel();
    }
}
