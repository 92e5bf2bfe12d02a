package io.dbfs.supernode.namespace;

import com.google.protobuf.MessageLite;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.names.NameReads;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.FindNamesReply;
import io.dbfs.proto.FindNamesRequest;
import io.dbfs.proto.GetInodesReply;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.GetPlacesReply;
import io.dbfs.proto.GetPlacesRequest;
import io.dbfs.proto.GetXattrReply;
import io.dbfs.proto.GetXattrRequest;
import io.dbfs.proto.InodeReply;
import io.dbfs.proto.ListOwnedReply;
import io.dbfs.proto.ListOwnedRequest;
import io.dbfs.proto.ListXattrsReply;
import io.dbfs.proto.ListXattrsRequest;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesGrpc;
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
import io.dbfs.raft.Replies;
import io.dbfs.supernode.export.ExportScope;
import io.dbfs.supernode.export.ExportScope.Holder;
import io.dbfs.supernode.export.ExportedChange;
import io.dbfs.supernode.group.SupernodeState;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/**
 * Serves operations on names to callers that are limited to an export: checks each request, and passes it on. Requests of other callers
 * cost nothing more. A directory that is moved out of the export while a request is served may still be reached by it. No method blocks.
 */
public final class ExportedNames extends NamesGrpc.NamesImplBase {

    private final SupernodeState state;
    private final NamesService service;
    private final Backstop backstop;

    public ExportedNames(SupernodeState state, NamesService service, Backstop backstop) {
        this.backstop = backstop;
        this.state = state;
        this.service = service;
    }

    private interface Check<Q> {
        /** Returns the request to serve; fails with an FsException if it is refused. */
        Q apply(ExportScope scope, NamesReader names, Q request);
    }

    private <Q, A extends MessageLite> void serve(
            Q request,
            long epoch,
            Check<Q> check,
            BiConsumer<Q, StreamObserver<A>> method,
            StreamObserver<A> client,
            A prototype) {
        Optional<Holder> holder = ExportScope.holder();
        if (holder.isEmpty()) {
            method.accept(request, client);
            return;
        }
        CompletableFuture<Void> _ = state.readAt(
                        epoch, 0, names -> check.apply(holder.get().in(names), names, request))
                .handle((admitted, failure) -> {
                    if (failure == null) {
                        method.accept(admitted, client);
                    } else {
                        Replies.send(Refusals.reply(prototype, state.replies().refusal("export", failure)), client);
                    }
                    return null;
                });
    }

    /** The request is about this inode alone. */
    private static <Q> Check<Q> within(ToLongFunction<Q> inode) {
        return (scope, names, request) -> {
            scope.require(inode.applyAsLong(request));
            return request;
        };
    }

    @Override
    public void execute(NameOperation request, StreamObserver<NameOutcome> client) {
        Check<NameOperation> check = (scope, names, asked) -> {
            NameOperation admitted = ExportedChange.admit(scope, names, asked);
            backstop.admit(scope, names, admitted);
            return admitted;
        };
        serve(request, 0, check, service::execute, client, NameOutcome.getDefaultInstance());
    }

    @Override
    public void lookup(LookupRequest request, StreamObserver<InodeReply> client) {
        serve(
                request,
                request.getEpoch(),
                (scope, names, asked) -> {
                    scope.requireSession(asked.getNamesCachedBy());
                    scope.require(asked.getParent());
                    // The directory of the export is its own parent, as the root of the tree is.
                    boolean leadsOut = asked.getName().equals(NameReads.PARENT) && scope.isRoot(asked.getParent());
                    return leadsOut ? asked.toBuilder().setName(NameReads.SELF).build() : asked;
                },
                service::lookup,
                client,
                InodeReply.getDefaultInstance());
    }

    /** Inodes outside of the export are left out, as if they did not exist. */
    @Override
    public void getInodes(GetInodesRequest request, StreamObserver<GetInodesReply> client) {
        serve(
                request,
                request.getEpoch(),
                (scope, names, asked) -> {
                    scope.requireSession(asked.getCachedBy());
                    return asked.toBuilder()
                            .clearIds()
                            .addAllIds(asked.getIdsList().stream()
                                    .filter(id -> id != 0 && scope.contains(new InodeId(id)))
                                    .toList())
                            .build();
                },
                service::getInodes,
                client,
                GetInodesReply.getDefaultInstance());
    }

    @Override
    public void readLink(ReadLinkRequest request, StreamObserver<ReadLinkReply> client) {
        serve(
                request,
                request.getEpoch(),
                within(ReadLinkRequest::getInode),
                service::readLink,
                client,
                ReadLinkReply.getDefaultInstance());
    }

    @Override
    public void readDirectory(ReadDirectoryRequest request, StreamObserver<ReadDirectoryReply> client) {
        serve(
                request,
                request.getEpoch(),
                (scope, names, asked) -> {
                    scope.requireSession(asked.getWatchedBy());
                    scope.requireSession(asked.getNamesCachedBy());
                    scope.require(asked.getDirectory());
                    return asked;
                },
                service::readDirectory,
                client,
                ReadDirectoryReply.getDefaultInstance());
    }

    @Override
    public void getXattr(GetXattrRequest request, StreamObserver<GetXattrReply> client) {
        serve(
                request,
                request.getEpoch(),
                within(GetXattrRequest::getInode),
                service::getXattr,
                client,
                GetXattrReply.getDefaultInstance());
    }

    @Override
    public void listXattrs(ListXattrsRequest request, StreamObserver<ListXattrsReply> client) {
        serve(
                request,
                request.getEpoch(),
                within(ListXattrsRequest::getInode),
                service::listXattrs,
                client,
                ListXattrsReply.getDefaultInstance());
    }

    // The following methods are the same for all callers, or unavailable to limited ones (see limited_mounts in
    // names.proto).

    @Override
    public void setStorageClass(SetStorageClassRequest request, StreamObserver<SetStorageClassReply> client) {
        // Only administrators may call this, and they are never limited to an export.
        service.setStorageClass(request, client);
    }

    @Override
    public void statFilesystem(StatFilesystemRequest request, StreamObserver<StatFilesystemReply> client) {
        service.statFilesystem(request, client);
    }

    @Override
    public void findNames(FindNamesRequest request, StreamObserver<FindNamesReply> client) {
        service.findNames(request, client);
    }

    @Override
    public void readSorted(ReadSortedRequest request, StreamObserver<ReadSortedReply> client) {
        service.readSorted(request, client);
    }

    @Override
    public void listOwned(ListOwnedRequest request, StreamObserver<ListOwnedReply> client) {
        service.listOwned(request, client);
    }

    @Override
    public void getPlaces(GetPlacesRequest request, StreamObserver<GetPlacesReply> client) {
        service.getPlaces(request, client);
    }

    /** Refuses an operation that an export allows, but its quota does not. */
    @FunctionalInterface
    public interface Backstop {
        void admit(ExportScope scope, NamesReader names, NameOperation operation);
    }
}
