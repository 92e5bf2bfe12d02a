package io.dbfs.names.system;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.CapabilityKeyRecord;
import io.dbfs.proto.CapabilityKeysRecord;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The keys of capabilities, which the supernode shares with storage nodes. */
final class SharedKeys {
    /** The maximum lifetime of a capability, plus a margin because processes do not change keys simultaneously. */
    private static final long VALID_SECONDS = TimeUnit.HOURS.toSeconds(13);
    /** Usually there are four; an administrator may add some more. */
    private static final int KEYS_MAX = 20;

    private SharedKeys() {}

    /** Adds the newest key, and removes those that have signed nothing that is still valid. */
    static void add(Transaction state, CapabilityKeyRecord key) {
        Authorities.require(state);
        List<CapabilityKeyRecord> keys = SecurityTables.CAPABILITY_KEYS
                .get(state)
                .map(CapabilityKeysRecord::getKeysList)
                .orElse(List.of());
        int expected = keys.isEmpty() ? 1 : keys.get(keys.size() - 1).getNumber() + 1;
        if (key.getNumber() != expected) {
            throw new FsException(
                    Errno.EBUSY, "capability key " + key.getNumber() + " (expected: " + expected + ", the next)");
        }
        List<CapabilityKeyRecord> kept = needed(keys, SecurityCommands.now(state));
        if (kept.size() >= KEYS_MAX) {
            throw new FsException(
                    Errno.EBUSY, kept.size() + " capability keys are in use (expected: fewer than " + KEYS_MAX + ")");
        }
        SecurityTables.CAPABILITY_KEYS.put(
                state,
                CapabilityKeysRecord.newBuilder().addAllKeys(kept).addKeys(key).build());
    }

    /** A key signs until there are two newer ones. */
    private static List<CapabilityKeyRecord> needed(List<CapabilityKeyRecord> keys, long now) {
        return IntStream.range(0, keys.size())
                .filter(i -> i + 2 >= keys.size() || keys.get(i + 2).getCreated() + VALID_SECONDS > now)
                .mapToObj(keys::get)
                .toList();
    }
}
