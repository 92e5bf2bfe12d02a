package io.dbfs.supernode.gateway;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.names.NameReads;
import io.dbfs.names.operation.HomeChoice;
import io.dbfs.proto.FindNamesReply;
import io.dbfs.proto.FindNamesRequest;
import io.dbfs.proto.GetInodesReply;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.GetPlacesReply;
import io.dbfs.proto.GetPlacesRequest;
import io.dbfs.proto.GetXattrReply;
import io.dbfs.proto.GetXattrRequest;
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
import io.dbfs.proto.Refusal;
import io.dbfs.proto.StatFilesystemReply;
import io.dbfs.proto.StatFilesystemRequest;
import io.dbfs.rpc.invalidation.InvalidationSubscribers;
import io.dbfs.supernode.registry.ClusterCapacity;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.supernode.replica.Namespace;
import io.dbfs.supernode.session.OrphanHolders;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Serves operations on names over gRPC. No method blocks. */
public final class NamesService extends NamesGrpc.NamesImplBase {
    /** Far above any valid operation; keeps garbage out of the log. */
    private static final int OPERATION_BYTES_MAX = 1 << 20;

    private final Namespace namespace;
    private final ClusterRegistry registry;
    private final OrphanHolders orphans;
    private final InvalidationSubscribers subscribers;
    private final BooleanSupplier diskExhausted;

    /**
     * @param subscribers receive invalidations
     * @param diskExhausted whether operations that grow the namespace are refused for lack of disk space
     */
    public NamesService(
            Namespace namespace,
            ClusterRegistry registry,
            OrphanHolders orphans,
            InvalidationSubscribers subscribers,
            BooleanSupplier diskExhausted) {
        this.namespace = namespace;
        this.registry = registry;
        this.orphans = orphans;
        this.subscribers = subscribers;
        this.diskExhausted = diskExhausted;
    }

    @Override
    public void execute(NameOperation request, StreamObserver<NameOutcome> client) {
        if (request.hasReleaseOrphans()) {
            NamesReplies.send(
                    orphans.release(request), client, failure -> refused(refusal("release orphans", failure)));
            return;
        }
        CompletableFuture<NameOutcome> outcome;
        try {
            // A client caches the names it changes, so it needs later invalidations.
            subscribers.watchNames(request.getOp().getClient(), NameChanges.directories(request));
            outcome = namespace
                    .execute(request, admit(request))
                    // Invalidate other mounts before the reply, so that they see the change when the client acts on it.
                    .thenCompose(done ->
                            NameChanges.invalidate(subscribers, request, done).thenApply(notified -> done));
        } catch (FsException | NotLeaderException refused) {
            outcome = CompletableFuture.failedFuture(refused);
        }
        NamesReplies.send(
                outcome,
                client,
                failure -> refused(refusal(request.getOperationCase().name(), failure)));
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
        if (diskExhausted.getAsBoolean() && grows(request)) {
            throw new FsException(Errno.ENOSPC, "the supernode's disk is full");
        }
        if (!createsRegularFile(request)) {
            return HomeChoice.NONE;
        }
        if (!namespace.leads()) {
            throw namespace.notLeader();
        }
        ClusterId usual = registry.chooseHomeCluster()
                .orElseThrow(() -> new FsException(Errno.EAGAIN, "no cluster has reported a leader yet"));
        return new HomeChoice(
                usual.value(),
                registry.chooseMirroredHome().map(ClusterId::value).orElse(0));
    }

    private static boolean grows(NameOperation request) {
        return request.hasCreate() || request.hasCreateUnnamed() || request.hasLink() || request.hasSetXattr();
    }

    private static boolean createsRegularFile(NameOperation request) {
        return request.hasCreateUnnamed()
                || (request.hasCreate() && request.getCreate().getType() == InodeType.REGULAR);
    }

    private static NameOutcome refused(Refusal refusal) {
        return NameOutcome.newBuilder().setRefusal(refusal).build();
    }

    @Override
    public void lookup(LookupRequest request, StreamObserver<InodeReply> client) {
        subscribers.watchNames(request.getNamesCachedBy(), List.of(request.getParent()));
        NamesReplies.send(
                request.getWithLogPosition()
                        ? namespace.readWithPosition(
                                request.getNamesCachedBy(), (names, at) -> NameReads.lookup(names, request, at))
                        : namespace.readCurrent(request.getNamesCachedBy(), names -> NameReads.lookup(names, request)),
                client,
                failure -> InodeReply.newBuilder()
                        .setRefusal(refusal("lookup in " + request.getParent(), failure))
                        .build());
    }

    @Override
    public void getInodes(GetInodesRequest request, StreamObserver<GetInodesReply> client) {
        NamesReplies.send(
                namespace.readCurrent(0, names -> NameReads.getInodes(names, request)),
                client,
                failure -> GetInodesReply.newBuilder()
                        .setRefusal(refusal("get " + request.getIdsCount() + " inodes", failure))
                        .build());
    }

    @Override
    public void readLink(ReadLinkRequest request, StreamObserver<ReadLinkReply> client) {
        NamesReplies.send(
                namespace.readCurrent(0, names -> NameReads.readLink(names, request)),
                client,
                failure -> ReadLinkReply.newBuilder()
                        .setRefusal(refusal("readlink " + request.getInode(), failure))
                        .build());
    }

    @Override
    public void readDirectory(ReadDirectoryRequest request, StreamObserver<ReadDirectoryReply> client) {
        subscribers.watch(request.getWatchedBy(), List.of(request.getDirectory()));
        subscribers.watchNames(request.getNamesCachedBy(), List.of(request.getDirectory()));
        NamesReplies.send(
                namespace.readCurrent(request.getNamesCachedBy(), names -> NameReads.readDirectory(names, request)),
                client,
                failure -> ReadDirectoryReply.newBuilder()
                        .setRefusal(refusal("readdir " + request.getDirectory(), failure))
                        .build());
    }

    @Override
    public void getXattr(GetXattrRequest request, StreamObserver<GetXattrReply> client) {
        NamesReplies.send(
                namespace.readCurrent(0, names -> NameReads.getXattr(names, request)),
                client,
                failure -> GetXattrReply.newBuilder()
                        .setRefusal(refusal("getxattr " + request.getInode(), failure))
                        .build());
    }

    @Override
    public void listXattrs(ListXattrsRequest request, StreamObserver<ListXattrsReply> client) {
        NamesReplies.send(
                namespace.readCurrent(0, names -> NameReads.listXattrs(names, request)),
                client,
                failure -> ListXattrsReply.newBuilder()
                        .setRefusal(refusal("listxattr " + request.getInode(), failure))
                        .build());
    }

    /** Whether space will be freed soon: a deleted file is an orphan until no mount holds it open. */
    private static boolean isReleasing(NamespaceRecord namespace) {
        return namespace.getReleasesPending() > 0 || namespace.getOrphans() > 0;
    }

    @Override
    public void statFilesystem(StatFilesystemRequest request, StreamObserver<StatFilesystemReply> client) {
        NamesReplies.send(
                namespace.read(names -> {
                    ClusterCapacity capacity = registry.capacity();
                    return StatFilesystemReply.newBuilder()
                            .setTotalBytes(capacity.totalBytes())
                            .setFreeBytes(capacity.freeBytes())
                            .setInodes(names.namespace().getInodes())
                            .setPartial(registry.isPartial(names.clusters().stream()
                                    .map(cluster -> new ClusterId(cluster.getId()))
                                    .toList()))
                            .setReleasing(isReleasing(names.namespace()))
                            .build();
                }),
                client,
                failure -> StatFilesystemReply.newBuilder()
                        .setRefusal(refusal("statfs", failure))
                        .build());
    }

    @Override
    public void findNames(FindNamesRequest request, StreamObserver<FindNamesReply> client) {
        NamesReplies.send(
                namespace.read(names -> NameSearch.find(names, request)),
                client,
                failure -> FindNamesReply.newBuilder()
                        .setRefusal(refusal("find names", failure))
                        .build());
    }

    @Override
    public void listOwned(ListOwnedRequest request, StreamObserver<ListOwnedReply> client) {
        CompletableFuture<Void> shipped =
                request.hasAfter() ? CompletableFuture.completedFuture(null) : namespace.awaitJournals();
        NamesReplies.send(
                shipped.thenCompose(done -> namespace.read(names -> IndexReads.listOwned(names, request))),
                client,
                failure -> ListOwnedReply.newBuilder()
                        .setRefusal(refusal("list files of user " + request.getUid(), failure))
                        .build());
    }

    @Override
    public void getPlaces(GetPlacesRequest request, StreamObserver<GetPlacesReply> client) {
        NamesReplies.send(
                namespace.read(names -> IndexReads.getPlaces(names, request)),
                client,
                failure -> GetPlacesReply.newBuilder()
                        .setRefusal(refusal("get places", failure))
                        .build());
    }

    private Refusal refusal(String operation, Throwable failure) {
        return namespace.refusal(operation, failure);
    }
}
