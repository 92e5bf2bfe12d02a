package io.dbfs.cluster.member;

import io.dbfs.common.ErasureShape;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ClassBytes;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.StorageClass;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Derives the layout of a chunk from the erasure policies of the files that refer to it. */
public final class WantedShape {
    private WantedShape() {}

    /** Returns nothing if the chunk belongs in replicas, which take precedence if its files disagree. Otherwise the safest shape does. */
    public static Optional<ErasureShape> of(ContentsRecord cluster, ChunkRecord chunk, Instant now) {
        if (chunk.getLiveBytes() == 0 && chunk.getReplicasCount() == 0 && chunk.getStripesCount() == 1) {
            // Deleting a file must not take space, as decoding it for an older snapshot would.
            return Optional.of(ErasureShape.of(chunk.getStripes(0)));
        }
        boolean awaitsCompaction = chunk.getWasteRank() != 0 && chunk.getStripesCount() == 0;
        return awaitsCompaction || !isOldEnough(cluster, chunk, now)
                ? Optional.empty()
                : ofPolicies(cluster, chunk).filter(shape -> shape.suits(chunk.getLength()));
    }

    /** Returns whether the chunk has reached the age of all its policies. */
    public static boolean isOldEnough(ContentsRecord cluster, ChunkRecord chunk, Instant now) {
        // Raising the age of a policy must not decode the data that has passed the earlier one.
        long ageSeconds = chunk.getReplicasCount() == 0 && chunk.getStripesCount() > 0
                ? Long.MAX_VALUE
                : now.getEpochSecond() - chunk.getCreatedSeconds();
        return policies(cluster, chunk).stream().allMatch(policy -> ageSeconds >= policy.getAfterSeconds());
    }

    /** Returns the shape that the policies name, whatever the age and the length of the chunk are. */
    public static Optional<ErasureShape> ofPolicies(ContentsRecord cluster, ChunkRecord chunk) {
        List<ErasurePolicy> policies = policies(cluster, chunk);
        if (policies.stream().anyMatch(policy -> policy.getDataShards() == 0)) {
            return Optional.empty();
        }
        return policies.stream()
                .flatMap(policy -> ErasureShape.of(policy).stream())
                .max(Comparator.comparingInt(ErasureShape::parity).thenComparingInt(shape -> -shape.data()));
    }

    /** Snapshots keep the policy of their time. They only decide if no file is left, or a change would wait for their expiry. */
    private static List<ErasurePolicy> policies(ContentsRecord cluster, ChunkRecord chunk) {
        List<ErasurePolicy> policies = new ArrayList<>();
        ErasurePolicy usual = cluster.getErasure();
        long withoutPolicy = chunk.getLiveBytes();
        for (ClassBytes part : chunk.getClassBytesList()) {
            StorageClass storage = part.getStorageClass();
            if (storage.hasErasure() && (part.getLiveBytes() > 0 || chunk.getLiveBytes() == 0)) {
                policies.add(storage.getErasure());
                withoutPolicy -= part.getLiveBytes();
            } else if (!storage.hasErasure() && storage.getReplicas() != 0) {
                usual = ErasurePolicy.getDefaultInstance();
            }
        }
        if (withoutPolicy > 0 || policies.isEmpty()) {
            policies.add(usual);
        }
        return policies;
    }
}
