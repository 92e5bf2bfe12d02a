package io.dbfs.raft.jraft;

import io.dbfs.machine.KeyPrefix;
import io.dbfs.machine.Mutation;
import io.dbfs.machine.OverlayScan;
import io.dbfs.machine.StateReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Commits that are not in the underlying store yet. Every value is kept with its index, so a reader sees the state of one index
 * while further commits are added. One thread adds; any thread may read, and receives copies.
 */
final class PendingCommits {
    /** The approximate heap size of a version, without its key and value. */
    private static final int VERSION_BYTES = 128;

    private final NavigableMap<byte[], Version> versions = new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
    private long bytes;

    /** @param value empty for a deletion */
    private record Version(
            long index, Optional<byte[]> value, @Nullable Version older) {
        @Nullable
        Version asOf(long wanted) {
            Version version = this;
            while (version != null && version.index > wanted) {
                version = version.older;
            }
            return version;
        }
    }

    /** Sets a key, or deletes it if the value is empty. */
    void add(long index, byte[] key, Optional<byte[]> value) {
        versions.compute(key, (same, older) -> new Version(index, value, older));
        bytes += VERSION_BYTES + key.length + (value.isPresent() ? value.get().length : 0);
    }

    long bytes() {
        return bytes;
    }

    /** Returns the last change of each key. */
    List<Mutation> mutations() {
        List<Mutation> all = new ArrayList<>();
        versions.forEach((key, last) ->
                all.add(last.value.isPresent() ? new Mutation.Put(key, last.value.get()) : new Mutation.Delete(key)));
        return all;
    }

    /** Reads a key as of an index, from these commits or else from the state before them. */
    Optional<byte[]> get(StateReader base, long index, byte[] key) {
        Version last = versions.get(key);
        Version visible = last == null ? null : last.asOf(index);
        return visible == null ? base.get(key) : visible.value.map(byte[]::clone);
    }

    /** Scans as of an index, like {@link StateReader#scan}. */
    void scan(StateReader base, long index, byte[] prefix, byte[] from, StateReader.Visitor visitor) {
        OverlayScan merge = new OverlayScan(new Changes(index, prefix, from), visitor);
        base.scan(prefix, from, merge);
        merge.finish();
    }

    /** The changed keys of a prefix as of an index. */
    private final class Changes implements Iterator<Map.Entry<byte[], Optional<byte[]>>> {
        private final long index;
        private final byte[] prefix;
        private Map.@Nullable Entry<byte[], Optional<byte[]>> next;

        Changes(long index, byte[] prefix, byte[] from) {
            this.index = index;
            this.prefix = prefix;
            next = firstVisible(versions.ceilingEntry(from));
        }

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public Map.Entry<byte[], Optional<byte[]>> next() {
            Map.Entry<byte[], Optional<byte[]>> current = next;
            if (current == null) {
                throw new NoSuchElementException();
            }
            next = firstVisible(versions.higherEntry(current.getKey()));
            return current;
        }

        private Map.@Nullable Entry<byte[], Optional<byte[]>> firstVisible(Map.@Nullable Entry<byte[], Version> first) {
            for (Map.Entry<byte[], Version> entry = first;
                    entry != null && KeyPrefix.begins(entry.getKey(), prefix);
                    entry = versions.higherEntry(entry.getKey())) {
                Version visible = entry.getValue().asOf(index);
                if (visible != null) {
                    return Map.entry(entry.getKey().clone(), visible.value.map(byte[]::clone));
                }
            }
            return null;
        }
    }
}
