package io.dbfs.names.lease;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.dbfs.common.InodeId;
import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KeyPrefix;
import io.dbfs.machine.Mutation;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.FetchEntriesReply;
import io.dbfs.proto.Inode;
import io.dbfs.proto.LeasedInode;
import io.dbfs.proto.LeasedNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of the namespace's state that a mount's leases cover, and nothing else. Reading any other inode throws {@link
 * NotLeasedException}, and so does an unknown name under a partial lease. The state machine therefore either decides as the supernode
 * would, or not at all. Not thread-safe.
 */
final class LeasedState implements StateReader {
    /** Heap for a record beside its bytes: a node of a map and two arrays. */
    private static final int RECORD_BYTES = 80;

    /** The table, the directory and the cookie. */
    private static final int COOKIE_KEY_BYTES = 1 + 2 * Long.BYTES;

    private final NavigableMap<byte[], byte[]> records = new TreeMap<>(Arrays::compareUnsigned);

    /** Inodes and entries by name are apart from the other records, because they are read most, and never scanned. */
    private final Map<InodeId, byte[]> inodes = new HashMap<>();

    private final Map<ByteString, byte[]> entries = new HashMap<>();

    private final StateReader stored = new Stored();
    private final PartialDirectories partial = new PartialDirectories();

    private long bytes;

    @Override
    public Optional<byte[]> get(byte[] key) {
        if (NamesTables.ENTRIES.owns(key)) {
            return entry(key);
        }
        if (!NamesTables.INODES.owns(key)) {
            return Optional.ofNullable(LeasedRecords.includes(key) ? records.get(key) : null);
        }
        InodeId id = NamesTables.INODES.keyOf(key);
        byte[] inode = inodes.get(id);
        if (inode == null) {
            throw new NotLeasedException(id.value());
        }
        return Optional.of(inode);
    }

    private Optional<byte[]> entry(byte[] key) {
        byte[] entry = entries.get(UnsafeByteOperations.unsafeWrap(key));
        if (!partial.isEmpty()) {
            Name name = NamesTables.ENTRIES.keyOf(key);
            if (entry != null) {
                partial.markUsed(name.inode(), name.name());
            } else if (partial.mayExist(name.inode(), name.name())) {
                throw new NotLeasedException(name.inode());
            }
        }
        return Optional.ofNullable(entry);
    }

    /** Whether only the supernode knows if the name exists, and what it refers to. */
    private boolean isUnknown(long directory, ByteString name) {
        return partial.mayExist(directory, name) && storedEntry(directory, name).isEmpty();
    }

    Optional<EntryRecord> storedEntry(long directory, ByteString name) {
        return NamesTables.ENTRIES.get(stored, new Name(directory, name));
    }

    /** Stores what a grant includes. */
    void granted(long lease, LeasedNames names) {
        write(lease, names);
        if (names.getPartial()) {
            partial.granted(names.getInodes(0).getInode());
        }
    }

    /** Precedes the deletion of a lease's records: from now on, a directory has only the entries that are stored here. */
    void ended(long lease) {
        partial.returned(lease);
    }

    /** See {@link LeaseHolder#missingEntry}. */
    Optional<EntryFetch> missingEntry(long journal, long directory, ByteString name) {
        return Optional.ofNullable(partial.grant(directory))
                .filter(grant -> isUnknown(directory, name))
                .map(grant -> new EntryFetch(
                        grant,
                        partial.request(grant, directory, name)
                                .setJournal(journal)
                                .build()));
    }

    /** Stores the entries that are still unknown. The others may have been changed here, and not be shipped yet. */
    void fetched(EntryFetch fetch, FetchEntriesReply reply) {
        long directory = fetch.request().getDirectory();
        if (!fetch.grant.equals(partial.grant(directory))) {
            return;
        }
        LeasedNames.Builder unknown = LeasedNames.newBuilder();
        Set<Long> ids = new HashSet<>();
        for (DirectoryEntry entry : reply.getNames().getEntriesList()) {
            if (isUnknown(directory, entry.getName())) {
                unknown.addEntries(entry);
                ids.add(entry.getInodeId());
            }
        }
        for (LeasedInode leased : reply.getNames().getInodesList()) {
            if (ids.contains(leased.getInode().getId())
                    && !covers(leased.getInode().getId())) {
                unknown.addInodes(leased);
            }
        }
        write(directory, unknown.build());
        partial.fetched(fetch.grant, fetch.request(), reply);
    }

    private void write(long lease, LeasedNames names) {
        Transaction changes = begin(0);
        LeasedRecords.write(changes, lease, names);
        commit(changes);
    }

    /** The stored entries of a directory that follow a cookie. Under a partial lease, the directory may have others. */
    List<EntryRecord> storedEntries(long directory, long afterCookie, int limit) {
        List<EntryRecord> found = new ArrayList<>();
        NamesTables.COOKIES.scan(
                stored,
                new Pair(directory, afterCookie + 1),
                1,
                (key, entry) -> found.add(entry) && found.size() < limit);
        return found;
    }

    @Override
    public void scan(byte[] prefix, byte[] from, Visitor visitor) {
        if (NamesTables.INODES.owns(prefix) || NamesTables.ENTRIES.owns(prefix)) {
            throw new UnsupportedOperationException("these records are not sorted");
        }
        if (NamesTables.COOKIES.owns(prefix) && !partial.isEmpty()) {
            long directory = NamesTables.COOKIES
                    .keyOf(Arrays.copyOf(prefix, COOKIE_KEY_BYTES))
                    .first();
            if (partial.grant(directory) != null) {
                throw new NotLeasedException(directory);
            }
        }
        stored.scan(prefix, from, visitor);
    }

    /** Reads the entries that are stored here, by name or by cookie, as if every lease were complete. */
    private final class Stored implements StateReader {
        @Override
        public Optional<byte[]> get(byte[] key) {
            return Optional.ofNullable(entries.get(UnsafeByteOperations.unsafeWrap(key)));
        }

        @Override
        public void scan(byte[] prefix, byte[] from, Visitor visitor) {
            for (Map.Entry<byte[], byte[]> record : records.tailMap(from, true).entrySet()) {
                if (!KeyPrefix.begins(record.getKey(), prefix) || !visitor.visit(record.getKey(), record.getValue())) {
                    return;
                }
            }
        }
    }

    boolean covers(long inode) {
        return inodes.containsKey(new InodeId(inode));
    }

    /** Empty if no lease covers it. */
    Optional<Inode> inode(long id) {
        return covers(id) ? NamesTables.INODES.get(this, new InodeId(id)) : Optional.empty();
    }

    /** The heap that it takes, approximately. */
    long bytes() {
        return bytes + partial.bytes();
    }

    /** Begins changes at this time. Their position in the log matters only to records that are not kept here. */
    Transaction begin(long timeNanos) {
        return new Transaction(this, new ApplyContext(1, 0, timeNanos, FeatureLevel.RELEASE_0_3));
    }

    void commit(Transaction changes) {
        for (Mutation mutation : changes.mutations()) {
            if (mutation instanceof Mutation.Put put && LeasedRecords.includes(put.key())) {
                put(put.key(), put.value());
            } else if (mutation instanceof Mutation.Delete delete && LeasedRecords.includes(delete.key())) {
                put(delete.key(), null);
            } else if (mutation instanceof Mutation.DeletePrefix range) {
                List<byte[]> keys = new ArrayList<>();
                scan(range.prefix(), range.prefix(), (key, value) -> keys.add(key));
                keys.forEach(key -> put(key, null));
            }
        }
    }

    /** Removes the record if the value is null. */
    private void put(byte[] key, byte @Nullable [] value) {
        byte[] before;
        if (NamesTables.INODES.owns(key)) {
            before = put(inodes, NamesTables.INODES.keyOf(key), value);
        } else if (NamesTables.ENTRIES.owns(key)) {
            before = put(entries, UnsafeByteOperations.unsafeWrap(key), value);
            if (value == null && !partial.isEmpty()) {
                Name name = NamesTables.ENTRIES.keyOf(key);
                partial.markAbsent(name.inode(), name.name());
            }
        } else {
            before = put(records, key, value);
        }
        bytes += weight(key, value) - weight(key, before);
    }

    private static <K> byte @Nullable [] put(Map<K, byte[]> map, K key, byte @Nullable [] value) {
        return value == null ? map.remove(key) : map.put(key, value);
    }

    private static long weight(byte[] key, byte @Nullable [] value) {
        return value == null ? 0 : RECORD_BYTES + key.length + value.length;
    }
}
