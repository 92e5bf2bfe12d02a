package io.dbfs.supernode.registry;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.SetPolicyCommand;
import io.dbfs.proto.SetPolicyReply;
import io.dbfs.proto.SetPolicyRequest;
import io.dbfs.supernode.group.SupernodeState;
import java.util.concurrent.CompletableFuture;

/** Sets the directories whose new files must get a mirrored home cluster. Thread-safe; no method blocks. */
public record DirectoryPolicies(SupernodeState state) {
    /** Sets the policy of some directories; fails with an {@link FsException} if it is refused. */
    public CompletableFuture<SetPolicyReply> set(SetPolicyRequest request) {
        return state.read(names -> ServedHomes.of(names.clusters(), names.clusterPairs())
                        .mirrored()
                        .isEmpty())
                .thenCompose(noneHasMirror -> {
                    if (state.featureLevel() < FeatureLevel.LOCAL_DECISIONS) {
                        throw new FsException(
                                Errno.EOPNOTSUPP,
                                "directory policies require a finalized upgrade: dbfs upgrade finalize");
                    }
                    if (request.getMirrored() && noneHasMirror) {
                        throw new FsException(
                                Errno.EBUSY,
                                "no cluster has a mirror yet: dbfs cluster mirror CLUSTER MIRROR, then start nodes with"
                                        + " `cluster: MIRROR`");
                    }
                    return state.setPolicy(SetPolicyCommand.newBuilder()
                            .addAllDirectories(request.getDirectoriesList())
                            .setMirrored(request.getMirrored())
                            .build());
                })
                .thenApply(done -> SetPolicyReply.getDefaultInstance());
    }
}
