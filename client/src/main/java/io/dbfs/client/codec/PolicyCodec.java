package io.dbfs.client.codec;

import io.dbfs.client.model.StoragePolicy;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.StorageClass;
import java.util.Optional;

/** Converts storage policies. */
public final class PolicyCodec {
    private PolicyCodec() {}

    /** Most inodes have the default, and share its instance. */
    public static StoragePolicy policy(int replicas, DiskPolicy disks, ErasurePolicy erasure) {
        StoragePolicy policy = new StoragePolicy(
                replicas,
                disks.getDiskClassValue(),
                disks.getLaterClassValue(),
                disks.getLaterAfterSeconds(),
                new StoragePolicy.Erasure(
                        erasure.getDataShards(),
                        erasure.getParityShards(),
                        erasure.getAfterSeconds(),
                        erasure.getOff()));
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

    /** Returns nothing for the cluster's default. */
    public static Optional<ErasurePolicy> erasure(StoragePolicy policy) {
        return Optional.of(policy.erasure())
                .filter(erasure -> !erasure.equals(StoragePolicy.Erasure.DEFAULT))
                .map(erasure -> ErasurePolicy.newBuilder()
                        .setDataShards(erasure.dataShards())
                        .setParityShards(erasure.parityShards())
                        .setAfterSeconds(erasure.afterSeconds())
                        .setOff(erasure.off())
                        .build());
    }

    static Optional<StorageClass> storageClass(StoragePolicy policy) {
        if (policy.isDefault()) {
            return Optional.empty();
        }
        StorageClass.Builder storage = StorageClass.newBuilder().setReplicas(policy.replicas());
        disks(policy).ifPresent(storage::setDisks);
        erasure(policy).ifPresent(storage::setErasure);
        return Optional.of(storage.build());
    }
}
