package io.dbfs.cluster.contents.state;

import io.dbfs.cluster.contents.state.ContentsTables.NodeChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.ShardIds;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.EncodedChunks;
import io.dbfs.proto.EncodedState;
import io.dbfs.proto.Shard;
import io.dbfs.proto.ShardOrBuilder;
import io.dbfs.proto.Stripe;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Edits the shards in chunk records, together with their indexes and the cluster's totals. */
final class StripeRecords {
    private final ContentsState state;

    StripeRecords(ContentsState state) {
        this.state = state;
    }

    /** Records a shard. One that was just written replaces others, but one that an audit has found does not, because only its label was read. */
    void add(ChunkId chunk, ChunkRecord.Builder record, Stripe described, Shard shard, boolean wasFound) {
        Stripe.Builder stripe = record.getStripesBuilderList().stream()
                .filter(known -> ErasureShape.of(known).equals(ErasureShape.of(described)))
                .findFirst()
                .orElseGet(() -> record.addStripesBuilder().mergeFrom(described).clearShards());
        stripe.addShards(wasFound ? stripe.getShardsCount() : 0, shard);
        ContentsTables.SHARDS.put(state.changes(), new ChunkId(shard.getId()), chunk.value());
        ContentsTables.ON_NODE.add(state.changes(), key(shard));
        state.cluster().setErasureUsed(true);
        if (!wasFound) {
            drop(
                    record,
                    stripe.getShardsList().stream()
                            .filter(other -> other.getIndex() == shard.getIndex() && other.getDamaged())
                            .toList()::contains);
        }
    }

    static void damage(ChunkRecord.Builder record, NodeChunk file) {
        record.getStripesBuilderList().stream()
                .flatMap(stripe -> stripe.getShardsBuilderList().stream())
                .filter(shard -> key(shard).equals(file))
                .forEach(shard -> shard.setDamaged(true));
    }

    /** Removes a missing shard from the record. If its node finds it again, an audit adds it back. */
    void forget(ChunkRecord.Builder record, NodeChunk file) {
        remove(record, shard -> key(shard).equals(file));
    }

    /** Lets a shard be adopted again if its node was removed by force, and its file appears on another node. */
    void forgetOnRemovedNode(ChunkRecord.Builder record, long id) {
        remove(
                record,
                shard -> shard.getId() == id && state.node(shard.getNodeId()).isEmpty());
    }

    /** Removes shards from the record, and queues them for deletion. */
    void drop(ChunkRecord.Builder record, Predicate<Shard> dropped) {
        Redundancy.allShards(record).filter(dropped).forEach(this::delete);
        remove(record, dropped);
    }

    private void remove(ChunkRecord.Builder record, Predicate<Shard> removed) {
        Redundancy.allShards(record).filter(removed).forEach(shard -> {
            ContentsTables.SHARDS.delete(state.changes(), new ChunkId(shard.getId()));
            ContentsTables.ON_NODE.remove(state.changes(), key(shard));
        });
        List<Stripe> rest = record.getStripesList().stream()
                .map(stripe -> only(stripe, removed.negate()))
                .filter(stripe -> stripe.getShardsCount() > 0)
                .toList();
        record.clearStripes().addAllStripes(rest);
    }

    static Stripe only(Stripe stripe, Predicate<Shard> kept) {
        return stripe.toBuilder()
                .clearShards()
                .addAllShards(stripe.getShardsList().stream().filter(kept).toList())
                .build();
    }

    /** Queues a shard for deletion, and ensures that a late report of its task cannot record it again. */
    void delete(Shard shard) {
        if (state.node(shard.getNodeId()).isPresent()) {
            ContentsTables.DROPS.add(state.changes(), key(shard));
        }
        if (!isVoid(shard)) {
            ContentsTables.ABANDONED.add(state.changes(), new ChunkId(ShardIds.issued(shard.getId())));
        }
    }

    boolean isVoid(Shard shard) {
        return ShardIds.issued(shard.getId()) < state.cluster().getVoidBelow();
    }

    /** Whether a shard is neither recorded nor being deleted. */
    boolean isUnknown(Shard shard) {
        return !ContentsTables.SHARDS.contains(state.changes(), new ChunkId(shard.getId()))
                && !ContentsTables.DROPS.contains(state.changes(), key(shard))
                && !ContentsTables.ABANDONED.contains(state.changes(), new ChunkId(ShardIds.issued(shard.getId())));
    }

    private static NodeChunk key(ShardOrBuilder shard) {
        return new NodeChunk(shard.getNodeId(), new ChunkId(shard.getId()));
    }

    /** Updates the chunk's part of the cluster's totals. A chunk without shards has no state. */
    void count(ChunkRecord.Builder record, Optional<EncodedState> now) {
        Optional<EncodedChunks> part = now.map(known -> EncodedChunks.newBuilder()
                .setState(known)
                .setChunks(1)
                .setBytes(record.getLength())
                .setStoredBytes(Redundancy.storedBytes(record, node -> true))
                .build());
        part.ifPresent(added -> addToTotals(added, 1));
        if (record.hasCounted()) {
            addToTotals(record.getCounted(), -1);
        }
        part.ifPresentOrElse(record::setCounted, record::clearCounted);
    }

    private void addToTotals(EncodedChunks part, int sign) {
        ContentsRecord.Builder cluster = state.cluster();
        int at = cluster.getEncodedList().stream()
                .map(EncodedChunks::getState)
                .toList()
                .indexOf(part.getState());
        EncodedChunks.Builder total =
                at < 0 ? cluster.addEncodedBuilder().setState(part.getState()) : cluster.getEncodedBuilder(at);
        total.setChunks(total.getChunks() + sign)
                .setBytes(total.getBytes() + sign * part.getBytes())
                .setStoredBytes(total.getStoredBytes() + sign * part.getStoredBytes());
        if (total.getChunks() == 0) {
            cluster.removeEncoded(at);
        }
    }
}
