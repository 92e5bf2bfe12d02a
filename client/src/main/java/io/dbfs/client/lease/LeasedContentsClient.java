package io.dbfs.client.lease;

import io.dbfs.client.codec.ContentsCalls.FileSummaries;
import io.dbfs.client.connection.ContentsClient;
import io.dbfs.client.connection.LocksClient;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.LockFence;
import io.dbfs.client.model.PlacementOffer;
import io.dbfs.client.model.RewrittenChunks;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeId;
import io.dbfs.common.NodeId;
import io.dbfs.common.takeover.Intent;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A cluster's contents, with those that are deferred under leases. */
record LeasedContentsClient(
        ClusterId id,
        ContentsClient cluster,
        NewFiles files,
        NewFileSender sender,
        LostChanges lost,
        StoragePolicy policy)
        implements ContentsClient {
    @Override
    public ContentsOutcome execute(Intent intent, ContentsCommand command, @Nullable LockFence fence) {
        return deferOrAdmit(intent, command, fence)
                .orElseGet(() -> files.observed(id, cluster.execute(intent, command, fence)));
    }

    @Override
    public Supplier<ContentsOutcome> prepare(Intent intent, ContentsCommand command, @Nullable LockFence fence) {
        Optional<ContentsOutcome> deferred = deferOrAdmit(intent, command, fence);
        if (deferred.isPresent()) {
            return deferred::get;
        }
        Supplier<ContentsOutcome> request = cluster.prepare(intent, command, fence);
        return () -> files.committed(id, command, request.get());
    }

    /** Returns the outcome if the command can wait for the journal. Otherwise stores the contents that must precede it. */
    private Optional<ContentsOutcome> deferOrAdmit(Intent intent, ContentsCommand command, @Nullable LockFence fence) {
        List<InodeId> inodes = command.files();
        Optional<ContentsOutcome> deferred = fence == null && inodes.size() == 1
                ? files.defer(intent, inodes.get(0), command, policy)
                : Optional.empty();
        if (deferred.isEmpty()) {
            sender.store(inodes);
            files.requireHome(id, inodes);
            if (!(command instanceof ContentsCommand.Touch)) {
                inodes.forEach(lost::requireExisting);
            }
        }
        return deferred;
    }

    @Override
    public String describe() {
        return cluster.describe();
    }

    @Override
    public boolean hasLostNodesOf(ChunkPlacement chunk) {
        return cluster.hasLostNodesOf(chunk);
    }

    @Override
    public Optional<ContentsOutcome> initialize(
            ContentsCommand.Initialize first, BooleanSupplier isWanted, Duration timeout) {
        return cluster.initialize(first, isWanted, timeout);
    }

    @Override
    public boolean canDefer(InodeId inode) {
        return files.canDefer(inode);
    }

    @Override
    public boolean canDeferToPack(InodeId inode) {
        return files.canDeferToPack(inode);
    }

    @Override
    public Optional<ContentsOutcome> deferToPack(Intent intent, ContentsCommand command) {
        return files.deferToPack(intent, command, policy);
    }

    @Override
    public void storeDeferred(InodeId inode) {
        sender.store(List.of(inode));
        files.requireHome(id, List.of(inode));
    }

    @Override
    public FileExtents open(InodeId inode, int extentsMax) {
        return map(inode, () -> cluster.open(inode, extentsMax));
    }

    @Override
    public FileExtents extents(InodeId inode, long offset, long length, int extentsMax) {
        return map(inode, () -> cluster.extents(inode, offset, length, extentsMax));
    }

    private FileExtents map(InodeId inode, Supplier<FileExtents> request) {
        Optional<FirstContents> deferred = files.deferred(inode);
        files.requireHome(id, List.of(inode));
        return deferred.map(FirstContents::extents).orElseGet(() -> {
            lost.requireExisting(inode);
            return request.get();
        });
    }

    @Override
    public List<ContentsAttributes> stat(List<InodeId> inodes) {
        sender.store(deferredOf(inodes));
        files.requireHome(id, inodes);
        return cluster.stat(inodes);
    }

    @Override
    public FileSummaries statWithMaps(List<InodeId> inodes, int inlineBytesMax) {
        List<FileExtents> deferred = inodes.stream()
                .flatMap(inode -> files.deferred(inode).stream())
                .map(FirstContents::extents)
                .toList();
        files.requireHome(id, inodes);
        // Reading ahead is not worth a commit.
        return deferred.isEmpty()
                ? cluster.statWithMaps(inodes, inlineBytesMax)
                : new FileSummaries(
                        deferred.stream().map(FileExtents::attributes).toList(), deferred);
    }

    /** The result is usually empty, because the attributes of files with deferred contents are cached. */
    private List<InodeId> deferredOf(List<InodeId> inodes) {
        return inodes.stream()
                .filter(inode -> files.deferred(inode).isPresent())
                .toList();
    }

    @Override
    public PlacementOffer allocate(int count, int bytes, Collection<NodeId> avoid) {
        return cluster.allocate(count, bytes, avoid);
    }

    @Override
    public PlacementOffer allocateOne(int bytes, Collection<NodeId> avoid, Duration timeout) {
        return cluster.allocateOne(bytes, avoid, timeout);
    }

    @Override
    public void abandonChunks(List<ChunkPlacement> chunks) {
        cluster.abandonChunks(chunks);
    }

    @Override
    public void rewrite(RewrittenChunks chunks) {
        cluster.rewrite(chunks);
    }

    @Override
    public void reportBadReplica(ChunkPlacement chunk, NodeId node, boolean missing) {
        cluster.reportBadReplica(chunk, node, missing);
    }

    @Override
    public void suspect(String server) {
        cluster.suspect(server);
    }

    @Override
    public LocksClient locks() {
        return cluster.locks();
    }

    @Override
    public ContentsClient withPolicy(StoragePolicy newPolicy) {
        return new LeasedContentsClient(id, cluster.withPolicy(newPolicy), files, sender, lost, newPolicy);
    }
}
