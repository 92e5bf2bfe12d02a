package io.dbfs.cluster.contents.state;

import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.ShardIds;
import io.dbfs.common.StorageClasses;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.proto.AddShardsRequest;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.KeepLayouts;
import io.dbfs.proto.Shard;
import io.dbfs.proto.ShardLabel;
import io.dbfs.proto.StorageClass;
import io.dbfs.proto.Stripe;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The commands of erasure coding. Only {@link #keep} removes an intact layout. */
public final class StripeCommands {
    private StripeCommands() {}

    /** Changes the cluster's default. */
    public static void setPolicy(ContentsState state, ErasurePolicy policy) {
        state.cluster()
                .setErasure(StorageClasses.withErasure(StorageClass.getDefaultInstance(), policy)
                        .getErasure());
        if (policy.getDataShards() > 0) {
            state.cluster().setErasureUsed(true);
        }
    }

    /** See {@link AddShardsRequest}. */
    public static void add(ContentsState state, AddShardsRequest command) {
        StripeRecords stripes = new StripeRecords(state);
        for (ShardLabel label : command.getLabelsList()) {
            ChunkId chunk = new ChunkId(label.getChunkId());
            Optional<ChunkRecord.Builder> record = state.chunks().find(chunk).filter(known -> matches(known, label));
            for (Shard shard : label.getStripe().getShardsList()) {
                record.ifPresent(known -> stripes.forgetOnRemovedNode(known, shard.getId()));
                if (!ShardIds.isShard(shard.getId())
                        || state.node(shard.getNodeId()).isEmpty()
                        || !stripes.isUnknown(shard)) {
                    continue;
                }
                if (record.isEmpty()) {
                    // After a restore, a newer backup may still need a shard that is not void yet.
                    if (!command.getFound() || stripes.isVoid(shard)) {
                        stripes.delete(shard);
                    }
                } else if (command.getFound() || !stripes.isVoid(shard)) {
                    stripes.add(chunk, record.get(), label.getStripe(), shard, command.getFound());
                }
            }
        }
    }

    private static boolean matches(ChunkRecord.Builder record, ShardLabel label) {
        Stripe stripe = label.getStripe();
        return record.getLength() == label.getChunkLength()
                && record.getChecksum() == label.getChunkChecksum()
                && ErasureShape.isValid(stripe.getDataShards(), stripe.getParityShards())
                && stripe.getChecksumsCount() == ErasureShape.of(stripe).shards()
                && stripe.getShardsList().stream()
                        .allMatch(shard -> Integer.compareUnsigned(shard.getIndex(), stripe.getChecksumsCount()) < 0)
                && record.getStripesList().stream()
                        .filter(known -> ErasureShape.of(known).equals(ErasureShape.of(stripe)))
                        .allMatch(known -> known.getChecksumsList().equals(stripe.getChecksumsList()));
    }

    /** See {@link KeepLayouts}. Does nothing during the audit after a rollback, when the records may name files that are gone. */
    public static void keep(ContentsState state, KeepLayouts command) {
        if (new Timeline(state.changes()).rollback().getAuditing()) {
            return;
        }
        for (KeepLayouts.Layout layout : command.getLayoutsList()) {
            ChunkId chunk = new ChunkId(layout.getChunkId());
            Predicate<Shard> isKept = shard -> layout.getShardIdsList().contains(shard.getId());
            boolean keepsShards = layout.getShardIdsCount() > 0;
            state.chunks()
                    .find(chunk)
                    .filter(record -> keepsShards ? isEncoded(state, record, isKept) : isReplicated(state, record))
                    .ifPresent(record -> {
                        new StripeRecords(state).drop(record, isKept.negate());
                        if (keepsShards) {
                            state.chunks().dropReplicas(chunk, record);
                        }
                    });
        }
    }

    private static boolean isEncoded(ContentsState state, ChunkRecord.Builder record, Predicate<Shard> isKept) {
        return record.getStripesList().stream()
                .anyMatch(stripe ->
                        EncodedHealth.isSpread(state.cluster(), StripeRecords.only(stripe, isKept), state::node));
    }

    private static boolean isReplicated(ContentsState state, ChunkRecord.Builder record) {
        int wanted = ReplicaCounts.wanted(state.cluster(), record);
        ChunkSpread spread = ChunkSpread.of(record, state::node, Set.of());
        return spread.copies().size() >= wanted && !spread.misplaced(state.cluster(), wanted);
    }
}
