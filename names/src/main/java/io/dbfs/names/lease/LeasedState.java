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
import io.dbfs.proto.Inode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of the namespace's state that a mount's leases cover, and nothing else. Reading any other inode throws {@link
 * NotLeasedException}, so the state machine either decides as the supernode would, or not at all. Not thread-safe.
 */
final class LeasedState implements StateReader {
    /** Heap for a record beside its bytes: a node of a map and two arrays. */
    private static final int RECORD_BYTES = 80;

    private final NavigableMap<byte[], byte[]> records = new TreeMap<>(Arrays::compareUnsigned);

    /** Inodes and entries by name are apart from the other records, because they are read most, and never scanned. */
    private final Map<InodeId, byte[]> inodes = new HashMap<>();

    private final Map<ByteString, byte[]> entries = new HashMap<>();

    private long bytes;

    @Override
    public Optional<byte[]> get(byte[] key) {
        if (NamesTables.ENTRIES.owns(key)) {
            return Optional.ofNullable(entries.get(UnsafeByteOperations.unsafeWrap(key)));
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

    @Override
    public void scan(byte[] prefix, byte[] from, Visitor visitor) {
        if (NamesTables.INODES.owns(prefix) || NamesTables.ENTRIES.owns(prefix)) {
            throw new UnsupportedOperationException("these records are not sorted");
        }
        for (Map.Entry<byte[], byte[]> record : records.tailMap(from, true).entrySet()) {
            if (!KeyPrefix.begins(record.getKey(), prefix) || !visitor.visit(record.getKey(), record.getValue())) {
                return;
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
        return bytes;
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
