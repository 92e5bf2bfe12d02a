package io.dbfs.client.model;

/**
 * How the contents of a file are stored. The client passes it from the supernode to the cluster. Zeros stand for the cluster's defaults.
 *
 * @param diskClass the class for new chunks, by its number in the protocol
 * @param laterClass the class for chunks that are older than {@code laterAfterSeconds}
 */
public record StoragePolicy(int replicas, int diskClass, int laterClass, int laterAfterSeconds, Erasure erasure) {
    public static final StoragePolicy DEFAULT = new StoragePolicy(0, 0, 0, 0);

    /** An erasure policy, as in the protocol. */
    public record Erasure(int dataShards, int parityShards, int afterSeconds, boolean off) {
        public static final Erasure DEFAULT = new Erasure(0, 0, 0, /* off= */ false);
    }

    /** A policy with the cluster's default for erasure coding. */
    public StoragePolicy(int replicas, int diskClass, int laterClass, int laterAfterSeconds) {
        this(replicas, diskClass, laterClass, laterAfterSeconds, Erasure.DEFAULT);
    }

    public boolean isDefault() {
        return equals(DEFAULT);
    }

    /** Returns the class on which the data ends up. */
    public int finalClass() {
        return laterClass == 0 ? diskClass : laterClass;
    }

    /** Returns the same number of replicas on any disks. */
    public StoragePolicy onAnyDisk() {
        return new StoragePolicy(replicas, 0, 0, 0);
    }
}
