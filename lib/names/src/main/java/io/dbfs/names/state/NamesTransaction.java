package io.dbfs.names.state;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.proto.Caller;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NamespaceRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The changes of one command to the namespace. Reads see them. Inodes are edited in memory and written by {@link #flush}. A failure
 * is thrown as {@link FsException}; all changes are then discarded.
 */
public final class NamesTransaction {
    private static final int ROOT_MODE = 0755;
    private static final int TRANSFERS_MODE = 0700;

    private final Transaction state;
    private final NamesReader reader;
    private final NamespaceRecord before;
    private final NamespaceRecord.Builder namespace;
    private final Map<InodeId, Inode.Builder> edited = new LinkedHashMap<>();
    /** How the edited inodes were listed with their owners before the command. */
    private final Map<InodeId, Pair> listed = new HashMap<>();

    /** Inodes as they were before the command: each reading would decode one again, and check its lease. */
    private final Map<InodeId, Inode> read = new HashMap<>();

    private final Set<InodeId> removed = new HashSet<>();
    private final Cookies cookies;
    private final LeaseConflicts conflicts;
    private final long now;
    private long newInode;

    /** @param newInode id of the inode that the command may create; 0: the next one of the namespace */
    public NamesTransaction(Transaction state, long newInode) {
        this(state, newInode, LeaseTable.NOBODY);
    }

    /** @param journal whose operation this is, or {@link LeaseTable#NOBODY} */
    public NamesTransaction(Transaction state, long newInode, long journal) {
        this.state = state;
        NamesReader names = new NamesReader(state);
        this.before = names.namespace();
        this.conflicts = new LeaseConflicts(names.leases(), holder -> holder == journal);
        this.reader = before.getJournals() == 0 ? names : names.observed(conflicts);
        // A mount's time may be slightly ahead of a new leader's.
        this.now = journal == LeaseTable.NOBODY && !state.at().isFromWrongClock(before.getJournalTimeNanos())
                ? Math.max(state.at().timeNanos(), before.getJournalTimeNanos())
                : state.at().timeNanos();
        this.namespace = before.toBuilder();
        this.cookies = new Cookies(state.at());
        this.newInode = newInode;
    }

    /** Creates the directory of incomplete uploads, for a new feature level. It counts as no inode. */
    public static void createTransfers(Transaction state) {
        if (NamesTables.INODES.contains(state, InodeId.TRANSFERS)) {
            return;
        }
        long now = state.at().timeNanos();
        Inode.Builder directory = Inode.newBuilder()
                .setId(InodeId.TRANSFERS.value())
                .setType(InodeType.DIRECTORY)
                .setMode(TRANSFERS_MODE)
                .setLinkCount(2)
                .setParent(InodeId.ROOT.value())
                .setAtimeNanos(now)
                .setMtimeNanos(now)
                .setCtimeNanos(now)
                .setBirthNanos(now);
        new Cookies(state.at()).begin(directory);
        NamesTables.INODES.put(state, InodeId.TRANSFERS, directory.build());
    }

    /** Creates the root directory if this is the namespace's first command. */
    public void createRoot(Caller owner) {
        if (before.getLastInode() != 0) {
            return;
        }
        create(InodeType.DIRECTORY)
                .setMode(ROOT_MODE)
                .setUid(owner.getUid())
                .setGid(owner.getGid())
                .setParent(InodeId.ROOT.value());
    }

    /** The records behind this transaction. */
    public Transaction state() {
        return state;
    }

    /** Reads everything but inodes, for which {@link #get} includes this command's changes. */
    public NamesReader reader() {
        return reader;
    }

    /** The command's unique number. */
    public long number() {
        return state.at().number() + before.getPositionOffset() * ApplyContext.COMMANDS_MAX;
    }

    /** Time of the command, in nanoseconds since the epoch. */
    public long now() {
        return now;
    }

    /** Leases that forbid the use of an inode that was read so far. If there is one, the command must not take effect. */
    public Set<Long> conflicts() {
        return conflicts.leases();
    }

    /** Whether orphans and ids are decided without the state of the whole namespace. */
    public boolean decidesLocally() {
        return state.at().level() >= FeatureLevel.LOCAL_DECISIONS;
    }

    /** Counters, which no outcome of an operation depends on. */
    public NamespaceRecord.Builder namespace() {
        return namespace;
    }

    /** An inode including this command's changes; ENOENT. */
    public Inode get(InodeId id) {
        return find(id).orElseThrow(() -> new FsException(Errno.ENOENT));
    }

    /** An inode including this command's changes. */
    public Optional<Inode> find(InodeId id) {
        Inode.Builder builder = edited.get(id);
        Inode known = builder != null ? builder.build() : read.get(id);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<Inode> stored = reader.inode(id);
        if (stored.isPresent()) {
            read.put(id, stored.get());
        }
        return stored;
    }

    /** An inode for editing; ENOENT. */
    public Inode.Builder edit(InodeId id) {
        Inode.Builder builder = edited.get(id);
        if (builder == null) {
            builder = get(id).toBuilder();
            edited.put(id, builder);
            Pair owner = NameIndex.ownerKey(builder);
            if (owner != null) {
                listed.put(id, owner);
            }
        }
        return builder;
    }

    /** A directory with a name; ENOENT, ENOTDIR. */
    public Inode directory(InodeId id) {
        return NamesReader.requireDirectory(get(id));
    }

    /** A directory whose entries will change; ENOENT, ENOTDIR. */
    public Inode.Builder editDirectory(InodeId id) {
        directory(id);
        return edit(id);
    }

    /** Creates an inode with current times and the initial link count of its type. */
    public Inode.Builder create(InodeType type) {
        long id = newInode != 0 ? newInode : reserveInodes(1);
        newInode = 0;
        namespace.setInodes(namespace.getInodes() + 1);
        Inode.Builder inode = Inode.newBuilder()
                .setId(id)
                .setType(type)
                .setLinkCount(type == InodeType.DIRECTORY ? 2 : 1)
                .setAtimeNanos(now())
                .setMtimeNanos(now())
                .setCtimeNanos(now())
                .setBirthNanos(now());
        if (type == InodeType.DIRECTORY) {
            cookies.begin(inode);
        }
        edited.put(new InodeId(id), inode);
        return inode;
    }

    /** Reserves consecutive inode ids and returns the first. */
    public long reserveInodes(long count) {
        long first = namespace.getLastInode() + 1;
        namespace.setLastInode(namespace.getLastInode() + count);
        return first;
    }

    /** Deletes an inode without references, with its xattrs and symlink target. */
    void remove(Inode inode) {
        InodeId id = new InodeId(inode.getId());
        if (inode.getHasXattrs()) {
            NamesTables.XATTRS.deleteAll(state, Name.first(id), 1);
        }
        if (inode.getType() == InodeType.SYMLINK) {
            NamesTables.SYMLINKS.delete(state, id);
        }
        NamesTables.INODES.delete(state, id);
        read.remove(id);
        removed.add(id);
        namespace.setInodes(namespace.getInodes() - 1);
    }

    public void addEntry(Inode.Builder parent, ByteString name, Inode child) {
        long cookie = cookies.next(parent);
        putEntry(parent, name, cookie, child);
        parent.setSize(parent.getSize() + 1);
        countSubdirectory(parent, child.getType(), 1);
        touch(parent);
    }

    /** Removes an entry, whose inode still counts it as a link. */
    public void removeEntry(Inode.Builder parent, EntryRecord entry) {
        NamesTables.ENTRIES.delete(state, new Name(parent.getId(), entry.getName()));
        NamesTables.COOKIES.delete(state, new Pair(parent.getId(), entry.getCookie()));
        NameIndex.remove(this, new InodeId(entry.getInode()), parent.getId(), entry.getCookie());
        parent.setSize(parent.getSize() - 1);
        countSubdirectory(parent, entry.getType(), -1);
        touch(parent);
    }

    /** Makes an entry refer to another inode; its cookie does not change. The previous inode still counts it as a link. */
    public void replaceEntry(Inode.Builder parent, EntryRecord entry, Inode child) {
        NameIndex.remove(this, new InodeId(entry.getInode()), parent.getId(), entry.getCookie());
        putEntry(parent, entry.getName(), entry.getCookie(), child);
        countSubdirectory(parent, entry.getType(), -1);
        countSubdirectory(parent, child.getType(), 1);
        touch(parent);
    }

    private void putEntry(Inode.Builder parent, ByteString name, long cookie, Inode child) {
        EntryRecord entry = EntryRecord.newBuilder()
                .setName(name)
                .setInode(child.getId())
                .setType(child.getType())
                .setCookie(cookie)
                .build();
        NamesTables.ENTRIES.put(state, new Name(parent.getId(), name), entry);
        NamesTables.COOKIES.put(state, new Pair(parent.getId(), cookie), entry);
        NameIndex.add(this, new InodeId(child.getId()), parent.getId(), cookie);
    }

    private static void countSubdirectory(Inode.Builder parent, InodeType child, int change) {
        if (child == InodeType.DIRECTORY) {
            parent.setLinkCount(parent.getLinkCount() + change);
        }
    }

    /** Updates a directory's times after a change of its entries. */
    private void touch(Inode.Builder directory) {
        updateCtime(directory).setMtimeNanos(now());
    }

    /** Sets an inode's ctime to the time of the command, and returns the inode. */
    @CanIgnoreReturnValue
    public Inode.Builder updateCtime(Inode.Builder inode) {
        if (inode.getCtimeNanos() > now && state.at().level() >= FeatureLevel.RELEASE_0_3) {
            inode.setCtimeSteps(inode.getCtimeSteps() + 1);
        }
        return inode.setCtimeNanos(now);
    }

    /** The changed inodes, in the order in which they were first changed. */
    public List<Inode> changed() {
        List<Inode> changed = new ArrayList<>(edited.size());
        for (Inode.Builder inode : edited.values()) {
            changed.add(inode.build());
        }
        return changed;
    }

    /** Writes edited inodes and the counters. */
    public void flush() {
        edited.forEach((id, inode) -> {
            if (!removed.contains(id)) {
                NamesTables.INODES.put(state, id, inode.build());
            }
            NameIndex.listWithOwner(state, listed.get(id), inode);
        });
        NamespaceRecord after = namespace.build();
        if (!after.equals(before)) {
            state.put(NamesTables.NAMESPACE, NamesTables.NAMESPACE_CODEC.encode(after));
        }
    }

    /** Fails with EEXIST if the name exists. */
    public void requireFree(InodeId parent, ByteString name) {
        if (reader.entry(parent, name).isPresent()) {
            throw new FsException(Errno.EEXIST);
        }
    }

    /** Returns the entry; fails with ENOENT if the name does not exist. */
    public EntryRecord requireEntry(InodeId parent, ByteString name) {
        return reader.entry(parent, name).orElseThrow(() -> new FsException(Errno.ENOENT));
    }
}
