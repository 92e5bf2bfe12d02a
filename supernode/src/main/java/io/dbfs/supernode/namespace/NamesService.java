package io.dbfs.supernode.namespace;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.names.HomeChoice;
import io.dbfs.names.NameReads;
import io.dbfs.names.SortedReads;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.FindNamesReply;
import io.dbfs.proto.FindNamesRequest;
import io.dbfs.proto.GetInodesReply;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.GetPlacesReply;
import io.dbfs.proto.GetPlacesRequest;
import io.dbfs.proto.GetXattrReply;
import io.dbfs.proto.GetXattrRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeReply;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ListOwnedReply;
import io.dbfs.proto.ListOwnedRequest;
import io.dbfs.proto.ListXattrsReply;
import io.dbfs.proto.ListXattrsRequest;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.NamespaceRecord;
import io.dbfs.proto.ReadDirectoryReply;
import io.dbfs.proto.ReadDirectoryRequest;
import io.dbfs.proto.ReadLinkReply;
import io.dbfs.proto.ReadLinkRequest;
import io.dbfs.proto.ReadSortedReply;
import io.dbfs.proto.ReadSortedRequest;
import io.dbfs.proto.SetStorageClassReply;
import io.dbfs.proto.SetStorageClassRequest;
import io.dbfs.proto.StatFilesystemReply;
import io.dbfs.proto.StatFilesystemRequest;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.registry.ClusterCapacity;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.supernode.registry.ServedHomes;
import io.dbfs.supernode.session.OrphanHolders;
import io.dbfs.support.invalidation.InvalidationSubscribers;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Serves operations on names over gRPC. No method blocks. */
public final class NamesService extends NamesGrpc.NamesImplBase {
    /** Far above any valid operation; keeps garbage out of the log. */
    private static final int OPERATION_BYTES_MAX = 1 << 20;

    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final OrphanHolders orphans;
    private final InvalidationSubscribers subscribers;
    private final BooleanSupplier diskExhausted;

    /**
     * @param subscribers receive invalidations
     * @param diskExhausted whether operations that grow the namespace are refused for lack of disk space
     */
    public NamesService(
            SupernodeState state,
            ClusterRegistry registry,
            OrphanHolders orphans,
            InvalidationSubscribers subscribers,
            BooleanSupplier diskExhausted) {
        this.state = state;
        this.registry = registry;
        this.orphans = orphans;
        this.subscribers = subscribers;
        this.diskExhausted = diskExhausted;
    }

    @Override
    public void execute(NameOperation request, StreamObserver<NameOutcome> client) {
        if (request.hasReleaseOrphans()) {
            state.replies().send("release orphans", orphans.release(request), NameOutcome.getDefaultInstance(), client);
            return;
        }
        CompletableFuture<NameOutcome> outcome;
        try {
            // A client caches the names it changes, so it needs later invalidations.
            subscribers.subscribeToNames(request.getOp().getClient(), NameChanges.directories(request));
            outcome = state.execute(request, admit(request))
                    // Invalidate other mounts before the reply, so that they see the change when the client acts on it.
                    .thenCompose(done ->
                            NameChanges.invalidate(subscribers, request, done).thenApply(notified -> done));
            outcome = cachedBy(request.getOp().getClient(), outcome, NameChanges::inodes);
            if (request.getCreate().getPolicySource() != 0) {
                outcome = outcome.thenApply(
                        done -> done.toBuilder().setPolicySourceUsed(true).build());
            }
        } catch (FsException | NotLeaderException refused) {
            outcome = CompletableFuture.failedFuture(refused);
        }
        state.replies()
                .send(() -> request.getOperationCase().name(), outcome, NameOutcome.getDefaultInstance(), client);
    }

    /** Subscribes a session to the permissions of the inodes in a reply, before the reply is sent. */
    private <R> CompletableFuture<R> cachedBy(
            long session, CompletableFuture<R> reply, Function<R, List<Long>> inodes) {
        return session == 0
                ? reply
                : reply.thenCompose(
                        read -> subscribers.sending(session, inodes.apply(read)).thenApply(ready -> read));
    }

    /**
     * Returns the home cluster for the regular file that the operation may create. Fails before anything is logged, so that a retry of the
     * same operation can succeed.
     */
    private HomeChoice admit(NameOperation request) {
        if (request.getSerializedSize() > OPERATION_BYTES_MAX) {
            throw new FsException(
                    Errno.E2BIG,
                    "operation of " + request.getSerializedSize() + " bytes (expected: <= " + OPERATION_BYTES_MAX
                            + ")");
        }
        if (diskExhausted.getAsBoolean() && grows(request) && state.leads()) {
            throw new FsException(Errno.ENOSPC, "the supernode's disk is full");
        }
        if (isConditional(request)) {
            requireLevel(FeatureLevel.RELEASE_0_3, "conditional changes");
        }
        if (request.getCreate().getPolicySource() != 0) {
            requireLevel(FeatureLevel.RELEASE_0_4, "staging directories with a policy");
        }
        if (!createsRegularFile(request)) {
            return HomeChoice.NONE;
        }
        if (!state.leads()) {
            throw state.notLeader();
        }
        int wanted = request.hasCreate()
                ? request.getCreate().getHomeCluster()
                : request.getCreateUnnamed().getHomeCluster();
        if (wanted != 0) {
            return requestedHome(wanted);
        }
        ClusterId usual = registry.chooseHomeCluster()
                .orElseThrow(() -> new FsException(Errno.EAGAIN, "no cluster has reported a leader yet"));
        return new HomeChoice(
                usual.value(),
                registry.chooseMirroredHome().map(ClusterId::value).orElse(0));
    }

    private void requireLevel(int level, String features) {
        if (state.featureLevel() < level) {
            // A follower's feature level may be out of date.
            if (!state.leads()) {
                throw state.notLeader();
            }
            throw new FsException(Errno.EOPNOTSUPP, features + " require a finalized upgrade: dbfs upgrade finalize");
        }
    }

    /** A directory whose files must have a mirror overrides the request. */
    private HomeChoice requestedHome(int wanted) {
        ServedHomes homes = state.readHere(names -> ServedHomes.of(names.clusters(), names.clusterPairs()));
        boolean isHome = state.readHere(NamesReader::clusters).stream()
                .anyMatch(cluster -> homes.servedBy(new ClusterId(cluster.getId()))
                        .filter(home -> home.value() == wanted)
                        .isPresent());
        if (!isHome) {
            throw new FsException(Errno.EINVAL, "cluster " + wanted + " is not the home of any file");
        }
        return new HomeChoice(
                wanted,
                homes.mirrored().contains(new ClusterId(wanted))
                        ? wanted
                        : registry.chooseMirroredHome().map(ClusterId::value).orElse(0));
    }

    private static boolean isConditional(NameOperation request) {
        return request.getRename().getExpectedTarget() != 0
                || request.getUnlink().getExpectedInode() != 0;
    }

    private static boolean grows(NameOperation request) {
        return request.hasCreate() || request.hasCreateUnnamed() || request.hasLink() || request.hasSetXattr();
    }

    private static boolean createsRegularFile(NameOperation request) {
        return request.hasCreateUnnamed()
                || (request.hasCreate() && request.getCreate().getType() == InodeType.REGULAR);
    }

    @Override
    public void lookup(LookupRequest request, StreamObserver<InodeReply> client) {
        subscribers.subscribeToNames(request.getNamesCachedBy(), List.of(request.getParent()));
        CompletableFuture<InodeReply> found = request.getWithLogPosition() && request.getEpoch() == 0
                ? state.readWithPosition(
                        request.getNamesCachedBy(), (names, at) -> NameReads.lookup(names, request, at))
                : state.readAt(
                        request.getEpoch(), request.getNamesCachedBy(), names -> NameReads.lookup(names, request));
        state.replies()
                .send(
                        () -> "lookup in " + request.getParent(),
                        cachedBy(
                                request.getNamesCachedBy(),
                                found,
                                reply -> List.of(reply.getInode().getId())),
                        InodeReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void getInodes(GetInodesRequest request, StreamObserver<GetInodesReply> client) {
        state.replies()
                .send(
                        () -> "get " + request.getIdsCount() + " inodes",
                        cachedBy(
                                request.getCachedBy(),
                                state.readAt(request.getEpoch(), 0, names -> NameReads.getInodes(names, request)),
                                reply -> reply.getInodesList().stream()
                                        .map(Inode::getId)
                                        .toList()),
                        GetInodesReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void readLink(ReadLinkRequest request, StreamObserver<ReadLinkReply> client) {
        state.replies()
                .send(
                        () -> "readlink " + request.getInode(),
                        state.readAt(request.getEpoch(), 0, names -> NameReads.readLink(names, request)),
                        ReadLinkReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void readDirectory(ReadDirectoryRequest request, StreamObserver<ReadDirectoryReply> client) {
        subscribers.subscribe(request.getWatchedBy(), List.of(request.getDirectory()));
        subscribers.subscribeToNames(request.getNamesCachedBy(), List.of(request.getDirectory()));
        CompletableFuture<ReadDirectoryReply> page = state.readAt(
                request.getEpoch(), request.getNamesCachedBy(), names -> NameReads.readDirectory(names, request));
        state.replies()
                .send(
                        () -> "readdir " + request.getDirectory(),
                        cachedBy(
                                request.getWithInodes() ? request.getNamesCachedBy() : 0,
                                page,
                                reply -> reply.getEntriesList().stream()
                                        .map(DirectoryEntry::getInodeId)
                                        .toList()),
                        ReadDirectoryReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void readSorted(ReadSortedRequest request, StreamObserver<ReadSortedReply> client) {
        state.replies()
                .send(
                        () -> "list " + request.getDirectory(),
                        state.readAt(request.getEpoch(), 0, names -> SortedReads.read(names, request)),
                        ReadSortedReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void getXattr(GetXattrRequest request, StreamObserver<GetXattrReply> client) {
        state.replies()
                .send(
                        () -> "getxattr " + request.getInode(),
                        state.readAt(request.getEpoch(), 0, names -> NameReads.getXattr(names, request)),
                        GetXattrReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void listXattrs(ListXattrsRequest request, StreamObserver<ListXattrsReply> client) {
        state.replies()
                .send(
                        () -> "listxattr " + request.getInode(),
                        state.readAt(request.getEpoch(), 0, names -> NameReads.listXattrs(names, request)),
                        ListXattrsReply.getDefaultInstance(),
                        client);
    }

    /** Whether space will be freed soon: a deleted file is an orphan until no mount holds it open. */
    private static boolean isReleasing(NamespaceRecord namespace) {
        return namespace.getReleasesPending() > 0 || namespace.getOrphans() > 0;
    }

    @Override
    public void setStorageClass(SetStorageClassRequest request, StreamObserver<SetStorageClassReply> client) {
        state.replies()
                .send(
                        "set the storage class of inodes",
                        state.setStorageClass(request)
                                .thenCompose(done ->
                                        subscribers.namesChanged(request.getInodesList(), List.of(), List.of(), 0))
                                .thenApply(notified -> SetStorageClassReply.getDefaultInstance()),
                        SetStorageClassReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void statFilesystem(StatFilesystemRequest request, StreamObserver<StatFilesystemReply> client) {
        state.replies()
                .send(
                        "statfs",
                        state.read(names -> {
                            ClusterCapacity capacity = registry.capacity();
                            return StatFilesystemReply.newBuilder()
                                    .setTotalBytes(capacity.totalBytes())
                                    .setFreeBytes(capacity.freeBytes())
                                    .addAllFreeBytesByReplicas(registry.freeBytesByReplicas())
                                    .addAllClasses(registry.classes())
                                    .setInodes(names.namespace().getInodes())
                                    .setPartial(registry.isPartial(names.clusters().stream()
                                            .map(cluster -> new ClusterId(cluster.getId()))
                                            .toList()))
                                    .setReleasing(isReleasing(names.namespace()))
                                    .build();
                        }),
                        StatFilesystemReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void findNames(FindNamesRequest request, StreamObserver<FindNamesReply> client) {
        state.replies()
                .send(
                        "find names",
                        state.read(names -> NameSearch.find(names, request)),
                        FindNamesReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void listOwned(ListOwnedRequest request, StreamObserver<ListOwnedReply> client) {
        CompletableFuture<Void> shipped =
                request.hasAfter() ? CompletableFuture.completedFuture(null) : state.awaitJournals();
        state.replies()
                .send(
                        () -> "list files of user " + request.getUid(),
                        shipped.thenCompose(done -> state.read(names -> IndexReads.listOwned(names, request))),
                        ListOwnedReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void getPlaces(GetPlacesRequest request, StreamObserver<GetPlacesReply> client) {
        state.replies()
                .send(
                        "get places",
                        state.read(names -> IndexReads.getPlaces(names, request)),
                        GetPlacesReply.getDefaultInstance(),
                        client);
    }
}
