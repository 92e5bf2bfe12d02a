package io.dbfs.cluster.member;

import io.dbfs.common.DiskClasses;
import io.dbfs.common.StorageClasses;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ClassBytes;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.StorageClass;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Derives the disk class on which a chunk belongs. An unspecified class stands for any disk. */
public final class WantedClass {
    public static final DiskClass ANY = DiskClass.DISK_CLASS_UNSPECIFIED;

    private WantedClass() {}

    /** Returns the class for a new chunk. Packs belong on SSDs unless a policy says otherwise. */
    public static DiskClass ofNew(ContentsRecord cluster, StorageClass storage, boolean isPack) {
        return of(cluster, storage, 0, isPack);
    }

    /** Returns the class for a stored chunk. If files with different policies share it, SSDs take precedence. */
    public static DiskClass of(ContentsRecord cluster, ChunkRecord chunk, Instant now) {
        long ageSeconds = now.getEpochSecond() - chunk.getCreatedSeconds();
        List<DiskClass> wanted = classes(chunk)
                .map(storage -> of(cluster, storage, ageSeconds, chunk.getPack()))
                .toList();
        return DiskClasses.ALL.stream().filter(wanted::contains).findFirst().orElse(ANY);
    }

    /** Whether an administrator has set a disk policy that applies to a chunk. */
    public static boolean hasPolicy(ContentsRecord cluster, ChunkRecord chunk) {
        return classes(chunk).anyMatch(storage -> !policy(cluster, storage).equals(DiskPolicy.getDefaultInstance()));
    }

    private static Stream<StorageClass> classes(ChunkRecord chunk) {
        long classified = chunk.getClassBytesList().stream()
                .mapToLong(ClassBytes::getBytes)
                .sum();
        Stream<StorageClass> classes = chunk.getClassBytesList().stream().map(ClassBytes::getStorageClass);
        return classified < chunk.getLiveBytes() + chunk.getPastBytes()
                ? Stream.concat(classes, Stream.of(StorageClass.getDefaultInstance()))
                : classes;
    }

    private static DiskPolicy policy(ContentsRecord cluster, StorageClass storage) {
        return storage.hasDisks() ? storage.getDisks() : cluster.getDisks();
    }

    private static DiskClass of(ContentsRecord cluster, StorageClass storage, long ageSeconds, boolean isPack) {
        DiskPolicy policy = policy(cluster, storage);
        DiskClass wanted = StorageClasses.ages(policy) && ageSeconds >= policy.getLaterAfterSeconds()
                ? policy.getLaterClass()
                : policy.getDiskClass();
        return wanted == ANY && isPack ? DiskClass.DISK_SSD : wanted;
    }
}
