package io.dbfs.common;

/** The range of the number of replicas of a cluster or a storage class. */
public final class ReplicaLimits {
    public static final int MAX = 5;

    private ReplicaLimits() {}

    /**
     * Checks the number of replicas of a storage class, where 0 stands for the cluster's default.
     *
     * @throws FsException EINVAL if it is out of range
     */
    public static void requireValid(int replicas) {
        if (replicas < 0 || replicas > MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "replicas: " + Integer.toUnsignedString(replicas) + " (expected: at most " + MAX + ")");
        }
    }

    /** Explains why a cluster cannot keep this number of replicas. */
    public static String tooFewHosts(String cluster, int replicas, long hosts) {
        return replicas + " replicas need " + replicas + " hosts, but " + cluster + " has nodes on " + hosts
                + (hosts == 1 ? " host" : " hosts") + "; add hosts with dbfs join first";
    }
}
