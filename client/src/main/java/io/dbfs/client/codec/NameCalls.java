package io.dbfs.client.codec;

import com.google.protobuf.ByteString;
import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.FilesystemUsage;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.NameOutcome;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.proto.ClassSpace;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.GetXattrRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.ListXattrsRequest;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.ReadDirectoryReply;
import io.dbfs.proto.ReadDirectoryRequest;
import io.dbfs.proto.ReadLinkRequest;
import io.dbfs.proto.StatFilesystemReply;
import io.dbfs.proto.StatFilesystemRequest;
import io.dbfs.rpc.leader.RemoteCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Requests to the supernode's namespace. */
public final class NameCalls {
    private static final ByteString PARENT = ByteString.copyFromUtf8("..");

    private NameCalls() {}

    /** Receives the file capability in a reply. It is only called if the mount is limited to an export. */
    @FunctionalInterface
    public interface Granted {
        void accept(InodeId file, SignedCapability capability);
    }

    /** Applied exactly once, however often it is sent. */
    public static CommandCall<?, NameOutcome> execute(Caller caller, NameCommand command, Granted granted) {
        NameOperation.Builder operation = NameCommandCodec.toProto(caller, command);
        return new CommandCall<>(
                () -> CommandCall.fingerprintOf(operation.clearOp().build()),
                id -> RemoteCall.of(
                        NamesGrpc.getExecuteMethod(),
                        operation.setOp(OperationCodec.toProto(id)).build()),
                io.dbfs.proto.NameOutcome.parser(),
                outcome -> {
                    if (operation.getCreate().getPolicySource() != 0 && !outcome.getPolicySourceUsed()) {
                        throw new FsException(Errno.EOPNOTSUPP, "the supernode's leader runs an earlier release");
                    }
                    pass(outcome.getInode(), outcome.getCapability(), granted);
                    return outcome(outcome);
                });
    }

    /** Sends an idempotent command, which needs no operation id. */
    public static RemoteCall<NameOutcome> executeIdempotent(NameCommand command) {
        return RemoteCall.of(
                        NamesGrpc.getExecuteMethod(),
                        NameCommandCodec.toProto(Caller.ROOT, command).build())
                .map(NameCalls::outcome);
    }

    /** Converts an outcome without a refusal. */
    public static NameOutcome outcome(io.dbfs.proto.NameOutcome outcome) {
        return new NameOutcome(
                outcome.hasInode() ? InodeCodec.identity(outcome.getInode()) : null,
                outcome.getCreated(),
                identities(outcome.getAlsoChangedList()));
    }

    private static void pass(Inode file, ByteString capability, Granted granted) {
        if (!capability.isEmpty()) {
            granted.accept(new InodeId(file.getId()), PlacementCodec.capability(capability));
        }
    }

    private static List<Identity> identities(List<Inode> inodes) {
        List<Identity> identities = new ArrayList<>(inodes.size());
        for (Inode inode : inodes) {
            identities.add(InodeCodec.identity(inode));
        }
        return identities;
    }

    /** {@code cachedBy}: the session that receives invalidations and caches the name; 0 for none. */
    public static RemoteCall<Identity> lookup(
            Caller caller, InodeId parent, Name name, long cachedBy, Granted granted) {
        return lookup(caller, parent, NameCommandCodec.bytes(name), cachedBy, granted);
    }

    /** Looks up a directory's parent; {@code cachedBy} as in {@link #lookup}. */
    public static RemoteCall<Identity> lookupParent(Caller caller, InodeId directory, long cachedBy) {
        return lookup(caller, directory, PARENT, cachedBy, (file, capability) -> {});
    }

    private static RemoteCall<Identity> lookup(
            Caller caller, InodeId parent, ByteString name, long cachedBy, Granted granted) {
        LookupRequest request = LookupRequest.newBuilder()
                .setCaller(NameCommandCodec.toProto(caller))
                .setParent(parent.value())
                .setName(name)
                .setNamesCachedBy(cachedBy)
                .build();
        return RemoteCall.of(NamesGrpc.getLookupMethod(), request).map(reply -> {
            pass(reply.getInode(), reply.getCapability(), granted);
            return InodeCodec.identity(reply.getInode());
        });
    }

    /**
     * Fetches up to 1000 inodes in order, omitting those that do not exist. See {@link #lookup} for {@code cachedBy}.
     */
    public static RemoteCall<List<Identity>> inodes(List<InodeId> inodes, long cachedBy) {
        GetInodesRequest.Builder request = GetInodesRequest.newBuilder().setCachedBy(cachedBy);
        inodes.forEach(inode -> request.addIds(inode.value()));
        return RemoteCall.of(NamesGrpc.getGetInodesMethod(), request.build())
                .map(reply -> identities(reply.getInodesList()));
    }

    /** The target of a symlink. */
    public static RemoteCall<byte[]> readLink(Caller caller, InodeId inode) {
        ReadLinkRequest request = ReadLinkRequest.newBuilder()
                .setCaller(NameCommandCodec.toProto(caller))
                .setInode(inode.value())
                .build();
        return RemoteCall.of(NamesGrpc.getReadLinkMethod(), request)
                .map(reply -> reply.getTarget().toByteArray());
    }

    /**
     * Reads entries of a directory with their identities.
     *
     * @param afterCookie entries after this one; 0 for the start
     * @param limit at most 1000
     * @param cachedBy as in {@link #lookup}
     */
    public static RemoteCall<DirectoryPage> readDirectory(
            Caller caller, InodeId directory, long afterCookie, int limit, long cachedBy) {
        return readDirectory(ReadDirectoryRequest.newBuilder()
                .setCaller(NameCommandCodec.toProto(caller))
                .setDirectory(directory.value())
                .setAfterCookie(afterCookie)
                .setLimit(limit)
                .setWithInodes(true)
                .setNamesCachedBy(cachedBy));
    }

    /**
     * Reads entries of a directory without their identities.
     *
     * @param subscribedBy the session that must acknowledge the next creation of a name here before the creation is acknowledged;
     *     applies once
     * @param cachedBy as in {@link #lookup}
     */
    public static RemoteCall<DirectoryPage> readNames(
            InodeId directory, long afterCookie, int limit, long subscribedBy, long cachedBy) {
        return readDirectory(ReadDirectoryRequest.newBuilder()
                .setDirectory(directory.value())
                .setAfterCookie(afterCookie)
                .setLimit(limit)
                .setWatchedBy(subscribedBy)
                .setNamesCachedBy(cachedBy));
    }

    private static RemoteCall<DirectoryPage> readDirectory(ReadDirectoryRequest.Builder request) {
        boolean withInodes = request.getWithInodes();
        return RemoteCall.of(NamesGrpc.getReadDirectoryMethod(), request.build())
                .map(reply -> page(reply, withInodes));
    }

    /** Converts a reply without a refusal. */
    public static DirectoryPage page(ReadDirectoryReply reply, boolean withInodes) {
        return new DirectoryPage(
                reply.getParent() == 0 ? InodeId.ROOT : new InodeId(reply.getParent()),
                reply.getEntriesList().stream().map(NameCalls::entry).toList(),
                withInodes
                        ? identities(reply.getEntriesList().stream()
                                .map(entry -> entry.getInode())
                                .toList())
                        : List.of(),
                reply.getEnd(),
                reply.getLastCookie());
    }

    private static DirectoryEntry entry(io.dbfs.proto.DirectoryEntry entry) {
        return new DirectoryEntry(
                Name.of(entry.getName().toByteArray()),
                new InodeId(entry.getInodeId()),
                InodeCodec.type(entry.getType()),
                entry.getCookie());
    }

    /** The value of an extended attribute. */
    public static RemoteCall<byte[]> getXattr(Caller caller, InodeId inode, byte[] name) {
        GetXattrRequest request = GetXattrRequest.newBuilder()
                .setCaller(NameCommandCodec.toProto(caller))
                .setInode(inode.value())
                .setName(ByteString.copyFrom(name))
                .build();
        return RemoteCall.of(NamesGrpc.getGetXattrMethod(), request)
                .map(reply -> reply.getValue().toByteArray());
    }

    /** The names of extended attributes. */
    public static RemoteCall<List<byte[]>> listXattrs(Caller caller, InodeId inode) {
        ListXattrsRequest request = ListXattrsRequest.newBuilder()
                .setCaller(NameCommandCodec.toProto(caller))
                .setInode(inode.value())
                .build();
        return RemoteCall.of(NamesGrpc.getListXattrsMethod(), request)
                .map(reply -> reply.getNamesList().stream()
                        .map(ByteString::toByteArray)
                        .toList());
    }

    /** Space and inodes in use. */
    public static RemoteCall<FilesystemUsage> statFilesystem() {
        return RemoteCall.of(NamesGrpc.getStatFilesystemMethod(), StatFilesystemRequest.getDefaultInstance())
                .map(reply -> new FilesystemUsage(
                        reply.getTotalBytes(),
                        reply.getFreeBytes(),
                        reply.getInodes(),
                        reply.getPartial(),
                        reply.getReleasing(),
                        reply.getFreeBytesByReplicasList(),
                        reply.getClassesList().stream()
                                .collect(Collectors.toMap(
                                        ClassSpace::getDiskClassValue, space -> usage(reply, space)))));
    }

    private static FilesystemUsage usage(StatFilesystemReply whole, ClassSpace space) {
        return new FilesystemUsage(
                space.getUsedBytes() + space.getFreeBytes(),
                space.getFreeBytes(),
                whole.getInodes(),
                whole.getPartial(),
                whole.getReleasing(),
                space.getFreeBytesByReplicasList(),
                Map.of());
    }
}
