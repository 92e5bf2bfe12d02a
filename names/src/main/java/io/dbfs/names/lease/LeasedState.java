package io.dbfs.names.lease;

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
    /** Heap for a record beside its bytes: a node of the tree and two arrays. */
    private static final int RECORD_BYTES = 80;

    private final NavigableMap<byte[], byte[]> records = new TreeMap<>(Arrays::compareUnsigned);
    private long bytes;

    @Override
    public Optional<byte[]> get(byte[] key) {
        byte[] value = LeasedRecords.includes(key) ? records.get(key) : null;
        if (value == null && NamesTables.INODES.owns(key)) {
            throw new NotLeasedException(NamesTables.INODES.keyOf(key).value());
        }
        return Optional.ofNullable(value);
    }

    @Override
    public void scan(byte[] prefix, byte[] from, Visitor visitor) {
        for (Map.Entry<byte[], byte[]> record : records.tailMap(from, true).entrySet()) {
            if (!KeyPrefix.begins(record.getKey(), prefix) || !visitor.visit(record.getKey(), record.getValue())) {
                return;
            }
        }
    }

    /** Empty if no lease covers it. */
    Optional<Inode> inode(long id) {
        try {
            return NamesTables.INODES.get(this, new InodeId(id));
        } catch (NotLeasedException missing) {
            return Optional.empty();
        }
    }

    /** The heap that it takes, approximately. */
    long bytes() {
        return bytes;
    }

    /** Begins changes at this time. Their position in the log matters only to records that are not kept here. */
    Transaction begin(long timeNanos) {
        return new Transaction(this, new ApplyContext(1, 0, timeNanos, FeatureLevel.LOCAL_DECISIONS));
    }

    void commit(Transaction changes) {
        for (Mutation mutation : changes.mutations()) {
            if (mutation instanceof Mutation.Put put && LeasedRecords.includes(put.key())) {
                bytes += weight(put.key(), put.value()) - weight(put.key(), records.put(put.key(), put.value()));
            } else if (mutation instanceof Mutation.Delete delete) {
                remove(delete.key());
            } else if (mutation instanceof Mutation.DeletePrefix range) {
                List<byte[]> keys = new ArrayList<>();
                scan(range.prefix(), range.prefix(), (key, value) -> keys.add(key));
                keys.forEach(this::remove);
            }
        }
    }

    private void remove(byte[] key) {
        bytes -= weight(key, records.remove(key));
    }

    private static long weight(byte[] key, byte @Nullable [] value) {
        return value == null ? 0 : RECORD_BYTES + key.length + value.length;
    }
}
