package io.dbfs.names.state;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.NamesTables.Link;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameIndexRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Leads from inodes back to their names, and from users to their inodes. Since feature level 1; {@link IndexedNames} reads it.
 *
 * <p>An inode's record has the place of one name, so that most names cost no record here. Further hard links are {@link
 * NamesTables#LINKS}. An inode is listed with its owner while its record has a name. Incomplete uploads count as unnamed.
 *
 * <p>Names of an earlier release are added later, by {@link #extend}. Until then they are treated like unknown ones: an inode may have
 * names and yet none in its record.
 */
public final class NameIndex {
    private NameIndex() {}

    /** The index of a new feature level: complete if there are no names yet. */
    public static void begin(Transaction state) {
        if (new NamesReader(state).namespace().getLastInode() == 0) {
            NamesTables.NAME_INDEX.put(
                    state, NameIndexRecord.newBuilder().setComplete(true).build());
        }
    }

    /** Adds a name of an inode to the index. Idempotent. */
    static void add(NamesTransaction transaction, InodeId id, long directory, long cookie) {
        if (!keeps(transaction, directory)) {
            return;
        }
        Inode.Builder inode = transaction.edit(id);
        if (inode.getCookie() == 0) {
            inode.setParent(directory).setCookie(cookie);
        } else if (!isFirst(inode, directory, cookie)) {
            NamesTables.LINKS.add(transaction.state(), new Link(id.value(), directory, cookie));
        }
    }

    /** An inode is about to lose this name, which its link count still includes. */
    static void remove(NamesTransaction transaction, InodeId id, long directory, long cookie) {
        if (!keeps(transaction, directory)) {
            return;
        }
        Inode.Builder inode = transaction.edit(id);
        boolean wasFirst = isFirst(inode, directory, cookie);
        forget(transaction, inode, directory, cookie);
        if (wasFirst && mayHaveLinks(inode)) {
            NamesTables.LINKS
                    .first(transaction.state(), new Link(id.value(), 0, 0), 1)
                    .ifPresent(next -> {
                        NamesTables.LINKS.remove(transaction.state(), next);
                        inode.setParent(next.directory()).setCookie(next.cookie());
                    });
        }
    }

    /**
     * An inode is about to get a name in {@code newDirectory} instead of this one. As {@link #remove}, but no other name has to be found
     * for its record.
     */
    public static void move(
            NamesTransaction transaction, Inode.Builder inode, long directory, long cookie, long newDirectory) {
        if (!keeps(transaction, newDirectory)) {
            remove(transaction, new InodeId(inode.getId()), directory, cookie);
        } else if (keeps(transaction, directory)) {
            forget(transaction, inode, directory, cookie);
        }
    }

    private static void forget(NamesTransaction transaction, Inode.Builder inode, long directory, long cookie) {
        if (isFirst(inode, directory, cookie)) {
            inode.clearCookie();
            if (inode.getType() != InodeType.DIRECTORY) {
                inode.clearParent();
            }
        } else if (mayHaveLinks(inode)) {
            NamesTables.LINKS.remove(transaction.state(), new Link(inode.getId(), directory, cookie));
        }
    }

    private static boolean keeps(NamesTransaction transaction, long directory) {
        return transaction.decidesLocally() && directory != InodeId.TRANSFERS.value();
    }

    private static boolean isFirst(Inode.Builder inode, long directory, long cookie) {
        return inode.getCookie() == cookie && inode.getParent() == directory;
    }

    /** The link count of a directory is that of its subdirectories. */
    private static boolean mayHaveLinks(Inode.Builder inode) {
        return inode.getLinkCount() > 1 && inode.getType() != InodeType.DIRECTORY;
    }

    /** The key that lists an inode with its owner; null if it is not listed. */
    static @Nullable Pair ownerKey(Inode.Builder inode) {
        return inode.getCookie() == 0 ? null : new Pair(Integer.toUnsignedLong(inode.getUid()), inode.getId());
    }

    /**
     * Lists an inode with its owner as it is after a command.
     *
     * @param before its key before the command
     */
    static void listWithOwner(Transaction state, @Nullable Pair before, Inode.Builder inode) {
        Pair after = ownerKey(inode);
        if (before != null && after != null && before.first() == after.first()) {
            return;
        }
        if (before != null) {
            NamesTables.OWNED.remove(state, before);
        }
        if (after != null) {
            NamesTables.OWNED.add(state, after);
        }
    }

    /** Adds at most {@code names} names of an earlier release, in the order of directories. Returns whether none is left. */
    public static boolean extend(NamesTransaction transaction, int names) {
        NameIndexRecord before = progress(transaction.state());
        if (before.getComplete() || !transaction.decidesLocally()) {
            return before.getComplete();
        }
        int limit = Math.max(1, Math.min(names, NamesLimits.INDEXED_NAMES_MAX));
        List<Found> next = after(transaction.state(), before, limit);
        next.forEach(found ->
                add(transaction, new InodeId(found.entry.getInode()), found.name.inode(), found.entry.getCookie()));
        NameIndexRecord.Builder after = NameIndexRecord.newBuilder().setEntries(before.getEntries() + next.size());
        if (next.size() < limit) {
            after.setComplete(true);
        } else {
            Name last = next.get(next.size() - 1).name;
            after.setDirectory(last.inode()).setName(last.name());
        }
        NamesTables.NAME_INDEX.put(transaction.state(), after.build());
        return after.getComplete();
    }

    /** How far the names of an earlier release are indexed. */
    static NameIndexRecord progress(StateReader state) {
        return NamesTables.NAME_INDEX.get(state).orElse(NameIndexRecord.getDefaultInstance());
    }

    private static List<Found> after(StateReader state, NameIndexRecord position, int limit) {
        List<Found> found = new ArrayList<>();
        ByteString next = position.getName().concat(ByteString.copyFrom(new byte[1]));
        NamesTables.ENTRIES.scan(state, new Name(position.getDirectory(), next), 0, (name, entry) -> {
            found.add(new Found(name, entry));
            return found.size() < limit;
        });
        return found;
    }

    private record Found(Name name, EntryRecord entry) {}
}
