package io.dbfs.client.contents;

import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.StoredChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.NodeId;
import io.dbfs.common.concurrent.CallDeadline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which chunks of a file are durable, with as many replicas as the cluster requires. Chunks stored by this
 * file's writer are tracked individually. For chunks from earlier handles, other mounts or copied files, the cluster's
 * attributes only indicate that some may not be durable. Guarded by the lock that orders the file's commits; blocks.
 */
final class FileDurability {
    /** Limit of chunks left for the next fsync; beyond it they are synced at once. */
    private static final int PENDING_MAX = 4_096;
    /** Limit of bytes that are rewritten at once, since they are held in memory; at least one chunk. */
    private static final int REWRITTEN_BYTES_MAX = 8 << 20;
    /** First delay before nodes are asked again. Doubles with each failure, up to some seconds. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final int PAUSE_DOUBLINGS_MAX = 5;

    private final InodeId inode;
    private final FileState file;
    private final HomeCluster home;
    private final DurableVersions versions;

    private final LongSupplier nanoTime;
    private final Map<ChunkId, ChunkPlacement> pending = new LinkedHashMap<>();
    /** The nodes that have confirmed each uncommitted chunk. */
    private final Map<ChunkId, Set<NodeId>> confirmed = new HashMap<>();
    /** Everything up to this version is durable. */
    private long durable;
    /** Everything up to this version is durable or in {@link #pending}. */
    private long accounted;
    /** Minimum number of replicas, as returned with extents; 0 when unknown. */
    private int minReplicas;
    /** Requests for chunks still pending after {@link #trySync}, kept so that unresponsive nodes are not waited for twice. */
    private @Nullable SyncRequests requests;
    /** How long a node may take to reply before it counts as unresponsive. */
    private long stallNanos;

    FileDurability(InodeId inode, FileState file, HomeCluster home, DurableVersions versions, LongSupplier nanoTime) {

        this.inode = inode;
        this.file = file;
        this.home = home;
        this.versions = versions;

        this.nanoTime = nanoTime;
        this.durable = versions.of(inode);
        this.accounted = durable;
    }

    /** Adds a chunk that is stored but may not be durable. */
    void stored(ChunkPlacement chunk) {
        pending.put(chunk.chunk(), chunk);
        confirmed.put(chunk.chunk(), Set.of());
    }

    /** A chunk that was {@link #stored} will not be committed. */
    void forget(ChunkId chunk) {
        confirmed.remove(chunk);
        stopSyncing(chunk);
    }

    private void stopSyncing(ChunkId chunk) {
        pending.remove(chunk);
        if (requests != null) {
            requests.remove(chunk);
        }
    }

    /** Whether too many chunks are pending. */
    boolean isFull() {
        return pending.size() > PENDING_MAX;
    }

    /** Whether an fsync would find nothing to do, as far as this mount knows. */
    boolean isComplete() {
        return pending.isEmpty() && file.committed().unsyncedVersion() <= accounted;
    }

    /** Durability of all chunks stored by this writer. */
    ContentsCommand.Durability state() {
        return new ContentsCommand.Durability(pending.isEmpty(), durable);
    }

    /** Records a commit that created the version {@code after}. All its chunks were {@link #stored} or synced. */
    void committed(ContentsAttributes before, ContentsAttributes after) {
        confirmed.clear();
        boolean alone = after.version() == before.version() + 1;
        if (alone && before.unsyncedVersion() <= accounted) {
            accounted = after.version();
        }
    }

    /** Ends a commit that was refused, or added no chunks to the file. */
    void clearConfirmations() {
        confirmed.clear();
    }

    /** Asks once which nodes have these {@link #stored} chunks, for {@link #confirmedFirst}. They do not stay pending. */
    void probe(List<ChunkId> chunks) {
        confirm();
        chunks.forEach(this::stopSyncing);
    }

    /** The file was truncated to zero length. */
    void emptied() {
        pending.clear();
        requests = null;
    }

    /**
     * Syncs the pending chunks, which may include uncommitted ones. Chunks that the nodes do not confirm promptly stay
     * pending.
     */
    void trySync() {
        ContentsAttributes now = account();
        confirm();
        if (pending.isEmpty()) {
            reached(now);
        }
    }

    /**
     * Waits until each of these chunks is on a disk, usually on those of all its replicas. Must precede their commit: the Raft log is synced, so
     * after a loss of power the file would refer to chunks that no node has, also in place of data that was synced (data=ordered of ext4).
     *
     * @throws FsException ETIMEDOUT; or EIO if one of them is lost, after which none of them is pending
     */
    void awaitOneReplica(List<ChunkId> chunks) {
        CallDeadline deadline = home.deadline();
        for (int attempt = 0; chunks.stream().anyMatch(this::isOnNoDisk); attempt++) {
            if (attempt > 0) {
                SyncRequests syncs = Objects.requireNonNull(requests);
                if (chunks.stream().anyMatch(chunk -> isLost(chunk, syncs))) {
                    chunks.forEach(this::forget);
                    throw new FsException(Errno.EIO, "a new chunk of " + inode + " was lost before it reached a disk");
                }
                if (deadline.hasPassed()) {
                    throw new FsException(
                            Errno.ETIMEDOUT, "no node has confirmed that a new chunk of " + inode + " is on its disk");
                }
                pause(syncs, attempt - 1);
            }
            confirm();
        }
    }

    /** Lists the confirmed replicas first. The cluster drops surplus replicas from the end, and the others may have lost power. */
    StoredChunk confirmedFirst(StoredChunk chunk) {
        Set<NodeId> nodes = confirmed.getOrDefault(chunk.chunk(), Set.of());
        List<NodeId> replicas = chunk.replicas().stream()
                .sorted(Comparator.comparing(node -> !nodes.contains(node)))
                .toList();
        return new StoredChunk(chunk.chunk(), chunk.length(), replicas, chunk.capability(), chunk.checksum());
    }

    /** Returns whether each node has either refused the chunk, or is unreachable and no longer belongs to the cluster. */
    private boolean isLost(ChunkId id, SyncRequests syncs) {
        ChunkPlacement chunk = pending.get(id);
        if (chunk == null || syncs.isOnADisk(id)) {
            return false;
        }
        List<ChunkReplica> holders = syncs.possibleHolders(chunk);
        Set<NodeId> unreachable = syncs.unresponsiveFor(Long.MAX_VALUE);
        return holders.isEmpty()
                || (holders.stream().map(ChunkReplica::node).allMatch(unreachable::contains)
                        && home.contents().hasLostNodesOf(chunk.on(holders)));
    }

    private boolean isOnNoDisk(ChunkId chunk) {
        return pending.containsKey(chunk) && (requests == null || !requests.isOnADisk(chunk));
    }

    /**
     * Makes everything durable. All pending chunks must be committed. Chunks that too few nodes confirm are rewritten to other
     * nodes.
     *
     * @throws FsException ETIMEDOUT if a chunk has too few durable replicas, or EIO if it has none; it stays pending
     */
    void sync() {
        ContentsAttributes now = account();
        confirm();
        if (!pending.isEmpty()) {
            rewriteLacking();
        }
        reached(now);
    }

    private void reached(ContentsAttributes now) {
        accounted = Math.max(accounted, now.version());
        durable = Math.max(durable, now.version());
        versions.reached(inode, durable);
    }

    /** Returns the file's attributes, after adding all chunks that may not be durable to {@link #pending}. */
    private ContentsAttributes account() {
        FileState.Committed now = file.committedNow();
        return now.attributes().unsyncedVersion() <= accounted && !now.isOutdated()
                ? now.attributes()
                : accountForAll(now.remoteChanges());
    }

    private ContentsAttributes accountForAll(int remoteChanges) {
        ReferencedChunks referenced = ReferencedChunks.of(inode, home.contents(), Set.of());
        ContentsAttributes now = referenced.attributes();
        file.refreshed(remoteChanges, now);
        minReplicas = referenced.minReplicas();
        if (now.unsyncedVersion() > accounted) {
            referenced.lost().stream().findAny().ifPresent(chunk -> {
                throw new FsException(Errno.EIO, "fsync of " + inode + ": no replica of chunk " + chunk + " is known");
            });
            pending.putAll(referenced.chunks());
        }
        return now;
    }

    private void confirm() {
        if (pending.isEmpty()) {
            return;
        }
        SyncRequests syncs = requests == null ? new SyncRequests(home.transport(), nanoTime) : requests;
        long confirmedBefore = syncs.confirmations();
        syncs.require(Math.max(minReplicas, home.placements().minReplicas()));
        syncs.ask(pending.values());
        try {
            stallNanos = home.stalls().limit(0).toNanos();
            syncs.await(stallNanos);
        } catch (InterruptedException e) {
            throw interrupted();
        }
        if (syncs.confirmations() > confirmedBefore) {
            ThreadOperation.current().progressed();
        }
        removeConfirmed(syncs);
        requests = pending.isEmpty() ? null : syncs;
        if (!pending.isEmpty()) {
            // Do this before the next request to the cluster, because an unresponsive node may be its leader.
            avoidUnresponsive(syncs);
        }
    }

    /** Drops placements on unresponsive nodes. Returns these nodes. */
    private Set<NodeId> avoidUnresponsive(SyncRequests syncs) {
        Set<NodeId> unresponsive = syncs.unresponsiveFor(stallNanos);
        unresponsive.forEach(node -> home.placements().discard(node, /* stalled= */ true));
        return unresponsive;
    }

    private void removeConfirmed(SyncRequests syncs) {
        confirmed.replaceAll((chunk, known) -> pending.containsKey(chunk) ? syncs.confirmedBy(chunk) : known);
        pending.keySet().retainAll(syncs.lacking());
    }

    private void rewriteLacking() {
        SyncRequests syncs = Objects.requireNonNull(requests);
        requests = null;
        ChunkRewriter rewriter = new ChunkRewriter(inode, home);
        CallDeadline deadline = home.deadline();
        String lastError = "nodes are not responding";
        int failures = 0;
        while (!pending.isEmpty()) {
            int before = pending.size();
            try {
                rewriteSome(syncs, rewriter);
            } catch (FsException e) {
                if (e.errno() == Errno.EINTR || e.errno() == Errno.ENOSPC) {
                    throw e;
                }
                lastError = String.valueOf(e.getMessage());
            } catch (InterruptedException e) {
                throw interrupted();
            }

            if (pending.size() < before) {
                failures = 0;
                deadline.restart();
            } else if (failures > PAUSE_DOUBLINGS_MAX
                    && pending.keySet().stream().anyMatch(chunk -> isLost(chunk, syncs))) {
                throw new FsException(Errno.EIO, "fsync of " + inode + ": no node has one of its chunks");
            } else if (deadline.hasPassed()) {
                throw new FsException(
                        Errno.ETIMEDOUT,
                        "fsync of " + inode + ": " + pending.size()
                                + " chunks have fewer durable replicas than min_replicas; last: " + lastError);
            } else {
                pause(syncs, failures++);
            }
        }
    }

    private void pause(SyncRequests syncs, int failures) {
        try {
            syncs.awaitReply(PAUSE_NANOS << Math.min(failures, PAUSE_DOUBLINGS_MAX));
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** Syncs chunks on their current nodes, and rewrites some that still lack replicas. */
    private void rewriteSome(SyncRequests syncs, ChunkRewriter rewriter) throws InterruptedException {
        ReferencedChunks referenced = ReferencedChunks.of(inode, home.contents(), Set.copyOf(pending.keySet()));
        // Chunks that were overwritten in the meantime have been deleted from the nodes.
        pending.keySet().removeIf(chunk -> {
            boolean gone = !referenced.chunks().containsKey(chunk)
                    && !referenced.lost().contains(chunk);
            if (gone) {
                syncs.remove(chunk);
            }
            return gone;
        });
        referenced.chunks().forEach(pending::replace);
        syncs.ask(pending.values());
        removeConfirmed(syncs);
        StallPolicy stalls = home.stalls();
        Set<NodeId> unresponsive = avoidUnresponsive(syncs);
        Set<NodeId> stopped = syncs.unresponsiveFor(StallPolicy.stoppedAfterNanos());
        List<ChunkPlacement> chunks = new ArrayList<>();
        long bytes = 0;
        for (ChunkPlacement chunk : pending.values()) {
            int length = referenced.lengths().getOrDefault(chunk.chunk(), 0);
            boolean fits = chunks.isEmpty() || bytes + length <= REWRITTEN_BYTES_MAX;
            if (fits && (!syncs.isAwaited(chunk, stopped) || stalls.spend())) {
                chunks.add(chunk);
                bytes += length;
            }
        }
        for (ChunkId chunk : rewriter.rewrite(chunks, referenced, unresponsive)) {
            syncs.remove(chunk);
            pending.remove(chunk);
        }
        file.forgetExtents();
    }

    private FsException interrupted() {
        Thread.currentThread().interrupt();
        return new FsException(Errno.EINTR, "interrupted during fsync of " + inode);
    }
}
