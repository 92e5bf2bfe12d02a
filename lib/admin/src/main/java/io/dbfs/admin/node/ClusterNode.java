package io.dbfs.admin.node;

import io.dbfs.common.security.EncryptionMembers;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ListedNode;

/**
 * A storage node.
 *
 * @param listed as the cluster's leader knows it
 */
public record ClusterNode(ClusterStatus cluster, ListedNode listed) {
    /** Returns the name, which is unique in the cluster. */
    public String name() {
        return listed.getRecord().getName();
    }

    /** Returns the ID, which is unique in the cluster. */
    public int id() {
        return listed.getRecord().getNodeId();
    }

    /** Returns the name of the node in the status of encryption. */
    String member() {
        return EncryptionMembers.node(cluster.getName(), name());
    }
}
