package io.dbfs.supernode.namespace;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.IndexedNames.NamedInode;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTables.Link;
import io.dbfs.proto.GetPlacesReply;
import io.dbfs.proto.GetPlacesRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.ListOwnedReply;
import io.dbfs.proto.ListOwnedRequest;
import io.dbfs.proto.NameIndexRecord;
import io.dbfs.proto.OwnedPosition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Requests that the index of names answers. Failures are {@link FsException}s. */
final class IndexReads {
    static final int LIMIT_MAX = 1000;
    /** Directories in one reply. */
    static final int PLACES_MAX = 5000;

    private IndexReads() {}

    static ListOwnedReply listOwned(NamesReader names, ListOwnedRequest request) {
        requireComplete(names);
        int limit = request.getLimit() == 0 ? LIMIT_MAX : Math.min(LIMIT_MAX, Math.max(1, request.getLimit()));
        OwnedPosition after = request.getAfter();
        long lastInode =
                after.getLastInode() != 0 ? after.getLastInode() : names.index().lastOwned(request.getUid());
        List<NamedInode> owned = names
                .index()
                .ownedAfter(
                        request.getUid(), new Link(after.getInode(), after.getDirectory(), after.getCookie()), limit)
                .stream()
                .takeWhile(name -> name.link().inode() <= lastInode)
                .toList();
        ListOwnedReply.Builder reply = ListOwnedReply.newBuilder();
        owned.forEach(name -> reply.addNamesBuilder()
                .setInode(name.inode())
                .setDirectory(name.link().directory())
                .setName(name.name()));
        if (owned.size() == limit) {
            Link last = owned.get(limit - 1).link();
            reply.getNextBuilder()
                    .setLastInode(lastInode)
                    .setInode(last.inode())
                    .setDirectory(last.directory())
                    .setCookie(last.cookie());
        }
        return reply.build();
    }

    /** Fails with EBUSY because indexing may take long, and clients would keep retrying after EAGAIN. */
    private static void requireComplete(NamesReader names) {
        NameIndexRecord progress = names.index().progress();
        if (!progress.getComplete()) {
            throw new FsException(
                    Errno.EBUSY,
                    "names of the previous release are still being indexed: " + progress.getEntries() + " of about "
                            + names.namespace().getInodes());
        }
    }

    static GetPlacesReply getPlaces(NamesReader names, GetPlacesRequest request) {
        if (request.getDirectoriesCount() > LIMIT_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "directories: " + request.getDirectoriesCount() + " (expected: <= " + LIMIT_MAX + ")");
        }
        requireComplete(names);
        GetPlacesReply.Builder reply = GetPlacesReply.newBuilder();
        if (request.hasLinksAfter()) {
            reply.setLinks(links(names, request.getLinksAfter()));
        }
        // The requested directories come first, followed by their ancestors.
        Deque<Long> next = new ArrayDeque<>(request.getDirectoriesList());
        Set<Long> seen = new HashSet<>();
        while (!next.isEmpty() && reply.getPlacesCount() < PLACES_MAX) {
            long directory = next.remove();
            if (directory != 0 && seen.add(directory)) {
                next.add(addPlace(names, new InodeId(directory), reply));
            }
        }
        return reply.build();
    }

    private static GetPlacesReply.Links links(NamesReader names, OwnedPosition after) {
        Link start = new Link(after.getInode(), after.getDirectory(), after.getCookie());
        List<NamedInode> found = names.inode(InodeId.of(after.getInode()))
                .map(inode -> names.index().namesAfter(inode, start, LIMIT_MAX))
                .orElse(List.of());
        GetPlacesReply.Links.Builder links = GetPlacesReply.Links.newBuilder();
        found.forEach(name ->
                links.addNamesBuilder().setDirectory(name.link().directory()).setName(name.name()));
        if (found.size() == LIMIT_MAX) {
            Link last = found.get(LIMIT_MAX - 1).link();
            links.setNext(after.toBuilder().setDirectory(last.directory()).setCookie(last.cookie()));
        }
        return links.build();
    }

    /** Adds a directory if it exists, and returns the one above it, otherwise 0. */
    private static long addPlace(NamesReader names, InodeId id, GetPlacesReply.Builder reply) {
        Optional<Inode> directory = names.inode(id);
        Optional<ByteString> name =
                id.equals(InodeId.ROOT) ? Optional.of(ByteString.EMPTY) : directory.flatMap(names.index()::name);
        if (directory.isEmpty() || name.isEmpty()) {
            return 0;
        }
        reply.addPlacesBuilder().setDirectory(directory.get()).setName(name.get());
        return directory.get().getParent();
    }
}
