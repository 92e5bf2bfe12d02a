package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.names.state.Cookies;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ReadSortedReply;
import io.dbfs.proto.ReadSortedRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * Reads a directory in the order of object keys, in which a subdirectory counts as {@code name/}.
 *
 * <p>Entries are stored by name, which is the same order except that a directory {@code a} belongs after {@code a-1} and {@code a.txt}.
 * The scan therefore holds directories back until it has passed their key. Each held name is a prefix of the next, so there are at most
 * 255, and they form a stack.
 */
public final class SortedReads {
    private static final int ENTRIES_MAX = 1000;
    private static final int XATTR_NAMES_MAX = 4;
    private static final int XATTR_BYTES_MAX = 1 << 20;
    private static final ByteString SLASH = ByteString.copyFromUtf8("/");
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private SortedReads() {}

    /** Returns one page; fails with ENOENT or ENOTDIR. */
    public static ReadSortedReply read(NamesReader names, ReadSortedRequest request) {
        if (request.getXattrNamesCount() > XATTR_NAMES_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "xattr names: " + request.getXattrNamesCount() + " (expected: <= " + XATTR_NAMES_MAX + ")");
        }
        Inode parent = names.directory(InodeId.of(request.getDirectory()));
        InodeId directory = new InodeId(parent.getId());
        int limit = request.getLimit() <= 0 ? ENTRIES_MAX : Math.min(request.getLimit(), ENTRIES_MAX);
        // One more than the limit tells whether this is the last page.
        List<EntryRecord> entries = firstEntries(names, directory, request.getFrom(), limit + 1);

        ReadSortedReply.Builder reply =
                ReadSortedReply.newBuilder().setLastCookie(Cookies.last(parent)).setDirectoryEntries(parent.getSize());
        reply.setPlain(request.hasPlainFor()
                && request.getEpoch() == 0
                && DirectorySettings.isPlain(names, directory, request.getPlainFor()));
        long xattrBytes = 0;
        for (int at = 0; at < Math.min(limit, entries.size()) && xattrBytes < XATTR_BYTES_MAX; at++) {
            InodeId id = new InodeId(entries.get(at).getInode());
            Inode inode = names.inode(id).orElseThrow();
            ReadSortedReply.Entry.Builder entry = ReadSortedReply.Entry.newBuilder()
                    .setName(entries.get(at).getName())
                    .setCookie(entries.get(at).getCookie())
                    .setInode(inode);
            for (ByteString name : request.getXattrNamesList()) {
                ByteString value =
                        inode.getHasXattrs() ? names.xattr(id, name).orElse(ByteString.EMPTY) : ByteString.EMPTY;
                entry.addXattrValues(value);
                xattrBytes += value.size();
            }
            reply.addEntries(entry.build());
        }
        return reply.setEnd(reply.getEntriesCount() == entries.size()).build();
    }

    /** Returns at least {@code count} entries, or all that remain. */
    private static List<EntryRecord> firstEntries(NamesReader names, InodeId directory, ByteString from, int count) {
        List<EntryRecord> sorted = new ArrayList<>();
        Deque<EntryRecord> held = heldAt(names, directory, from);
        names.entriesFrom(directory, from, entry -> {
            while (!held.isEmpty() && ORDER.compare(held.element().getName().concat(SLASH), entry.getName()) < 0) {
                sorted.add(held.pop());
            }
            if (entry.getType() == InodeType.DIRECTORY) {
                held.push(entry);
            } else {
                sorted.add(entry);
            }
            return sorted.size() < count;
        });
        if (sorted.size() < count) {
            sorted.addAll(held);
        }
        return sorted;
    }

    /** Returns the directories whose name is before {@code from} but whose key is not. */
    private static Deque<EntryRecord> heldAt(NamesReader names, InodeId directory, ByteString from) {
        Deque<EntryRecord> held = new ArrayDeque<>();
        for (int length = 1; length < from.size() && length <= Name.MAX_BYTES; length++) {
            ByteString name = from.substring(0, length);
            if (ORDER.compare(name.concat(SLASH), from) >= 0) {
                names.entry(directory, name)
                        .filter(entry -> entry.getType() == InodeType.DIRECTORY)
                        .ifPresent(held::push);
            }
        }
        return held;
    }
}
