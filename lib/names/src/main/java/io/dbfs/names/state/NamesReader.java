package io.dbfs.names.state;

import com.google.protobuf.ByteString;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.KeySet;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.StateView;
import io.dbfs.machine.changes.ChangeLogReader;
import io.dbfs.machine.runtime.LogState;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.proto.BackupTargetRecord;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.proto.ChangePin;
import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.ClusterPairsRecord;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.ExpectedMount;
import io.dbfs.proto.ExpectedMountsRecord;
import io.dbfs.proto.FindingMute;
import io.dbfs.proto.FindingMutesRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NamespaceRecord;
import io.dbfs.proto.OrphanRecord;
import io.dbfs.proto.RecoveryDirectory;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.SessionRecord;
import io.dbfs.proto.SupernodeRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads the namespace from a state. As thread-safe as the state, which the caller closes. */
public final class NamesReader {
    private final StateReader state;

    private final Consumer<Inode> observer;

    public NamesReader(StateReader state) {
        this(state, inode -> {});
    }

    private NamesReader(StateReader state, Consumer<Inode> observer) {
        this.state = state;
        this.observer = observer;
    }

    /** Reads the same state, and passes on each inode that is read by its id. */
    public NamesReader observed(Consumer<Inode> by) {
        return new NamesReader(state, by);
    }

    /**
     * Reads the files and directories of a snapshot. Everything else, such as exports and sessions, is read from the live state.
     *
     * @throws FsException ESTALE if there is no such snapshot
     */
    public NamesReader at(long epoch) {
        snapshots().require(epoch);
        return new NamesReader(NamesTables.HISTORY.at(state, epoch));
    }

    /** Returns what the state knows about rollbacks. */
    public NamesTimeline timeline() {
        return new NamesTimeline(state);
    }

    /** Returns the targets of content backups, by name. */
    public List<BackupTargetStatus> backupTargets() {
        List<BackupTargetStatus> targets = new ArrayList<>();
        NamesTables.BACKUP_TARGETS.scan(state, (name, record) -> targets.add(record.getStatus()));
        return targets;
    }

    public Optional<BackupTargetRecord> backupTarget(String name) {
        return NamesTables.BACKUP_TARGETS.get(state, ByteString.copyFromUtf8(name));
    }

    /** Returns the snapshots and their schedule. */
    public SnapshotCatalog snapshots() {
        return new SnapshotCatalog(state);
    }

    /** Returns the limits of directories, users and groups. */
    public QuotaTable quotas() {
        return new QuotaTable(state);
    }

    /** Directory leases and their holders. */
    public LeaseTable leases() {
        return new LeaseTable(state);
    }

    /** The names of a file other than the one in its record. */
    public List<NamesTables.Link> furtherLinks(InodeId file) {
        List<NamesTables.Link> links = new ArrayList<>();
        NamesTables.LINKS.scan(state, new NamesTables.Link(file.value(), 0, 0), 1, links::add);
        return links;
    }

    /** Counters of the whole namespace; all zero before the first command. */
    public NamespaceRecord namespace() {
        return state.get(NamesTables.NAMESPACE)
                .map(NamesTables.NAMESPACE_CODEC::decode)
                .orElse(NamespaceRecord.getDefaultInstance());
    }

    /** The log's elapsed time as of this state; see {@link ApplyContext#elapsedNanos}. */
    public long elapsedNanos() {
        return LogState.of(state).elapsedNanos();
    }

    /** Returns the pins of the change log; see {@link ChangeLogReader}. */
    public List<ChangePin> pins() {
        return ChangeLogReader.pins(state);
    }

    /** Returns the index from inodes to their names and from users to their inodes. */
    public IndexedNames index() {
        return new IndexedNames(state);
    }

    /** The authority, its tokens and its certificates. */
    public SecurityReader security() {
        return new SecurityReader(state);
    }

    /** An inode, including one that lost its last name but is still open. */
    public Optional<Inode> inode(InodeId id) {
        Optional<Inode> inode = NamesTables.INODES.get(state, id);
        inode.ifPresent(observer);
        return inode;
    }

    /** At most {@code limit} inodes with ids above {@code after}, in order. */
    public List<Inode> inodesAfter(long after, int limit) {
        List<Inode> inodes = new ArrayList<>();
        if (after != -1) {
            NamesTables.INODES.scan(state, new InodeId(after + 1), 0, (id, inode) -> {
                inodes.add(inode);
                return inodes.size() < limit;
            });
        }
        return inodes;
    }

    /**
     * A directory that has not been removed.
     *
     * @throws FsException ENOENT, ENOTDIR
     */
    public Inode directory(InodeId id) {
        return requireDirectory(requireInode(id));
    }

    /** The entry with this name. The directory is not checked. */
    public Optional<EntryRecord> entry(InodeId directory, ByteString name) {
        return NamesTables.ENTRIES.get(state, Name.of(directory, name));
    }

    /** At most {@code limit} entries with cookies above {@code cookie}, sorted by cookie. The directory is not checked. */
    public List<EntryRecord> entriesAfter(InodeId directory, long cookie, int limit) {
        List<EntryRecord> entries = new ArrayList<>();
        // Cookies are unsigned; -1 is the highest.
        if (limit > 0 && cookie != -1) {
            NamesTables.COOKIES.scan(state, new Pair(directory.value(), cookie + 1), 1, (key, entry) -> {
                entries.add(entry);
                return entries.size() < limit;
            });
        }
        return entries;
    }

    /** Visits the entries of a directory by name, from {@code name} on, until the visitor returns false. The directory is not checked. */
    public void entriesFrom(InodeId directory, ByteString name, Predicate<EntryRecord> visitor) {
        NamesTables.ENTRIES.scan(state, Name.of(directory, name), 1, (key, entry) -> visitor.test(entry));
    }

    /** Visits the entries of all directories, by directory and name. */
    public void entries(EntryVisitor visitor) {
        NamesTables.ENTRIES.scan(state, (key, entry) -> visit(visitor, key, entry));
    }

    /** As {@link #entries}, starting after the given entry. */
    public void entriesAfter(InodeId directory, ByteString name, EntryVisitor visitor) {
        Name next = Name.of(directory, name.concat(ByteString.copyFrom(new byte[1])));
        NamesTables.ENTRIES.scan(state, next, 0, (key, entry) -> visit(visitor, key, entry));
    }

    private static boolean visit(EntryVisitor visitor, Name key, EntryRecord entry) {
        return visitor.visit(new InodeId(key.inode()), key.name(), new InodeId(entry.getInode()));
    }

    /** Receives the entries of a scan. */
    public interface EntryVisitor {
        /** Returns whether to continue. */
        boolean visit(InodeId directory, ByteString name, InodeId inode);
    }

    /**
     * A symlink's target.
     *
     * @throws FsException ENOENT; EINVAL if it is not a symlink
     */
    public ByteString target(InodeId inode) {
        if (requireInode(inode).getType() != InodeType.SYMLINK) {
            throw new FsException(Errno.EINVAL, "not a symlink");
        }
        return NamesTables.SYMLINKS.get(state, inode).orElseThrow();
    }

    /** An xattr's value. The inode is not checked. */
    public Optional<ByteString> xattr(InodeId inode, ByteString name) {
        return NamesTables.XATTRS.get(state, Name.of(inode, name));
    }

    /** An inode's xattrs, sorted by name. The inode is not checked. */
    public Map<ByteString, ByteString> xattrs(InodeId inode) {
        Map<ByteString, ByteString> xattrs = new LinkedHashMap<>();
        NamesTables.XATTRS.scan(state, Name.first(inode), 1, (key, value) -> {
            xattrs.put(key.name(), value);
            return true;
        });
        return xattrs;
    }

    /** A session, including one that is ending. */
    public Optional<SessionRecord> session(SessionId id) {
        return NamesTables.SESSIONS.get(state, id);
    }

    /** Whether a session has ended: its id was given before, and no session will have it again. */
    public boolean hasEnded(SessionId id) {
        return session(id).isEmpty()
                && state instanceof StateView view
                && Long.compareUnsigned(
                                id.value(), (new NamesTimeline(view).position() + 1) * ApplyContext.COMMANDS_MAX)
                        < 0;
    }

    /** All sessions by id, including those that are ending. */
    public Map<SessionId, SessionRecord> sessions() {
        Map<SessionId, SessionRecord> sessions = new LinkedHashMap<>();
        NamesTables.SESSIONS.scan(state, (id, session) -> {
            sessions.put(id, session);
            return true;
        });
        return sessions;
    }

    /** At most {@code limit} orphans that a session has not released. Feature level 0 alone. */
    public List<InodeId> orphansWaitingFor(SessionId session, int limit) {
        return inodes(NamesTables.ORPHAN_WAITS, session.value(), limit);
    }

    /** An inode without a name that some session may have open. */
    public Optional<OrphanRecord> orphan(InodeId inode) {
        return NamesTables.ORPHANS.get(state, inode);
    }

    /** Visits the orphans with ids above {@code after}, in order, until {@code visitor} returns false. */
    void orphansAfter(long after, BiPredicate<InodeId, OrphanRecord> visitor) {
        if (after != -1) {
            NamesTables.ORPHANS.scan(state, new InodeId(after + 1), 0, visitor::test);
        }
    }

    /** At most {@code limit} files whose contents a cluster still has to delete. */
    public List<InodeId> releases(ClusterId cluster, int limit) {
        return inodes(NamesTables.RELEASES, cluster.value(), limit);
    }

    /** Whether a cluster still has to delete a file's contents. */
    public boolean isReleasing(ClusterId cluster, InodeId inode) {
        return NamesTables.RELEASES.contains(state, new Pair(cluster.value(), inode.value()));
    }

    /** Every cluster ever registered, sorted by id. */
    public List<RegisteredCluster> clusters() {
        List<RegisteredCluster> clusters = new ArrayList<>();
        NamesTables.CLUSTERS.scan(state, (id, cluster) -> clusters.add(cluster));
        return clusters;
    }

    /** The cluster with this name. */
    public Optional<RegisteredCluster> cluster(String name) {
        return clusters().stream()
                .filter(cluster -> cluster.getName().equals(name))
                .findFirst();
    }

    /** Clusters and their mirrors. */
    public List<ClusterPair> clusterPairs() {
        return NamesTables.CLUSTER_PAIRS
                .get(state)
                .map(ClusterPairsRecord::getPairsList)
                .orElse(List.of());
    }

    /** Returns the mutes of health findings, some of which may have expired. */
    public List<FindingMute> findingMutes() {
        return NamesTables.FINDING_MUTES
                .get(state)
                .map(FindingMutesRecord::getMutesList)
                .orElse(List.of());
    }

    /** Returns the persistent mounts. */
    public List<ExpectedMount> expectedMounts() {
        return NamesTables.EXPECTED_MOUNTS
                .get(state)
                .map(ExpectedMountsRecord::getMountsList)
                .orElse(List.of());
    }

    /** The most recent directories below /lost+found that still contain files, oldest first. */
    public List<RecoveryDirectory> recoveryDirectories() {
        return NamesTables.RECOVERY_DIRECTORIES.get(state).stream()
                .flatMap(record -> record.getDirectoriesList().stream())
                .filter(directory -> NamesTables.INODES
                        .get(state, new InodeId(directory.getInode()))
                        .filter(inode -> inode.getSize() > 0)
                        .isPresent())
                .toList();
    }

    /**
     * Returns the desired members of the supernode, sorted by Raft address; empty until the leader has recorded the
     * initial ones.
     */
    public List<SupernodeRecord> supernodes() {
        List<SupernodeRecord> supernodes = new ArrayList<>();
        NamesTables.SUPERNODES.scan(state, (address, supernode) -> supernodes.add(supernode));
        return supernodes;
    }

    /** Returns the inode if it is a directory with a name; ENOTDIR, ENOENT. */
    public static Inode requireDirectory(Inode inode) {
        if (inode.getType() != InodeType.DIRECTORY) {
            throw new FsException(Errno.ENOTDIR);
        }
        if (inode.getLinkCount() == 0) {
            throw new FsException(Errno.ENOENT, "directory " + inode.getId() + " is removed");
        }
        return inode;
    }

    private Inode requireInode(InodeId id) {
        return inode(id).orElseThrow(() -> new FsException(Errno.ENOENT));
    }

    /** The inodes that are paired with an id. */
    private List<InodeId> inodes(KeySet<Pair> pairs, long id, int limit) {
        List<InodeId> inodes = new ArrayList<>();
        pairs.scan(state, new Pair(id, 0), 1, pair -> {
            inodes.add(new InodeId(pair.second()));
            return inodes.size() < limit;
        });
        return inodes;
    }
}
