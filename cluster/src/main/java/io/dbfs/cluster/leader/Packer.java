package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsTables.RankedChunk;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.task.ChunkLocations;
import io.dbfs.cluster.task.SettlePolicy;
import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.Extent;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.StorageClass;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Selects what goes into packs: the inline data of files that have settled, and what is left of wasteful packs. The leader does
 * this itself, because it has the inline data. It works in passes, so that files that settle one by one still share a pack.
 * Blocks; used by one thread.
 */
final class Packer {
    private static final Logger LOG = LoggerFactory.getLogger(Packer.class);
    private static final int PACK_BYTES_MAX = 4 << 20;

    /** The maximum bytes of one file in one pack. The rest follows in the next pass. */
    private static final int FILE_BYTES_MAX = 1 << 20;

    private static final int FILE_EXTENTS_MAX = 512;

    /** A file of at most this size moves as a whole, so that appending does not scatter it over many packs. */
    private static final int WHOLE_FILE_BYTES_MAX = 128 << 10;

    private static final int PAGE = 256;
    private static final int BATCHES_MAX = 4;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private final ContentsGroup group;
    private final NodeMonitor nodes;
    private final SettlePolicy settling;
    private final PackWriter writer;
    private final int packBytes;
    private final BooleanSupplier isActive;

    /** Files with different disk or erasure policies do not share a pack. */
    private final Map<StorageClass, PackBatch> batches = new LinkedHashMap<>();

    private Instant lastPass = Instant.EPOCH;
    private long servedRequests;
    private boolean hasFailed;

    /** @param isActive whether this process leads; it may block to throttle the work */
    Packer(
            ContentsGroup group,
            NodeMonitor nodes,
            SettlePolicy settling,
            PackWriter writer,
            int chunkSizeBytes,
            BooleanSupplier isActive) {
        this.group = group;
        this.nodes = nodes;
        this.settling = settling;
        this.writer = writer;
        this.packBytes = Math.min(PACK_BYTES_MAX, chunkSizeBytes);
        this.isActive = isActive;
    }

    /** Makes a pass if one is due. Called about once a second; may take hours. */
    void tick() {
        try {
            if (group.group().featureLevel() < FeatureLevel.RELEASE_0_3 || !isActive.getAsBoolean()) {
                return;
            }
            if (!group.readNow(ContentsView::cluster).getSpaceIndexed()) {
                writer.commit(LeaderCommands.indexSpace());
            }
            SettlePolicy.Verdict verdict = settling.now();
            long requests = settling.requests();
            Duration pause = hasFailed ? RETRY_DELAY : verdict.delay();
            if (requests != servedRequests
                    || Duration.between(lastPass, verdict.now()).abs().compareTo(pause) >= 0) {
                servedRequests = requests;
                lastPass = verdict.now();
                repackWasteful();
                packSettled();
                List.copyOf(batches.keySet()).forEach(this::flush);
                hasFailed = false;
            }
        } catch (FsException failure) {
            LOG.atLevel(hasFailed ? Level.DEBUG : Level.INFO)
                    .log("packing small files has stopped and will be retried: {}", failure.getMessage());
            hasFailed = true;
        } finally {
            batches.clear();
        }
    }

    private void repackWasteful() {
        RankedChunk from = RankedChunk.FIRST;
        for (List<RankedChunk> page = wasteful(from);
                !page.isEmpty() && isActive.getAsBoolean();
                page = wasteful(from)) {
            for (RankedChunk ranked : page) {
                filesOfDuePack(ranked.chunk()).forEach(this::add);
                from = ranked.next();
            }
        }
    }

    private List<RankedChunk> wasteful(RankedChunk from) {
        return group.readNow(view -> {
            List<RankedChunk> page = new ArrayList<>();
            view.wastefulPacks(from, ranked -> page.add(ranked) && page.size() < PAGE);
            return page;
        });
    }

    /** Clones add files without limit. Those beyond the limit are left for the next pass. */
    private List<InodeId> filesOfDuePack(ChunkId pack) {
        SettlePolicy.Verdict verdict = settling.now();
        return group.readNow(view -> {
            List<InodeId> files = new ArrayList<>();
            view.chunk(pack).filter(verdict::isDue).ifPresent(record -> {
                files.add(new InodeId(record.getInode()));
                view.sharers(pack, file -> files.add(file) && files.size() < PAGE * PAGE);
            });
            return files;
        });
    }

    private void packSettled() {
        InodeId from = InodeId.ROOT;
        for (List<InodeId> page = packable(from); !page.isEmpty() && isActive.getAsBoolean(); page = packable(from)) {
            SettlePolicy.Verdict verdict = settling.now();
            for (InodeId file : page) {
                if (verdict.isSettled(
                        group.readNow(view -> view.attributes(file)).getCtimeNanos())) {
                    add(file);
                }
                from = new InodeId(file.value() + 1);
            }
        }
    }

    private List<InodeId> packable(InodeId from) {
        return group.readNow(view -> {
            List<InodeId> page = new ArrayList<>();
            view.packable(from, file -> page.add(file) && page.size() < PAGE);
            return page;
        });
    }

    private void add(InodeId file) {
        if (batches.values().stream().anyMatch(batch -> batch.contains(file.value()))) {
            return;
        }
        PackBatch.Pieces pieces = group.readNow(view -> pieces(view, file));
        if (pieces.extents().isEmpty()) {
            return;
        }
        PackBatch open = batches.get(pieces.policies());
        if (open != null && !open.fits(pieces)) {
            flush(pieces.policies());
        } else if (open == null && batches.size() == BATCHES_MAX) {
            flush(batches.keySet().iterator().next());
        }
        batches.computeIfAbsent(pieces.policies(), policies -> new PackBatch(packBytes))
                .add(pieces);
    }

    private PackBatch.Pieces pieces(ContentsView view, InodeId file) {
        FileAttributes attributes = view.attributes(file);
        // With more extents, every pass would move the same ones again and never reach the others.
        boolean movesWhole = attributes.getSize() <= WHOLE_FILE_BYTES_MAX && view.extentCount(file) <= FILE_EXTENTS_MAX;
        Map<Long, Optional<ChunkInfo>> sources = new HashMap<>();
        List<Extent> extents = new ArrayList<>();
        long[] bytes = new long[1];
        view.bareExtents(file, 0, extent -> {
            if (!extent.hasChunk()
                    || sources.computeIfAbsent(extent.getChunk().getChunkId(), id -> source(view, id, movesWhole))
                            .isPresent()) {
                extents.add(view.withBytes(file, extent));
                bytes[0] += extent.getLength();
            }
            return bytes[0] < FILE_BYTES_MAX && extents.size() < FILE_EXTENTS_MAX;
        });
        return new PackBatch.Pieces(
                file.value(),
                attributes.getVersion(),
                ReplicaCounts.of(view.cluster(), attributes.getStorageClass()),
                policies(view.cluster(), attributes.getStorageClass()),
                extents,
                sources.values().stream().flatMap(Optional::stream).toList());
    }

    /** Files with different numbers of replicas share packs, unless that would keep the cluster's erasure policy from applying. */
    private static StorageClass policies(ContentsRecord cluster, StorageClass storage) {
        return cluster.getErasure().getDataShards() > 0
                ? storage
                : storage.toBuilder().clearReplicas().build();
    }

    /** Returns a chunk if it is a pack that the file's bytes should leave. */
    private Optional<ChunkInfo> source(ContentsView view, long id, boolean movesWhole) {
        ChunkId chunk = new ChunkId(id);
        return view.chunk(chunk)
                .filter(ChunkRecord::getPack)
                .filter(record -> movesWhole || record.getWasteRank() != 0)
                .map(record ->
                        ChunkLocations.of(nodes, chunk, record).setPack(true).build());
    }

    private void flush(StorageClass policies) {
        PackBatch batch = batches.remove(policies);
        if (batch != null && isActive.getAsBoolean()) {
            writer.store(batch);
        }
    }
}
