package io.dbfs.cluster.contents.state;

import io.dbfs.cluster.contents.state.ContentsTables.RankedChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.machine.KeySet;
import io.dbfs.proto.ChunkRecord;

/** Maintains the lists of chunks that are worth compacting, and the total of the bytes that this would free. */
final class ChunkWaste {
    private final ContentsState state;

    ChunkWaste(ContentsState state) {
        this.state = state;
    }

    /** Classifies a chunk after its live bytes or replicas have changed. One without live bytes leaves the lists. */
    void update(ChunkId chunk, ChunkRecord.Builder record) {
        long length = Integer.toUnsignedLong(record.getLength());
        long live = record.getLiveBytes();
        if (!state.indexesSpace()) {
            markSparse(chunk, record, live > 0 && ContentsLimits.sparse(length, live));
            return;
        }
        markSparse(chunk, record, false);
        // Snapshots keep the old chunk beside the rewritten one, so rewriting frees nothing yet and is only worth it
        // for a small rest.
        boolean held = record.getPastBytes() > 0;
        int rank = held && !ContentsLimits.sparse(length, live) ? 0 : ContentsLimits.wasteRank(length, live);
        move(chunk, record, rank);
        long reclaimable = rank == 0 || held ? 0 : Redundancy.spaceOf(record, length - live);
        if (reclaimable != record.getReclaimableBytes()) {
            state.cluster()
                    .setReclaimableBytes(
                            state.cluster().getReclaimableBytes() + reclaimable - record.getReclaimableBytes());
            record.setReclaimableBytes(reclaimable);
        }
        if (rank != 0 && record.getShrunkNanos() == 0) {
            record.setShrunkNanos(state.changes().at().timeNanos());
        }
    }

    private void move(ChunkId chunk, ChunkRecord.Builder record, int rank) {
        if (rank == record.getWasteRank()) {
            return;
        }
        KeySet<RankedChunk> list = record.getPack() ? ContentsTables.WASTEFUL_PACKS : ContentsTables.WASTEFUL_CHUNKS;
        if (record.getWasteRank() != 0) {
            list.remove(state.changes(), new RankedChunk(record.getWasteRank(), chunk));
        }
        if (rank != 0) {
            list.add(state.changes(), new RankedChunk(rank, chunk));
        }
        record.setWasteRank(rank);
    }

    private void markSparse(ChunkId chunk, ChunkRecord.Builder record, boolean sparse) {
        if (record.getSparse() == sparse) {
            return;
        }
        record.setSparse(sparse);
        if (sparse) {
            ContentsTables.SPARSE.add(state.changes(), chunk);
        } else {
            ContentsTables.SPARSE.remove(state.changes(), chunk);
        }
    }
}
