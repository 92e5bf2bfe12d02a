package io.dbfs.admin.tree;

import io.dbfs.common.fs.ListingEnd;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.DirectoryPart;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ReadTreeReply;
import io.dbfs.proto.ReadTreeRequest;
import io.dbfs.proto.TreePosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Visits a directory with everything below it, with many directories in each request. The traversal is depth-first, so
 * that it remembers no more than one reply for each level of the tree. An entry that is moved meanwhile may be visited
 * twice, or not at all.
 *
 * @param <T> the visitor's state for a directory
 */
public final class TreeWalk<T> {
    private static final int DIRECTORIES_MAX = 1000;

    /** Receives the entries that a traversal finds. */
    public interface Visitor<T> {
        /** Receives a batch of a directory's entries. A directory may take several calls. */
        void visit(T directory, DirectoryPart part);

        /** Returns what to remember of a subdirectory; its entries follow later. */
        T enter(T directory, DirectoryEntry subdirectory);

        /** Returns whether to visit the entries of a subdirectory. */
        default boolean enters(T directory, DirectoryEntry subdirectory) {
            return true;
        }

        /**
         * Returns whether to visit the entries that a directory gets while it is read. A renamed entry is such an entry, and would be missed
         * otherwise, but the scan then has to catch up with the programs that add them.
         */
        default boolean wantsAddedEntries() {
            return true;
        }
    }

    private record Position<T>(long directory, long afterCookie, ListingEnd end, T context) {
        TreePosition message() {
            return TreePosition.newBuilder()
                    .setDirectory(directory)
                    .setAfterCookie(afterCookie)
                    .build();
        }
    }

    private final TreeServers servers;
    private final Visitor<T> visitor;
    private final Deque<Position<T>> rest = new ArrayDeque<>();

    public TreeWalk(TreeServers servers, Visitor<T> visitor) {
        this.servers = servers;
        this.visitor = visitor;
    }

    /** Visits everything in this directory and below. */
    public void run(Inode directory, T context) {
        rest.push(start(directory.getId(), context));
        while (!rest.isEmpty()) {
            List<Position<T>> asked = new ArrayList<>();
            while (!rest.isEmpty() && asked.size() < DIRECTORIES_MAX) {
                asked.add(rest.pop());
            }
            ReadTreeRequest.Builder request = ReadTreeRequest.newBuilder();
            asked.forEach(position -> request.addFrom(position.message()));
            ReadTreeReply reply = servers.readTree(request.build());
            for (int at = asked.size() - 1; at >= reply.getPartsCount(); at--) {
                rest.push(asked.get(at));
            }
            for (int at = reply.getPartsCount() - 1; at >= 0; at--) {
                take(asked.get(at), reply.getParts(at));
            }
        }
    }

    private Position<T> start(long directory, T context) {
        return new Position<>(
                directory, 0, visitor.wantsAddedEntries() ? ListingEnd.unlimited() : new ListingEnd(), context);
    }

    private static DirectoryPart upTo(ListingEnd end, DirectoryPart part) {
        end.setIfUnknown(part.getDirectory().getLastCookie());
        List<DirectoryEntry> included = part.getEntriesList().stream()
                .takeWhile(entry -> !end.excludes(entry.getCookie()))
                .toList();
        return included.size() == part.getEntriesCount()
                ? part
                : part.toBuilder()
                        .clearEntries()
                        .addAllEntries(included)
                        .setEnd(true)
                        .build();
    }

    private void take(Position<T> position, DirectoryPart received) {
        DirectoryPart part = upTo(position.end(), received);
        visitor.visit(position.context(), part);
        if (!part.getEnd()) {
            long last = part.getEntries(part.getEntriesCount() - 1).getCookie();
            rest.push(new Position<>(position.directory(), last, position.end(), position.context()));
        }
        for (DirectoryEntry entry : part.getEntriesList()) {
            if (entry.hasInode()
                    && entry.getInode().getType() == InodeType.DIRECTORY
                    && visitor.enters(position.context(), entry)) {
                rest.push(start(entry.getInodeId(), visitor.enter(position.context(), entry)));
            }
        }
    }
}
