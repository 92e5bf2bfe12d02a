package io.dbfs.cluster.mirror;

import io.dbfs.proto.FollowRequest;
import io.dbfs.rpc.leader.LogFollower;

/** Connects to clusters by name. Thread-safe. */
public interface MirrorSources {
    /** Returns a cluster that answers only while it is the source in this epoch. */
    MirroredCluster cluster(String name, long epoch);

    /** Starts to follow a cluster's change log. */
    Subscription follow(String name, FollowRequest start, LogFollower.Consumer consumer);

    /** {@code proceed} asks for the next reply, and {@code cancel} ends the stream. */
    record Subscription(Runnable proceed, Runnable cancel) {}
}
