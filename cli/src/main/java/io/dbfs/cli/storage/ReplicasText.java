package io.dbfs.cli.storage;

/** Words for numbers of replicas, where 0 stands for the cluster's default. */
final class ReplicasText {
    static final String FOLLOW = "replicas are added and removed in the background; dbfs tasks shows the progress";

    private ReplicasText() {}

    static String count(int replicas) {
        if (replicas == 0) {
            return "the cluster's number of replicas";
        }
        return replicas == 1 ? "1 replica" : replicas + " replicas";
    }

    /** Describes what lowering to this number means. */
    static String lowering(String subject, int replicas) {
        return "this lowers " + subject + " to " + count(replicas)
                + (replicas == 1 ? ", so the failure of one disk loses data" : ", so fewer failures are survived");
    }
}
