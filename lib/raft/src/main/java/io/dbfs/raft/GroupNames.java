package io.dbfs.raft;

/** The names of a system's Raft groups, which are also the names of the files of a backup. */
public final class GroupNames {
    public static final String SUPERNODE = "supernode";

    private GroupNames() {}

    /** Returns the name of a cluster's group. */
    public static String ofCluster(String cluster) {
        return "cluster-" + cluster;
    }
}
