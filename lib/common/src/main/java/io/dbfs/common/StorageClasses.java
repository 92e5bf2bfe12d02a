package io.dbfs.common;

import io.dbfs.proto.ClassParts;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.StorageClass;

/** Validates, changes and describes storage classes. */
public final class StorageClasses {
    private StorageClasses() {}

    public static boolean isDefault(StorageClass storage) {
        return storage.getReplicas() == 0 && !storage.hasDisks();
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

    /** Returns a class with some parts replaced by those of another. Fails with EINVAL. */
    public static StorageClass change(StorageClass before, StorageClass given, ClassParts parts) {
        return switch (parts) {
            case PART_REPLICAS -> of(given.getReplicas(), before.getDisks());
            case PART_DISKS -> of(before.getReplicas(), given.getDisks());
            case PARTS_ALL -> of(given.getReplicas(), given.getDisks());
            case UNRECOGNIZED ->
                throw new FsException(Errno.EINVAL, "parts: unknown (expected: a value of ClassParts)");
        };
    }

    /** Whether a policy moves data when it reaches an age. */
    public static boolean ages(DiskPolicy disks) {
        return disks.getLaterClass() != DiskClass.DISK_CLASS_UNSPECIFIED;
    }

    /** Returns the error for a disk policy below feature level 3. */
    public static FsException unsupported() {
        return new FsException(Errno.EOPNOTSUPP, "disk classes require a finalized upgrade: dbfs upgrade finalize");
    }
}
