package io.dbfs.client.codec;

import com.google.protobuf.ByteString;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.SnapshotDirectory;
import io.dbfs.client.model.SnapshotInfo;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.GetXattrRequest;
import io.dbfs.proto.KeepTemporarySnapshotRequest;
import io.dbfs.proto.ListSnapshotsRequest;
import io.dbfs.proto.ListXattrsRequest;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.OpenRequest;
import io.dbfs.proto.ReadDirectoryRequest;
import io.dbfs.proto.ReadLinkRequest;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotsGrpc;
import io.dbfs.proto.StatRequest;
import io.dbfs.rpc.leader.RemoteCall;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The requests that list snapshots and read from them. */
public final class SnapshotCalls {
    private SnapshotCalls() {}

    /**
     * Lists the snapshots that contain a directory, oldest first.
     *
     * @param name only the snapshot with this name; empty for any
     * @param newest at most this many; 0 for all
     */
    public static RemoteCall<List<SnapshotDirectory>> list(
            InodeId directory, String name, Optional<Instant> before, int newest) {
        ListSnapshotsRequest.Builder request = ListSnapshotsRequest.newBuilder()
                .setDirectory(directory.value())
                .setName(name)
                .setNewest(newest);
        before.ifPresent(time -> request.setBeforeNanos(TimeUnit.SECONDS.toNanos(time.getEpochSecond())));
        return RemoteCall.of(SnapshotsGrpc.getListSnapshotsMethod(), request.build())
                .map(reply -> IntStream.range(0, reply.getSnapshotsCount())
                        .mapToObj(at -> new SnapshotDirectory(
                                info(reply.getSnapshots(at)), InodeCodec.identity(reply.getDirectories(at))))
                        .toList())
                .ifUnimplemented(List::of);
    }

    /** See {@link io.dbfs.common.fs.SnapshotAccess#usesSmallNumbers}. */
    public static RemoteCall<Boolean> usesSmallNumbers(InodeId root) {
        ListSnapshotsRequest request = ListSnapshotsRequest.newBuilder()
                .setDirectory(root.value())
                .setNewest(1)
                .build();
        return RemoteCall.of(SnapshotsGrpc.getListSnapshotsMethod(), request)
                .map(reply -> reply.getSmallInodeNumbers());
    }

    /** Finds a directory in the snapshot that a name or a time refers to. */
    public static RemoteCall<Optional<SnapshotDirectory>> find(InodeId directory, String reference, Instant now) {
        Optional<Instant> end = SnapshotNames.endOf(reference, now.atZone(ZoneId.systemDefault()));
        return list(directory, end.isPresent() ? "" : reference, end, 1)
                .map(found -> found.stream().findFirst());
    }

    /** Creates a temporary snapshot if the epoch is 0, and deletes it if the lifetime is 0. */
    public static RemoteCall<SnapshotInfo> keepTemporary(long epoch, Duration lifetime, long requestId) {
        KeepTemporarySnapshotRequest request = KeepTemporarySnapshotRequest.newBuilder()
                .setEpoch(epoch)
                .setKeepSeconds((int) lifetime.toSeconds())
                .setRequestId(requestId)
                .build();
        return RemoteCall.of(SnapshotsGrpc.getKeepTemporarySnapshotMethod(), request)
                .map(reply -> info(reply.getSnapshot()))
                .ifUnimplemented(() -> {
                    throw new FsException(
                            Errno.EOPNOTSUPP, "the supernode runs a release without snapshots; upgrade it first");
                });
    }

    private static SnapshotInfo info(Snapshot snapshot) {
        return new SnapshotInfo(
                snapshot.getEpoch(), snapshot.getName(), Instant.EPOCH.plusNanos(snapshot.getTimeNanos()));
    }

    /** Looks up a name, which may be "." or "..". */
    public static RemoteCall<Identity> lookup(long epoch, InodeId parent, byte[] name) {
        LookupRequest request = LookupRequest.newBuilder()
                .setEpoch(epoch)
                .setParent(parent.value())
                .setName(ByteString.copyFrom(name))
                .build();
        return RemoteCall.of(NamesGrpc.getLookupMethod(), request).map(reply -> InodeCodec.identity(reply.getInode()));
    }

    public static RemoteCall<Optional<Identity>> inode(long epoch, InodeId inode) {
        GetInodesRequest request = GetInodesRequest.newBuilder()
                .setEpoch(epoch)
                .addIds(inode.value())
                .build();
        return RemoteCall.of(NamesGrpc.getGetInodesMethod(), request)
                .map(reply -> reply.getInodesList().stream().findFirst().map(InodeCodec::identity));
    }

    public static RemoteCall<DirectoryPage> readDirectory(long epoch, InodeId directory, long afterCookie, int limit) {
        ReadDirectoryRequest request = ReadDirectoryRequest.newBuilder()
                .setEpoch(epoch)
                .setDirectory(directory.value())
                .setAfterCookie(afterCookie)
                .setLimit(limit)
                .setWithInodes(true)
                .build();
        return RemoteCall.of(NamesGrpc.getReadDirectoryMethod(), request)
                .map(reply -> NameCalls.page(reply, /* withInodes= */ true));
    }

    public static RemoteCall<byte[]> readLink(long epoch, InodeId inode) {
        ReadLinkRequest request = ReadLinkRequest.newBuilder()
                .setEpoch(epoch)
                .setInode(inode.value())
                .build();
        return RemoteCall.of(NamesGrpc.getReadLinkMethod(), request)
                .map(reply -> reply.getTarget().toByteArray());
    }

    public static RemoteCall<byte[]> getXattr(long epoch, InodeId inode, byte[] name) {
        GetXattrRequest request = GetXattrRequest.newBuilder()
                .setEpoch(epoch)
                .setInode(inode.value())
                .setName(ByteString.copyFrom(name))
                .build();
        return RemoteCall.of(NamesGrpc.getGetXattrMethod(), request)
                .map(reply -> reply.getValue().toByteArray());
    }

    public static RemoteCall<List<byte[]>> listXattrs(long epoch, InodeId inode) {
        ListXattrsRequest request = ListXattrsRequest.newBuilder()
                .setEpoch(epoch)
                .setInode(inode.value())
                .build();
        return RemoteCall.of(NamesGrpc.getListXattrsMethod(), request)
                .map(reply -> reply.getNamesList().stream()
                        .map(ByteString::toByteArray)
                        .toList());
    }

    public static RemoteCall<List<ContentsAttributes>> stat(
            long epoch, List<InodeId> files, List<SignedCapability> capabilities) {
        StatRequest.Builder request =
                StatRequest.newBuilder().setEpoch(epoch).addAllCapabilities(CapabilityCalls.all(capabilities));
        files.forEach(file -> request.addInodes(file.value()));
        return RemoteCall.of(ContentsGrpc.getStatMethod(), request.build())
                .map(reply ->
                        reply.getFilesList().stream().map(InodeCodec::contents).toList());
    }

    public static RemoteCall<FileExtents> open(
            long epoch, InodeId file, int extentsMax, List<SignedCapability> capabilities) {
        OpenRequest request = OpenRequest.newBuilder()
                .setEpoch(epoch)
                .setInode(file.value())
                .setExtentLimit(extentsMax)
                .setCapability(CapabilityCalls.one(capabilities))
                .build();
        return RemoteCall.of(ContentsGrpc.getOpenMethod(), request).map(ExtentCodec::extents);
    }

    public static RemoteCall<FileExtents> extents(
            long epoch, InodeId file, long offset, long length, int extentsMax, List<SignedCapability> capabilities) {
        GetExtentsRequest request = GetExtentsRequest.newBuilder()
                .setEpoch(epoch)
                .setInode(file.value())
                .setOffset(offset)
                .setLength(length)
                .setExtentLimit(extentsMax)
                .setCapability(CapabilityCalls.one(capabilities))
                .build();
        return RemoteCall.of(ContentsGrpc.getGetExtentsMethod(), request).map(ExtentCodec::extents);
    }
}
