package io.dbfs.names.system;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.EncryptionChange;
import io.dbfs.proto.EncryptionRecord;
import io.dbfs.proto.NodeKeysRecord;
import java.util.Optional;

/** Commands that change the keys of encryption at rest. The leader seals the keys, so each is a compare-and-set of a whole record. */
public final class EncryptionCommands {
    private static final int NODES_PER_OWNER_MAX = 256;

    private EncryptionCommands() {}

    public static void apply(Transaction state, EncryptionChange command) {
        switch (command.getChangeCase()) {
            case PUT_SYSTEM -> {
                EncryptionRecord record = command.getPutSystem();
                requireRevision(
                        SecurityTables.ENCRYPTION.get(state).map(EncryptionRecord::getRevision), record.getRevision());
                SecurityTables.ENCRYPTION.put(
                        state,
                        record.toBuilder().setRevision(record.getRevision() + 1).build());
            }
            case PUT_NODE -> {
                NodeKeysRecord record = command.getPutNode();
                requireRevision(state, record);
                if (record.getRevision() == 0) {
                    requireRoom(state, record.getOwner());
                }
                SecurityTables.NODE_KEYS.put(
                        state,
                        record.getMemberBytes(),
                        record.toBuilder().setRevision(record.getRevision() + 1).build());
            }
            case DELETE_NODE -> {
                requireRevision(state, command.getDeleteNode());
                SecurityTables.NODE_KEYS.delete(state, command.getDeleteNode().getMemberBytes());
            }
            case CHANGE_NOT_SET -> throw new IllegalStateException("command of a newer version");
        }
    }

    private static void requireRevision(Transaction state, NodeKeysRecord record) {
        requireRevision(
                SecurityTables.NODE_KEYS.get(state, record.getMemberBytes()).map(NodeKeysRecord::getRevision),
                record.getRevision());
    }

    private static void requireRevision(Optional<Long> stored, long expected) {
        if (stored.orElse(0L) != expected) {
            throw new FsException(Errno.EBUSY, "the keys were changed concurrently; try again");
        }
    }

    private static void requireRoom(Transaction state, String owner) {
        int[] owned = {0};
        SecurityTables.NODE_KEYS.scan(state, (member, keys) -> {
            owned[0] += keys.getOwner().equals(owner) ? 1 : 0;
            return true;
        });
        if (owned[0] >= NODES_PER_OWNER_MAX) {
            throw new FsException(
                    Errno.ENOSPC, "host " + owner + " already has keys for " + NODES_PER_OWNER_MAX + " nodes");
        }
    }
}
