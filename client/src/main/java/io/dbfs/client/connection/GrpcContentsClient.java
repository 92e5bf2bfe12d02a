package io.dbfs.client.connection;

import io.dbfs.client.codec.ContentsCalls;
import io.dbfs.client.codec.ContentsCalls.FileSummaries;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.LockFence;
import io.dbfs.client.model.PlacementOffer;
import io.dbfs.client.model.RewrittenChunks;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.InodeId;
import io.dbfs.common.NodeId;
import io.dbfs.common.security.CapabilitySubject;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.common.takeover.Intent;
import io.dbfs.rpc.leader.GroupCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Client for one cluster's contents over gRPC. */
final class GrpcContentsClient implements ContentsClient {
    private final GroupCalls cluster;
    private final OpStamps stamps;
    private final LongSupplier session;
    private final String host;
    private final LongSupplier subscriber;
    private final FileCapabilities capabilities;
    private final LocksClient locks;
    private final StoragePolicy policy;

    /**
     *
     * @param subscriber returns the session that receives the cluster's invalidations, 0 for none; called before every read
     */
    GrpcContentsClient(
            GroupCalls cluster,
            OpStamps stamps,
            LongSupplier session,
            String host,
            LongSupplier subscriber,
            FileCapabilities capabilities) {
        this.cluster = cluster;
        this.stamps = stamps;
        this.session = session;
        this.host = host;
        this.subscriber = subscriber;
        this.capabilities = capabilities;
        this.locks = new GrpcLocksClient(cluster, stamps, capabilities);
        this.policy = StoragePolicy.DEFAULT;
    }

    private GrpcContentsClient(GrpcContentsClient other, StoragePolicy policy) {
        this.cluster = other.cluster;
        this.stamps = other.stamps;
        this.session = other.session;
        this.host = other.host;
        this.subscriber = other.subscriber;
        this.capabilities = other.capabilities;
        this.locks = other.locks;
        this.policy = policy;
    }

    @Override
    public ContentsClient withPolicy(StoragePolicy newPolicy) {
        return newPolicy.equals(policy) ? this : new GrpcContentsClient(this, newPolicy);
    }

    @Override
    public ContentsOutcome execute(Intent intent, ContentsCommand command, @Nullable LockFence fence) {
        if (command instanceof ContentsCommand.Clone clone && clone.sourceEpoch() != 0) {
            return capabilities.with(
                    clone.sourceEpoch(),
                    () -> List.of(clone.source()),
                    source -> capabilities.with(
                            () -> List.of(clone.target()),
                            target -> execute(
                                    intent,
                                    command,
                                    fence,
                                    Stream.concat(source.stream(), target.stream())
                                            .toList())));
        }
        return capabilities.with(command::files, rights -> execute(intent, command, fence, rights));
    }

    private ContentsOutcome execute(
            Intent intent, ContentsCommand command, @Nullable LockFence fence, List<SignedCapability> rights) {
        return stamps.once(intent, cluster, ContentsCalls.execute(command, policy, fence, rights));
    }

    @Override
    public Supplier<ContentsOutcome> prepare(Intent intent, ContentsCommand command, @Nullable LockFence fence) {
        return new ResumableCommand<>(
                intent,
                stamps,
                cluster,
                sender -> capabilities.with(
                        command::files, rights -> sender.apply(ContentsCalls.execute(command, policy, fence, rights))));
    }

    @Override
    public String describe() {
        return cluster.toString();
    }

    @Override
    public boolean hasLostNodesOf(ChunkPlacement chunk) {
        return capabilities.with(
                () -> List.of(CapabilitySubject.NEW_CHUNKS),
                rights -> cluster.call(ContentsCalls.areNodesLost(session.getAsLong(), chunk, rights)));
    }

    @Override
    public Optional<ContentsOutcome> initialize(
            ContentsCommand.Initialize files, BooleanSupplier isWanted, Duration timeout) {
        return stamps.with(id -> cluster.call(
                ContentsCalls.execute(files, policy, null, List.of()).with(id).onlyWhile(isWanted), timeout));
    }

    @Override
    public FileExtents open(InodeId inode, int extentsMax) {
        return capabilities.with(
                () -> List.of(inode),
                rights -> cluster.call(ContentsCalls.open(inode, extentsMax, subscriber.getAsLong(), rights)));
    }

    @Override
    public FileExtents extents(InodeId inode, long offset, long length, int extentsMax) {
        return capabilities.with(
                () -> List.of(inode),
                rights -> cluster.call(
                        ContentsCalls.extents(inode, offset, length, extentsMax, subscriber.getAsLong(), rights)));
    }

    @Override
    public List<ContentsAttributes> stat(List<InodeId> inodes) {
        return capabilities.with(() -> inodes, rights -> stat(inodes, rights));
    }

    @Override
    public FileSummaries statWithMaps(List<InodeId> inodes, int inlineBytesMax) {
        return capabilities.with(
                () -> inodes,
                rights -> rights.isEmpty()
                        ? cluster.call(ContentsCalls.statWithMaps(inodes, inlineBytesMax, subscriber.getAsLong()))
                        : new FileSummaries(stat(inodes, rights), List.of()));
    }

    /** A file without a capability was deleted, or was moved out of the export and may return with its contents. */
    private List<ContentsAttributes> stat(List<InodeId> inodes, List<SignedCapability> rights) {
        if (rights.stream().noneMatch(SignedCapability::isEmpty)) {
            return cluster.call(ContentsCalls.stat(inodes, subscriber.getAsLong(), rights));
        }
        List<InodeId> present = new ArrayList<>();
        for (int i = 0; i < inodes.size(); i++) {
            if (!rights.get(i).isEmpty()) {
                present.add(inodes.get(i));
            }
        }
        return present.isEmpty()
                ? List.of()
                : stat(
                        present,
                        rights.stream().filter(right -> !right.isEmpty()).toList());
    }

    @Override
    public PlacementOffer allocate(int count, int bytes, Collection<NodeId> avoid) {
        return capabilities.with(
                () -> List.of(CapabilitySubject.NEW_CHUNKS),
                rights -> cluster.call(ContentsCalls.allocate(
                        session.getAsLong(), host, count, bytes, policy, /* isPack= */ false, avoid, rights)));
    }

    @Override
    public PlacementOffer allocateOne(int bytes, Collection<NodeId> avoid, Duration timeout) {
        return capabilities.with(
                () -> List.of(CapabilitySubject.NEW_CHUNKS),
                rights -> cluster.call(
                        ContentsCalls.allocate(
                                session.getAsLong(), host, 1, bytes, policy, /* isPack= */ true, avoid, rights),
                        timeout));
    }

    @Override
    public void rewrite(RewrittenChunks chunks) {
        Object _ = capabilities.with(
                () -> List.of(chunks.inode()), rights -> cluster.call(ContentsCalls.rewrite(chunks, policy, rights)));
    }

    @Override
    public void abandonChunks(List<ChunkPlacement> chunks) {
        cluster.call(ContentsCalls.abandon(chunks));
    }

    @Override
    public void reportBadReplica(ChunkPlacement chunk, NodeId node, boolean missing) {
        cluster.call(ContentsCalls.reportBadReplica(chunk, node, missing));
    }

    @Override
    public void suspect(String server) {
        cluster.suspect(server);
    }

    @Override
    public LocksClient locks() {
        return locks;
    }
}
