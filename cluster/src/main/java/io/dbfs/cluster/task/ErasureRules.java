package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.Redundancy;
import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.cluster.contents.state.StripeSpread;
import io.dbfs.cluster.member.WantedClass;
import io.dbfs.cluster.member.WantedShape;
import io.dbfs.cluster.task.ErasureStep.Idle;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.Shard;
import io.dbfs.proto.Stripe;
import io.dbfs.proto.TaskKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Derives the next step for a chunk from its record alone, so that any leader continues an interrupted conversion.
 *
 * @param responds whether a node can be read from now
 * @param isConfirmed whether a node responds, and has reported the files that it lacked at its last start
 */
record ErasureRules(
        ContentsRecord cluster, Instant now, ShardTargets targets, IntPredicate responds, IntPredicate isConfirmed) {
    ErasureStep next(ChunkId chunk, ChunkRecord record) {
        Optional<ErasureShape> wanted = WantedShape.of(cluster, record, now);
        if (record.getStripesCount() == 0) {
            if (cluster.getFilesReclassifying() > 0) {
                // The record may not show the new policy of its file yet.
                return Idle.WAITING;
            }
            return wanted.map(shape -> targets.fits(shape) ? towardShape(chunk, record, shape) : Idle.BLOCKED)
                    .orElse(Idle.DONE);
        }
        ErasureStep step = wanted.map(
                        shape -> targets.fits(shape) ? towardShape(chunk, record, shape) : fallBack(chunk, record))
                .orElseGet(() -> towardReplicas(chunk, record));
        if (step != Idle.BLOCKED) {
            return step;
        }
        ErasureStep instead = maintain(chunk, record, wanted.isPresent());
        return instead instanceof Idle ? step : instead;
    }

    /** If the shape of the policy does not fit, an earlier shape is kept, or else the chunk is decoded, but never to a single replica. */
    private ErasureStep fallBack(ChunkId chunk, ChunkRecord record) {
        ErasureShape present = ErasureShape.of(best(record));
        if (targets.fits(present) && Redundancy.spare(best(record), node -> true) >= 0) {
            ErasureStep step = towardShape(chunk, record, present);
            return step == Idle.DONE ? Idle.BLOCKED : step;
        }
        return ReplicaCounts.target(cluster, record) > 1 ? towardReplicas(chunk, record) : Idle.BLOCKED;
    }

    /** Protects a chunk whose conversion or complete repair is blocked. */
    private ErasureStep maintain(ChunkId chunk, ChunkRecord record, boolean wantsShards) {
        Stripe stripe = best(record);
        if (Redundancy.spare(stripe, node -> true) < 0) {
            return towardReplicas(chunk, record);
        }
        List<Shard> missing = targets.missing(chunk, stripe, shardBytes(record, stripe), diskClass(record));
        if (!missing.isEmpty()) {
            return write(record, stripe, missing, TaskKind.TASK_SPREAD);
        }
        StripeSpread spread = targets.spread(stripe);
        if (!spread.isComplete()) {
            return record.getReplicasCount() > 0 && ReplicaCounts.target(cluster, record) > 1
                    ? towardReplicas(chunk, record)
                    : Idle.BLOCKED;
        }
        // The replicas of a blocked decoding stay, or they would be written again and again.
        return Redundancy.allShards(record).count() > spread.shards().size()
                        || (wantsShards && record.getReplicasCount() > 0)
                ? keep(spread)
                : Idle.BLOCKED;
    }

    private Stripe best(ChunkRecord record) {
        return Redundancy.bestStripe(record, targets::isActive).orElseThrow();
    }

    private ErasureStep towardShape(ChunkId chunk, ChunkRecord record, ErasureShape shape) {
        Stripe stripe = record.getStripesList().stream()
                .filter(known -> ErasureShape.of(known).equals(shape))
                .findFirst()
                .orElseGet(shape::emptyStripe);
        StripeSpread spread = targets.spread(stripe);
        int bytes = shardBytes(record, stripe);
        boolean isOnlyLayout =
                record.getReplicasCount() == 0 && record.getStripesList().equals(List.of(stripe));
        if (!spread.isComplete()) {
            List<Shard> missing = targets.missing(chunk, stripe, bytes, diskClass(record));
            boolean isWeaker = !isOnlyLayout
                    && targets.toleratedHosts(shape, Stream.concat(spread.shards().stream(), missing.stream()))
                            < Math.min(targets.toleratedHosts(shape), toleratedHosts(record));
            return isWeaker || spread.shards().size() + missing.size() < shape.shards()
                    ? Idle.BLOCKED
                    : write(record, stripe, missing, isOnlyLayout ? TaskKind.TASK_SPREAD : TaskKind.TASK_ENCODE);
        }
        if (!isOnlyLayout || stripe.getShardsCount() > shape.shards()) {
            return keep(spread);
        }
        if (cluster.getChunksBelowCopies() > cluster.getChunksLost()) {
            return Idle.DONE;
        }
        return targets.spreading(chunk, stripe, bytes)
                .map(shard -> write(record, stripe, List.of(shard), TaskKind.TASK_SPREAD))
                .or(() -> targets.migration(chunk, stripe, bytes, diskClass(record))
                        .map(shard -> write(record, stripe, List.of(shard), TaskKind.TASK_MIGRATE)))
                .or(() -> targets.rebalancing(chunk, stripe, bytes)
                        .map(shard -> write(record, stripe, List.of(shard), TaskKind.TASK_REBALANCE)))
                .orElse(Idle.DONE);
    }

    private int toleratedHosts(ChunkRecord record) {
        return (record.hasCounted()
                        ? record.getCounted().getState().getFatalHosts()
                        : ReplicaCounts.target(cluster, record))
                - 1;
    }

    private ErasureStep keep(StripeSpread spread) {
        return spread.shards().stream().mapToInt(Shard::getNodeId).allMatch(isConfirmed)
                ? new ErasureStep.Keep(spread.shards())
                : Idle.WAITING;
    }

    private ErasureStep towardReplicas(ChunkId chunk, ChunkRecord record) {
        List<Integer> holders = Redundancy.replicas(record, targets::isActive);
        if (targets.suffice(holders, ReplicaCounts.target(cluster, record))) {
            return holders.stream().allMatch(isConfirmed::test) ? new ErasureStep.Keep(List.of()) : Idle.WAITING;
        }
        return targets.replica(chunk, holders, record.getLength(), diskClass(record))
                .map(node -> work(record, TaskKind.TASK_DECODE, List.of(node), Optional.empty()))
                .orElse(Idle.BLOCKED);
    }

    private ErasureStep write(ChunkRecord record, Stripe stripe, List<Shard> shards, TaskKind kind) {
        return work(
                record,
                kind,
                shards.stream().map(Shard::getNodeId).toList(),
                Optional.of(
                        stripe.toBuilder().clearShards().addAllShards(shards).build()));
    }

    /** Damaged files count as sources, because their intact blocks may be enough. */
    private ErasureStep work(ChunkRecord record, TaskKind kind, List<Integer> workers, Optional<Stripe> shards) {
        boolean isDegraded = record.getWaitsAt() != 0 && record.getStripesCount() > 0;
        boolean hasSource = record.getReplicasList().stream().anyMatch(responds::test)
                || record.getStripesList().stream()
                        .anyMatch(stripe -> stripe.getShardsList().stream()
                                        .filter(shard -> responds.test(shard.getNodeId()))
                                        .map(Shard::getIndex)
                                        .distinct()
                                        .count()
                                >= stripe.getDataShards());
        return hasSource
                ? new ErasureStep.Write(isDegraded ? TaskKind.TASK_REPAIR : kind, workers, shards)
                : Idle.WAITING;
    }

    private DiskClass diskClass(ChunkRecord record) {
        return WantedClass.of(cluster, record, now);
    }

    private static int shardBytes(ChunkRecord record, Stripe stripe) {
        return ErasureShape.of(stripe).shardBytes(record.getLength());
    }
}
