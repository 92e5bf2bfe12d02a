package io.dbfs.cluster.contents.state;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.history.Epochs;
import io.dbfs.machine.history.History;
import io.dbfs.machine.history.HistoryQueries;
import io.dbfs.proto.CheckSavedExtentsReply;
import io.dbfs.proto.CheckSavedExtentsRequest;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsFaultKind;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.HistoryRecord;
import io.dbfs.proto.ListReleasedDataReply;
import io.dbfs.proto.ListReleasedDataRequest;
import io.dbfs.proto.ListWrittenFilesReply;
import io.dbfs.proto.ListWrittenFilesRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads what a cluster keeps for snapshots. Valid as long as the {@link ContentsView} that it came from. */
public final class ContentsHistory {
    private final StateReader state;

    ContentsHistory(StateReader state) {
        this.state = state;
    }

    public HistoryRecord summary() {
        return History.summary(state);
    }

    /** Returns the epochs that can be read. */
    public List<Long> epochs() {
        return summary().getOpenEpochsCount() == 0 ? List.of() : Epochs.living(state);
    }

    /** Lists files by their version, which packing and compaction do not change. */
    public ListWrittenFilesReply written(ListWrittenFilesRequest request) {
        long from = request.getFromEpoch();
        long to = request.getToEpoch();
        StateReader earlier = ContentsTables.HISTORY.at(state, from);
        StateReader later = to == 0 ? state : ContentsTables.HISTORY.at(state, to);
        if (to != 0 && to < from) {
            throw new FsException(Errno.EINVAL, "the earlier snapshot must come first");
        }
        HistoryQueries.Page page =
                HistoryQueries.changed(state, from, to, List.of(ContentsTables.FILES.prefix()), request.getAfter());
        return ListWrittenFilesReply.newBuilder()
                .addAllInodes(page.keys().stream()
                        .map(ContentsTables.FILES::keyOf)
                        .filter(inode -> version(earlier, inode) != version(later, inode))
                        .map(InodeId::value)
                        .toList())
                .setNext(page.next())
                .build();
    }

    private static long version(StateReader state, InodeId inode) {
        return ContentsTables.FILES
                .get(state, inode)
                .map(file -> file.getAttributes().getVersion())
                .orElse(0L);
    }

    public ListReleasedDataReply released(ListReleasedDataRequest request) {
        ListReleasedDataReply.Builder reply = ListReleasedDataReply.newBuilder();
        Map<ChunkId, Long> chunks = new LinkedHashMap<>();
        reply.setNext(HistoryQueries.released(
                state, Set.copyOf(request.getEpochsList()), request.getAfter(), (key, saved) -> {
                    reply.setRecordBytes(reply.getRecordBytes()
                            + key.length
                            + saved.map(value -> value.length).orElse(0));
                    saved.flatMap(value -> ContentsTables.EXTENTS.valueOf(key, value))
                            .map(ExtentRecord::getExtent)
                            .filter(Extent::hasChunk)
                            .ifPresent(extent -> chunks.merge(
                                    new ChunkId(extent.getChunk().getChunkId()),
                                    Integer.toUnsignedLong(extent.getLength()),
                                    Long::sum));
                }));
        chunks.forEach((chunk, bytes) -> {
            ChunkRecord record = ContentsTables.CHUNKS.get(state, chunk).orElseThrow();
            reply.addReferencesBuilder()
                    .setChunkId(chunk.value())
                    .setReleasedBytes(bytes)
                    .setPastBytes(record.getPastBytes())
                    .setSnapshotBytes(record.getSnapshotBytes());
        });
        return reply.build();
    }

    /** Returns a page of the saved extents for which a check finds a fault. */
    public CheckSavedExtentsReply check(
            CheckSavedExtentsRequest request, Function<Extent, Optional<ContentsFaultKind>> check) {
        CheckSavedExtentsReply.Builder reply =
                CheckSavedExtentsReply.newBuilder().addAllEpochs(epochs());
        reply.setNext(HistoryQueries.saved(
                state, ContentsTables.EXTENTS.prefix(), request.getAfter(), (key, epoch, value) -> {
                    Extent extent = ContentsTables.EXTENTS
                            .valueOf(key, value)
                            .orElseThrow()
                            .getExtent();
                    Optional<ContentsFaultKind> fault = extent.hasChunk() ? check.apply(extent) : Optional.empty();
                    fault.ifPresent(kind -> reply.addFaultsBuilder()
                            .setEpoch(epoch)
                            .getFaultBuilder()
                            .setInode(ContentsTables.EXTENTS.keyOf(key).inode())
                            .setKind(kind)
                            .setOffset(extent.getOffset())
                            .setLength(extent.getLength())
                            .setChunk(extent.getChunk().getChunkId()));
                    return fault.isEmpty();
                }));
        return reply.build();
    }
}
