package io.dbfs.common;

import io.dbfs.proto.ClassParts;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.StorageClass;

/** Validates, changes and describes storage classes. */
public final class StorageClasses {
    private StorageClasses() {}

    public static boolean isDefault(StorageClass storage) {
        return storage.getReplicas() == 0 && !storage.hasDisks() && !storage.hasErasure();
    }

    /** Returns a class in the form in which it is stored, so that equal policies have equal messages. Fails with EINVAL. */
    public static StorageClass of(int replicas, DiskPolicy disks) {
        ReplicaLimits.requireValid(replicas);
        if (disks.getDiskClass() == DiskClass.UNRECOGNIZED
                || disks.getLaterClass() == DiskClass.UNRECOGNIZED
                || disks.getLaterAfterSeconds() < 0) {
            throw new FsException(
                    Errno.EINVAL, "disks: an unknown class or age (expected: ssd or hdd, and less than 68 years)");
        }
        DiskPolicy known = DiskPolicy.newBuilder()
                .setDiskClass(disks.getDiskClass())
                .setLaterClass(disks.getLaterClass())
                .setLaterAfterSeconds(ages(disks) ? disks.getLaterAfterSeconds() : 0)
                .build();
        StorageClass.Builder storage = StorageClass.newBuilder().setReplicas(replicas);
        return (known.equals(DiskPolicy.getDefaultInstance()) ? storage : storage.setDisks(known)).build();
    }

    /** Returns a class with another erasure policy, in the form in which it is stored. Fails with EINVAL. */
    public static StorageClass withErasure(StorageClass storage, ErasurePolicy erasure) {
        if (erasure.getAfterSeconds() < 0) {
            throw new FsException(Errno.EINVAL, "erasure: the age is too high (expected: less than 68 years)");
        }
        StorageClass.Builder changed = storage.toBuilder().clearErasure();
        if (erasure.getOff()) {
            changed.getErasureBuilder().setOff(true);
        } else {
            ErasureShape.of(erasure).ifPresent(shape -> changed.setErasure(shape.after(erasure.getAfterSeconds())));
        }
        return changed.build();
    }

    /** Returns a class with some parts replaced by those of another. Fails with EINVAL. */
    public static StorageClass change(StorageClass before, StorageClass given, ClassParts parts) {
        StorageClass changed = switch (parts) {
            case PART_ERASURE -> of(before.getReplicas(), before.getDisks());
            case PART_REPLICAS -> of(given.getReplicas(), before.getDisks());
            case PART_DISKS -> of(before.getReplicas(), given.getDisks());
            case PARTS_ALL -> of(given.getReplicas(), given.getDisks());
            case UNRECOGNIZED ->
                throw new FsException(Errno.EINVAL, "parts: unknown (expected: a value of ClassParts)");
        };
        return withErasure(changed, (given.hasErasure() ? given : before).getErasure());
    }

    /** Returns the erasure policy that applies. The cluster's default does not override a number of replicas. */
    public static ErasurePolicy erasure(StorageClass storage, ErasurePolicy usual) {
        return storage.hasErasure() || storage.getReplicas() != 0 ? storage.getErasure() : usual;
    }

    /** Whether a policy moves data when it reaches an age. */
    public static boolean ages(DiskPolicy disks) {
        return disks.getLaterClass() != DiskClass.DISK_CLASS_UNSPECIFIED;
    }

    /** Returns the error for a disk or erasure policy below feature level 3. */
    public static FsException unsupported() {
        return new FsException(
                Errno.EOPNOTSUPP, "erasure coding and disk classes require a finalized upgrade: dbfs upgrade finalize");
    }
}
