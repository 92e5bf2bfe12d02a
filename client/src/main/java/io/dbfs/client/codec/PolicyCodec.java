package io.dbfs.client.codec;

import io.dbfs.client.model.StoragePolicy;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.StorageClass;
import java.util.Optional;

/** Converts storage policies. */
public final class PolicyCodec {
    private PolicyCodec() {}

    /** Most inodes have the default, and share its instance. */
    public static StoragePolicy policy(int replicas, DiskPolicy disks) {
        StoragePolicy policy = new StoragePolicy(
                replicas, disks.getDiskClassValue(), disks.getLaterClassValue(), disks.getLaterAfterSeconds());
        return policy.isDefault() ? StoragePolicy.DEFAULT : policy;
    }

    /** Returns nothing for the cluster's default. */
    public static Optional<DiskPolicy> disks(StoragePolicy policy) {
        return policy.finalClass() == 0
                ? Optional.empty()
                : Optional.of(DiskPolicy.newBuilder()
                        .setDiskClassValue(policy.diskClass())
                        .setLaterClassValue(policy.laterClass())
                        .setLaterAfterSeconds(policy.laterAfterSeconds())
                        .build());
    }

    static Optional<StorageClass> storageClass(StoragePolicy policy) {
        if (policy.isDefault()) {
            return Optional.empty();
        }
        StorageClass.Builder storage = StorageClass.newBuilder().setReplicas(policy.replicas());
        disks(policy).ifPresent(storage::setDisks);
        return Optional.of(storage.build());
    }
}
