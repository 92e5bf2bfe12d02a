package io.dbfs.services;

import com.google.protobuf.ByteString;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.concurrent.FairShares;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.files.FileInfo;
import io.dbfs.files.SearchReply;
import io.dbfs.files.SearchRequest;
import io.dbfs.proto.FindReply;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.Viewer;
import io.dbfs.services.file.Cancellation;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.PathWalker;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.services.path.VisiblePaths;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.zip.CRC32;

/**
 * Finds files by name, owner, size, time or tags, limited to those that the caller could find by directory traversal.
 * Thread-safe; blocks.
 */
final class FileSearch implements AutoCloseable {
    /** Searches at the same time: half of the gateway's threads. */
    static final int RUNNING_MAX = 32;
    /** The maximum number of index pages that one reply reads. */
    static final int PAGES_MAX = 10;

    private static final int DEFAULT_LIMIT = 100;
    private static final int LIMIT_MAX = 1000;

    /** A reply ends with the file at which it reaches this size. */
    private static final int REPLY_BYTES = 1 << 20;

    private final FileSystem fileSystem;
    private final FileStore files;
    private final SearchClient index;
    private final Permissions permissions;
    private final PathWalker walker;
    private final FairShares<Integer> running = new FairShares<>("searches on this gateway", RUNNING_MAX);

    /** @param index is closed with this */
    FileSearch(FileSystem fileSystem, FileStore files, SearchClient index) {
        this.fileSystem = fileSystem;
        this.files = files;
        this.index = index;
        permissions = new Permissions(fileSystem);
        walker = new PathWalker(fileSystem, permissions);
    }

    /**
     * Returns one page of results, as described in files.proto.
     *
     * @throws io.dbfs.common.FsException EINVAL if the request is invalid; the errors of opendir(3) for the directory;
     *     EAGAIN if too many searches are running or the index is being built; ETIMEDOUT if no supernode responds in
     *     time or the search takes too long
     */
    SearchReply find(ServiceUser user, SearchRequest request) {
        int limit = limit(request);
        FindRequest.Builder search = FindRequest.newBuilder()
                .setQuery(FileConditions.of(request))
                .setOrder(FileConditions.order(request.getOrder()))
                .setDescending(request.getDescending());
        running.acquire(user.uid());
        try {
            VisiblePaths paths = files.visiblePaths(
                    user, request.getBelow().isEmpty() ? new FilePath(List.of()) : FilePath.parse(request.getBelow()));
            if (!paths.top().equals(InodeId.ROOT)) {
                search.getQueryBuilder().setBelow(paths.top().value());
            }
            // Only users who may read a file may see its tags or learn that it has any.
            Predicate<Attributes> condition =
                    inode -> request.getTagsCount() == 0 || permissions.allows(user, inode, Permissions.READ);
            return find(user, request, search.build(), limit, new FoundFiles(fileSystem, walker, paths, condition));
        } finally {
            running.release(user.uid());
        }
    }

    private static int limit(SearchRequest request) {
        int limit = request.getLimit() == 0 ? DEFAULT_LIMIT : request.getLimit();
        if (limit < 1 || limit > LIMIT_MAX) {
            throw FileConditions.invalid(
                    "limit: " + Integer.toUnsignedString(limit) + " (expected: 1 to " + LIMIT_MAX + ")");
        }
        return limit;
    }

    /** Reads further index pages while most results are hidden from this user. */
    private SearchReply find(
            ServiceUser user, SearchRequest request, FindRequest search, int limit, FoundFiles described) {
        ByteString position =
                request.getCursor().isEmpty() ? ByteString.EMPTY : FileSearchCursor.parse(search, request.getCursor());
        List<FileInfo> found = new ArrayList<>();
        int room = REPLY_BYTES;
        for (int pages = 0; pages < PAGES_MAX && found.size() * 2 < limit && room > 0; pages++) {
            Cancellation.check();
            FindRequest.Builder page = search.toBuilder()
                    .setLimit(limit - found.size())
                    .setAfter(position)
                    .setFresh(request.getFresh() && pages == 0);
            if (!user.isRoot()) {
                page.setViewer(Viewer.newBuilder().setUid(user.uid()).addAllGids(user.groups()));
            }
            FindReply reply = index.find(page.build());
            FoundFiles.Described files = described.describe(reply.getNamesList(), room);
            while (files.names() < reply.getNamesCount()) {
                // The index gives a position only for the end of a page, so ask for a page that fits.
                reply = index.find(page.setLimit(files.names()).setFresh(false).build());
                files = described.describe(reply.getNamesList(), room);
            }
            found.addAll(files.files());
            room -= files.bytes();
            position = reply.getNext();
            if (position.isEmpty()) {
                break;
            }
        }
        return SearchReply.newBuilder()
                .addAllFiles(found)
                .setNext(position.isEmpty() ? "" : FileSearchCursor.format(search, position))
                .build();
    }

    @Override
    public void close() {
        index.close();
    }

    /**
     * An opaque cursor for the end of a search page. It consists of a version letter followed, in Base64, by a checksum
     * of the search and the position in the index.
     */
    private static final class FileSearchCursor {
        private static final String VERSION = "S";
        private static final int SHOWN_MAX = 40;

        private FileSearchCursor() {}

        /** @param search conditions and order alone */
        static String format(FindRequest search, ByteString position) {
            ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + position.size());
            bytes.putInt(checksum(search)).put(position.asReadOnlyByteBuffer());
            return VERSION + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
        }

        /**
         * The index's position.
         *
         * @param search as in {@link #format}
         * @throws FsException EINVAL if it is no cursor, or that of another search
         */
        static ByteString parse(FindRequest search, String text) {
            try {
                if (!text.startsWith(VERSION)) {
                    throw new IllegalArgumentException("version");
                }
                ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text.substring(1)));
                if (bytes.remaining() <= Integer.BYTES || bytes.getInt() != checksum(search)) {
                    throw new IllegalArgumentException("of another search");
                }
                return ByteString.copyFrom(bytes);
            } catch (IllegalArgumentException e) {
                String shown = text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "..." : text;
                throw new FsException(
                        Errno.EINVAL,
                        "cursor: '" + shown
                                + "' (expected: `next` of a reply to a search with the same conditions and order)");
            }
        }

        private static int checksum(FindRequest search) {
            CRC32 checksum = new CRC32();
            checksum.update(search.toByteArray());
            return (int) checksum.getValue();
        }
    }
}
