package io.dbfs.client.codec;

import com.google.protobuf.ByteString;
import io.dbfs.client.model.DirectoryPlace;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.OwnedPage;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.OwnerIndex.Position;
import io.dbfs.proto.GetPlacesReply;
import io.dbfs.proto.GetPlacesRequest;
import io.dbfs.proto.ListOwnedRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.OwnedPosition;
import io.dbfs.rpc.leader.RemoteCall;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Requests to the supernode's index of names. They fail with EBUSY while it is incomplete. */
public final class IndexCalls {
    private IndexCalls() {}

    /** Lists up to 1000 names of inodes that a user owns, starting after a position. */
    public static RemoteCall<OwnedPage> listOwned(int uid, Optional<Position> after) {
        ListOwnedRequest.Builder request = ListOwnedRequest.newBuilder().setUid(uid);
        after.ifPresent(position -> request.setAfter(OwnedPosition.newBuilder()
                .setInode(position.inode())
                .setDirectory(position.directory())
                .setCookie(position.cookie())
                .setLastInode(position.lastInode())));
        return RemoteCall.of(NamesGrpc.getListOwnedMethod(), request.build())
                .map(reply -> new OwnedPage(
                        reply.getNamesList().stream()
                                .map(owned -> new EntryName(new InodeId(owned.getDirectory()), name(owned.getName())))
                                .toList(),
                        reply.getNamesList().stream()
                                .map(owned -> InodeCodec.identity(owned.getInode()))
                                .toList(),
                        reply.hasNext() ? Optional.of(position(reply.getNext())) : Optional.empty()));
    }

    private static Position position(OwnedPosition position) {
        return new Position(
                position.getInode(), position.getDirectory(), position.getCookie(), position.getLastInode());
    }

    /** Looks up the parent and name of up to 1000 directories and of their ancestors. */
    public static RemoteCall<List<DirectoryPlace>> places(Set<InodeId> directories) {
        GetPlacesRequest.Builder request = GetPlacesRequest.newBuilder();
        directories.forEach(directory -> request.addDirectories(directory.value()));
        return RemoteCall.of(NamesGrpc.getGetPlacesMethod(), request.build())
                .map(reply ->
                        reply.getPlacesList().stream().map(IndexCalls::place).toList());
    }

    private static DirectoryPlace place(GetPlacesReply.Place place) {
        return new DirectoryPlace(
                InodeCodec.identity(place.getDirectory()),
                new InodeId(place.getDirectory().getParent()),
                place.getName().isEmpty() ? Optional.empty() : Optional.of(name(place.getName())));
    }

    private static Name name(ByteString bytes) {
        return Name.of(bytes.toByteArray());
    }
}
