package io.dbfs.names.lease;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTables.Link;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.proto.AcquireLeaseRequest;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.FetchEntriesReply;
import io.dbfs.proto.FetchEntriesRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.LeasedInode;
import io.dbfs.proto.LeasedNames;
import java.util.List;

/** Copies what a lease covers from one state to another. */
public final class LeasedRecords {
    /** Half of the longest message. */
    private static final int BYTES_MAX = 4 << 20;

    /** Entries that a fetch returns after the requested one. */
    static final int FOLLOWING_MAX = 512;

    /** Reading a page of this many names takes about as long as the request itself. */
    private static final int LISTED_NAMES = 256;

    private LeasedRecords() {}

    /** Reads the records that a grant includes. */
    public static LeasedNames read(NamesReader names, AcquireLeaseRequest request) {
        Inode inode = names.inode(new InodeId(request.getInode())).orElseThrow();
        if (!request.getPartial() || inode.getType() != InodeType.DIRECTORY) {
            return read(names, request.getInode());
        }
        return LeasedNames.newBuilder()
                .addInodes(withRecords(names, inode))
                .setPartial(true)
                .build();
    }

    /** All that a lease covers; E2BIG if xattrs and symlinks make it too much for a reply. */
    public static LeasedNames read(NamesReader names, long lease) {
        LeasedNames.Builder all = LeasedNames.newBuilder();
        InodeId id = new InodeId(lease);
        all.addInodes(withRecords(names, names.inode(id).orElseThrow()));
        long bytes = 0;
        for (EntryRecord entry : names.entriesAfter(id, 0, Integer.MAX_VALUE)) {
            bytes += add(all, names, lease, entry);
            if (bytes > BYTES_MAX) {
                throw new FsException(Errno.E2BIG, "inodes of " + id + " (expected: <= " + BYTES_MAX + " bytes)");
            }
        }
        return all.build();
    }

    /** Reads entries under a partial lease; EBUSY if the journal does not hold it. */
    public static FetchEntriesReply fetch(NamesReader names, FetchEntriesRequest request) {
        long lease = request.getDirectory();
        if (names.leases().holder(lease)
                != names.leases().activeJournal(request.getJournal()).getId()) {
            throw new FsException(Errno.EBUSY, "the lease of directory " + lease + " was returned");
        }
        InodeId id = new InodeId(lease);
        FetchEntriesReply.Builder reply = FetchEntriesReply.newBuilder();
        names.entry(id, request.getName()).ifPresent(wanted -> {
            long bytes = add(reply.getNamesBuilder(), names, lease, wanted);
            int following = Math.min(request.getFollowing(), FOLLOWING_MAX);
            for (EntryRecord entry : names.entriesAfter(id, wanted.getCookie(), following)) {
                if (bytes > BYTES_MAX / 4) {
                    break;
                }
                bytes += add(reply.getNamesBuilder(), names, lease, entry);
            }
        });
        if (request.hasListAfter()) {
            List<EntryRecord> page = names.entriesAfter(id, request.getListAfter(), LISTED_NAMES);
            page.forEach(
                    entry -> reply.addListedBuilder().setName(entry.getName()).setCookie(entry.getCookie()));
            reply.setEnd(page.size() < LISTED_NAMES);
        }
        return reply.build();
    }

    /** Adds an entry, with its inode if the lease covers that. Returns the size of the inode's records. */
    private static int add(LeasedNames.Builder to, NamesReader names, long lease, EntryRecord entry) {
        to.addEntries(DirectoryEntry.newBuilder()
                .setName(entry.getName())
                .setInodeId(entry.getInode())
                .setType(entry.getType())
                .setCookie(entry.getCookie()));
        Inode inode = names.inode(new InodeId(entry.getInode())).orElseThrow();
        if (names.leases().leaseOf(inode) != lease) {
            return 0;
        }
        LeasedInode covered = withRecords(names, inode);
        to.addInodes(covered);
        return covered.getSerializedSize();
    }

    private static LeasedInode withRecords(NamesReader names, Inode inode) {
        InodeId id = new InodeId(inode.getId());
        LeasedInode.Builder leased = LeasedInode.newBuilder().setInode(inode);
        if (inode.getHasXattrs()) {
            names.xattrs(id)
                    .forEach((name, value) ->
                            leased.addXattrsBuilder().setName(name).setValue(value));
        }
        if (inode.getType() == InodeType.SYMLINK) {
            leased.setSymlinkTarget(names.target(id));
        }
        if (inode.getType() != InodeType.DIRECTORY && inode.getLinkCount() > 1) {
            names.furtherLinks(id)
                    .forEach(link -> leased.addLinksBuilder()
                            .setDirectory(link.directory())
                            .setCookie(link.cookie()));
        }
        return leased.build();
    }

    /** Writes what a grant or a fetch has returned. */
    static void write(Transaction state, long lease, LeasedNames names) {
        for (DirectoryEntry entry : names.getEntriesList()) {
            EntryRecord record = EntryRecord.newBuilder()
                    .setName(entry.getName())
                    .setInode(entry.getInodeId())
                    .setType(entry.getType())
                    .setCookie(entry.getCookie())
                    .build();
            NamesTables.ENTRIES.put(state, new Name(lease, entry.getName()), record);
            NamesTables.COOKIES.put(state, new Pair(lease, entry.getCookie()), record);
        }
        for (LeasedInode leased : names.getInodesList()) {
            InodeId id = new InodeId(leased.getInode().getId());
            NamesTables.INODES.put(state, id, leased.getInode());
            leased.getXattrsList()
                    .forEach(xattr -> NamesTables.XATTRS.put(state, Name.of(id, xattr.getName()), xattr.getValue()));
            leased.getLinksList()
                    .forEach(link ->
                            NamesTables.LINKS.add(state, new Link(id.value(), link.getDirectory(), link.getCookie())));
            if (!leased.getSymlinkTarget().isEmpty()) {
                NamesTables.SYMLINKS.put(state, id, leased.getSymlinkTarget());
            }
        }
    }

    /** Deletes an inode with its records; of a directory the entries, but not their inodes. */
    static void delete(Transaction state, Inode inode) {
        InodeId id = new InodeId(inode.getId());
        NamesTables.INODES.delete(state, id);
        if (inode.getHasXattrs()) {
            NamesTables.XATTRS.deleteAll(state, Name.first(id), 1);
        }
        if (inode.getType() == InodeType.SYMLINK) {
            NamesTables.SYMLINKS.delete(state, id);
        }
        if (inode.getType() == InodeType.DIRECTORY) {
            for (EntryRecord entry : new NamesReader(state).entriesAfter(id, 0, Integer.MAX_VALUE)) {
                NamesTables.ENTRIES.delete(state, Name.of(id, entry.getName()));
            }
            NamesTables.COOKIES.deleteAll(state, new Pair(id.value(), 0), 1);
        } else if (inode.getLinkCount() > 1) {
            NamesTables.LINKS.removeAll(state, new Link(id.value(), 0, 0), 1);
        }
    }

    /** Whether a holder needs the record with this key. Only the supernode keeps counters, orphans and owners. */
    static boolean includes(byte[] key) {
        return NamesTables.INODES.owns(key)
                || NamesTables.ENTRIES.owns(key)
                || NamesTables.COOKIES.owns(key)
                || NamesTables.XATTRS.owns(key)
                || NamesTables.SYMLINKS.owns(key)
                || NamesTables.LINKS.owns(key);
    }
}
