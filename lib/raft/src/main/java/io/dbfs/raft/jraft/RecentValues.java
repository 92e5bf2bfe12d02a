package io.dbfs.raft.jraft;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The current values of the small records that commands have recently read, including absent ones. Nearly every command reads the
 * same few records, such as the log's state, its client and its directory. Used by the committing thread.
 */
final class RecentValues {
    private static final int SLOTS = 1024;
    private static final int RECORD_BYTES_MAX = 512;

    /** Each key has one possible slot, and replaces whatever is there. */
    private final @Nullable Entry[] slots = new Entry[SLOTS];

    private static final class Entry {
        final byte[] key;
        final Optional<byte[]> value;

        Entry(byte[] key, Optional<byte[]> value) {
            this.key = key;
            this.value = value;
        }
    }

    /** Returns a key's value, which is loaded unless it is cached. */
    Optional<byte[]> get(byte[] key, Function<byte[], Optional<byte[]>> load) {
        int slot = slotOf(key);
        Entry cached = slots[slot];
        if (cached != null && Arrays.equals(cached.key, key)) {
            return cached.value.map(byte[]::clone);
        }
        Optional<byte[]> value = load.apply(key);
        if (isSmall(key, value)) {
            slots[slot] = new Entry(key.clone(), value.map(byte[]::clone));
        }
        return value;
    }

    /** Updates a key if it is cached. */
    void changed(byte[] key, Optional<byte[]> value) {
        int slot = slotOf(key);
        Entry cached = slots[slot];
        if (cached != null && Arrays.equals(cached.key, key)) {
            slots[slot] = isSmall(key, value) ? new Entry(cached.key, value) : null;
        }
    }

    void clear() {
        Arrays.fill(slots, null);
    }

    private static boolean isSmall(byte[] key, Optional<byte[]> value) {
        return key.length + (value.isPresent() ? value.get().length : 0) <= RECORD_BYTES_MAX;
    }

    private static int slotOf(byte[] key) {
        return Arrays.hashCode(key) & (SLOTS - 1);
    }
}
