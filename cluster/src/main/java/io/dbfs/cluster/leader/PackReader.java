package io.dbfs.cluster.leader;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.chunk.ReplicaIo;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.Extent;
import io.dbfs.proto.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the bytes of extents from packs, with one request for neighboring extents. Blocks; thread-safe. */
final class PackReader {
    private static final Logger LOG = LoggerFactory.getLogger(PackReader.class);

    /** Nodes read and verify blocks of this size anyway. */
    private static final int GAP_BYTES_MAX = 64 << 10;

    private static final int REQUEST_BYTES_MAX = 1 << 20;

    private final ReplicaIo io;
    private final NodeMonitor nodes;
    private final ObjIntConsumer<ChunkId> suspect;

    /** @param suspect receives the pack and the node of each damaged or missing replica */
    PackReader(ReplicaIo io, NodeMonitor nodes, ObjIntConsumer<ChunkId> suspect) {
        this.io = io;
        this.nodes = nodes;
        this.suspect = suspect;
    }

    /** Extents of one pack that one request reads. */
    private static final class Run {
        private final ChunkInfo pack;
        private final List<Extent> extents = new ArrayList<>();
        private final int from;
        private int to;

        Run(ChunkInfo pack, int from) {
            this.pack = pack;
            this.from = from;
            this.to = from;
        }

        boolean reaches(Extent extent) {
            return extent.getChunk().getChunkId() == pack.getId()
                    && start(extent) - to <= GAP_BYTES_MAX
                    && start(extent) + extent.getLength() - from <= REQUEST_BYTES_MAX;
        }

        void add(Extent extent) {
            extents.add(extent);
            to = Math.max(to, start(extent) + extent.getLength());
        }
    }

    /**
     * Reads the extents that are in packs. Returns a function that turns each of them into an inline extent. It leaves other
     * extents as they are, and also those that could not be read or would have exceeded the number of requests. A node that
     * does not respond is not asked again, so the call waits for at most one timeout per node.
     *
     * @param chunks those that the extents name
     */
    UnaryOperator<Extent> read(Collection<Extent> extents, Collection<ChunkInfo> chunks, int requestsMax) {
        Map<Extent, Extent> inline = new HashMap<>();
        Set<Integer> unreachable = new HashSet<>();
        runs(extents, chunks).stream().limit(requestsMax).forEach(run -> read(run, inline, unreachable));
        return extent -> extent.hasChunk() ? inline.getOrDefault(extent, extent) : extent;
    }

    private static List<Run> runs(Collection<Extent> extents, Collection<ChunkInfo> chunks) {
        Map<Long, ChunkInfo> packs = new LinkedHashMap<>();
        chunks.stream().filter(ChunkInfo::getPack).forEach(pack -> packs.put(pack.getId(), pack));
        List<Extent> packed = extents.stream()
                .filter(extent ->
                        extent.hasChunk() && packs.containsKey(extent.getChunk().getChunkId()))
                .sorted(Comparator.<Extent>comparingLong(
                                extent -> extent.getChunk().getChunkId())
                        .thenComparingInt(PackReader::start))
                .toList();
        List<Run> runs = new ArrayList<>();
        for (Extent extent : packed) {
            if (runs.isEmpty() || !runs.get(runs.size() - 1).reaches(extent)) {
                runs.add(new Run(
                        Objects.requireNonNull(packs.get(extent.getChunk().getChunkId())), start(extent)));
            }
            runs.get(runs.size() - 1).add(extent);
        }
        return runs;
    }

    private static int start(Extent extent) {
        return extent.getChunk().getChunkOffset();
    }

    private void read(Run run, Map<Extent, Extent> inline, Set<Integer> unreachable) {
        fetch(run, unreachable).ifPresent(bytes -> {
            for (Extent extent : run.extents) {
                int at = start(extent) - run.from;
                // A copy, so that a reply does not keep the gaps in memory.
                ByteString own = ByteString.copyFrom(
                        bytes.substring(at, at + extent.getLength()).asReadOnlyByteBuffer());
                inline.put(extent, extent.toBuilder().setInline(own).build());
            }
        });
    }

    private Optional<ByteString> fetch(Run run, Set<Integer> unreachable) {
        ChunkId pack = new ChunkId(run.pack.getId());
        for (NodeAddress node : nodes.addresses(run.pack.getReplicasList())) {
            if (unreachable.contains(node.getNodeId())) {
                continue;
            }
            try {
                return Optional.of(io.read(pack, run.from, run.to - run.from, node));
            } catch (FsException failure) {
                LOG.debug("read of pack {} from {}: {}", pack, node.getAddress(), failure.getMessage());
                if (failure.errno() == Errno.EIO || failure.errno() == Errno.ENOENT) {
                    suspect.accept(pack, node.getNodeId());
                } else if (run.pack.hasStripe() && failure.errno() == Errno.ETIMEDOUT) {
                    // The node may be waiting for a shard, for which each of the others would wait again.
                    unreachable.addAll(run.pack.getReplicasList());
                } else {
                    unreachable.add(node.getNodeId());
                }
            }
        }
        return Optional.empty();
    }
}
