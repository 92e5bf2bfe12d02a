package io.dbfs.names.state;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.machine.Codec;
import io.dbfs.machine.KeyCodec;
import io.dbfs.machine.KeySet;
import io.dbfs.machine.Singleton;
import io.dbfs.machine.Table;
import io.dbfs.machine.history.History;
import io.dbfs.proto.BackupTargetRecord;
import io.dbfs.proto.ClusterPairsRecord;
import io.dbfs.proto.DirectoryLeaseRecord;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.ExpectedMountsRecord;
import io.dbfs.proto.FindingMutesRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.NameIndexRecord;
import io.dbfs.proto.NamespaceRecord;
import io.dbfs.proto.OrphanRecord;
import io.dbfs.proto.Quota;
import io.dbfs.proto.QuotaSettings;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.RecoveryDirectoriesRecord;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.SessionRecord;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotsRecord;
import io.dbfs.proto.SupernodeRecord;

/** The tables of the namespace's state. */
public final class NamesTables {
    /** The one record of the whole namespace. */
    static final byte[] NAMESPACE = {1};

    static final Codec<NamespaceRecord> NAMESPACE_CODEC = Codec.of(NamespaceRecord.parser());

    private static final KeyCodec<Long> ID = KeyCodec.ofLong(id -> id, id -> id);
    private static final KeyCodec<InodeId> INODE = KeyCodec.ofLong(InodeId::value, InodeId::new);
    private static final KeyCodec<Name> NAME = KeyCodec.of(ID, Name::inode, KeyCodec.NAME, Name::name, Name::new);
    private static final KeyCodec<Pair> PAIR = KeyCodec.ofLongs(Pair::first, Pair::second, Pair::new);

    public static final Table<InodeId, Inode> INODES = new Table<>(2, INODE, Codec.of(Inode.parser()));
    /** Directory and name. */
    public static final Table<Name, EntryRecord> ENTRIES = new Table<>(3, NAME, Codec.of(EntryRecord.parser()));
    /** Directory and cookie: the entries in the order of listings. */
    public static final Table<Pair, EntryRecord> COOKIES = new Table<>(4, PAIR, Codec.of(EntryRecord.parser()));
    /** Inode and name. */
    public static final Table<Name, ByteString> XATTRS = new Table<>(5, NAME, Codec.BYTES);

    public static final Table<SessionId, SessionRecord> SESSIONS =
            new Table<>(6, KeyCodec.ofLong(SessionId::value, SessionId::new), Codec.of(SessionRecord.parser()));
    public static final Table<InodeId, OrphanRecord> ORPHANS = new Table<>(7, INODE, Codec.of(OrphanRecord.parser()));
    /** Session and orphan: the session has not released it. Feature level 0 alone. */
    public static final KeySet<Pair> ORPHAN_WAITS = new KeySet<>(8, PAIR);
    /** Cluster and inode: contents that the cluster still has to delete. */
    public static final KeySet<Pair> RELEASES = new KeySet<>(9, PAIR);

    public static final Table<Long, RegisteredCluster> CLUSTERS =
            new Table<>(10, ID, Codec.of(RegisteredCluster.parser()));
    /** Targets of symlinks. */
    public static final Table<InodeId, ByteString> SYMLINKS = new Table<>(11, INODE, Codec.BYTES);

    /** Owner and inode: inodes with a name, see {@link NameIndex}. */
    static final KeySet<Pair> OWNED = new KeySet<>(12, PAIR);
    /** Inode, directory and cookie: names of a file other than that in its record. */
    public static final KeySet<Link> LINKS = new KeySet<>(
            13, KeyCodec.of(ID, Link::inode, PAIR, link -> new Pair(link.directory, link.cookie), Link::of));

    static final Singleton<NameIndexRecord> NAME_INDEX = new Singleton<>(14, Codec.of(NameIndexRecord.parser()));

    /** The desired members of the supernode, by Raft address. */
    public static final Table<ByteString, SupernodeRecord> SUPERNODES =
            new Table<>(15, KeyCodec.NAME, Codec.of(SupernodeRecord.parser()));

    /** Clusters and their mirrors. */
    public static final Singleton<ClusterPairsRecord> CLUSTER_PAIRS =
            new Singleton<>(16, Codec.of(ClusterPairsRecord.parser()));

    /** Findings of the health checks that are hidden for some time. */
    public static final Singleton<FindingMutesRecord> FINDING_MUTES =
            new Singleton<>(17, Codec.of(FindingMutesRecord.parser()));

    /** The persistent mounts, which the health checks expect to have a session. */
    public static final Singleton<ExpectedMountsRecord> EXPECTED_MOUNTS =
            new Singleton<>(50, Codec.of(ExpectedMountsRecord.parser()));

    /** The journals of mounts that hold leases, by ID. */
    public static final Table<Long, JournalState> JOURNALS = new Table<>(18, ID, Codec.of(JournalState.parser()));

    /** The leases by inode; see {@link LeaseTable}. */
    public static final Table<Long, DirectoryLeaseRecord> LEASES =
            new Table<>(19, ID, Codec.of(DirectoryLeaseRecord.parser()));

    /** Directories below /lost+found, for the health checks. */
    public static final Singleton<RecoveryDirectoriesRecord> RECOVERY_DIRECTORIES =
            new Singleton<>(40, Codec.of(RecoveryDirectoriesRecord.parser()));

    /** The snapshots by epoch, including pending ones. */
    public static final Table<Long, Snapshot> SNAPSHOTS = new Table<>(41, ID, Codec.of(Snapshot.parser()));

    public static final Singleton<SnapshotsRecord> SNAPSHOT_SETTINGS =
            new Singleton<>(42, Codec.of(SnapshotsRecord.parser()));

    public static final Table<QuotaSubject, Quota> QUOTAS = new Table<>(
            43,
            KeyCodec.ofLongs(
                    QuotaSubject::getKindValue,
                    QuotaSubject::getId,
                    (kind, id) -> QuotaSubject.newBuilder()
                            .setKindValue((int) kind)
                            .setId(id)
                            .build()),
            Codec.of(Quota.parser()));

    public static final Singleton<QuotaSettings> QUOTA_SETTINGS = new Singleton<>(44, Codec.of(QuotaSettings.parser()));

    /** The targets of content backups, by name. */
    public static final Table<ByteString, BackupTargetRecord> BACKUP_TARGETS =
            new Table<>(75, KeyCodec.NAME, Codec.of(BackupTargetRecord.parser()));

    /** The history of the tables that snapshots include. */
    public static final History HISTORY = new History(key -> INODES.owns(key)
            || ENTRIES.owns(key)
            || COOKIES.owns(key)
            || XATTRS.owns(key)
            || SYMLINKS.owns(key)
            || LINKS.owns(key));

    private NamesTables() {}

    /** A name that belongs to an inode: of a directory's entry, or of an xattr. */
    public record Name(long inode, ByteString name) {
        /** Before all names of an inode. */
        public static Name first(InodeId inode) {
            return new Name(inode.value(), ByteString.EMPTY);
        }

        public static Name of(InodeId inode, ByteString name) {
            return new Name(inode.value(), name);
        }
    }

    /** Two ids. */
    public record Pair(long first, long second) {}

    /** A name of an inode, by the cookie of its entry. */
    public record Link(long inode, long directory, long cookie) {
        static Link of(long inode, Pair entry) {
            return new Link(inode, entry.first, entry.second);
        }
    }
}
