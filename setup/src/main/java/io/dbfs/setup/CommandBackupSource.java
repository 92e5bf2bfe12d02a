package io.dbfs.setup;

import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.raft.GroupNames;
import io.dbfs.raft.backup.BackupSource;
import io.grpc.MethodDescriptor;
import java.util.List;

/** The system as {@code dbfs backup create} reaches it. Calls are retried until the command's timeout. */
record CommandBackupSource(SystemAccess access) implements BackupSource {
    @Override
    public Group supernode() {
        return new Group(GroupNames.SUPERNODE, new Leader() {
            @Override
            public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
                return access.supernode(method, request);
            }
        });
    }

    @Override
    public List<Group> clusters() {
        return access.allClusters().stream().map(this::group).toList();
    }

    private Group group(ClusterStatus cluster) {
        return new Group(GroupNames.ofCluster(cluster.getName()), new Leader() {
            @Override
            public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
                return access.cluster(cluster, method, request);
            }
        });
    }

    @Override
    public String systemId() {
        return access.statusFromLeader().getSystemId();
    }

    @Override
    public ByteString recoveryKey() {
        return access.statusFromLeader().getEncryption().getRecoveryKey();
    }
}
