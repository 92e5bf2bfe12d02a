package io.dbfs.cluster.mirror;

import io.dbfs.proto.FollowRequest;
import io.dbfs.rpc.changes.LogFollower;

/** Connects to clusters by name. Thread-safe; sends no request. */
public interface MirrorSources {
    MirroredCluster cluster(String name);

    /** Follows a cluster's change log once it is started. */
    LogFollower follow(String name, FollowRequest start, LogFollower.Consumer consumer);
}
