package io.dbfs.host.encryption;

import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.crypto.RecoveryKey;
import io.dbfs.proto.DirectoryKeys;
import io.dbfs.proto.NodeKeysRecord;
import io.dbfs.proto.RecoveryWrapping;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Unlocks the data directory of a stopped server with the recovery key, and lets the server's usual key unlock it again. */
public record KeyRecovery(RecoveryKey recovery) {
    /** Recovers the directory of {@code dbfs up}. */
    public void recoverLocal(Path data) throws IOException {
        requireEncrypted(data);
        recoverSupernode(data, LocalStorage.key(data, null));
    }

    /** Recovers the directory of a supernode process. A key file that is missing is created. */
    public void recoverSupernode(Path data, LocalKey key) throws IOException {
        requireEncrypted(data);
        DirectoryKeys keys = Vault.keysOf(data);
        try (Vault vault = unlock(data, keys, List.of(keys.getRecovery()))) {
            vault.wrap(key.keys(true).get(0));
        }
    }

    /** Recovers the directory of a node for the running supernode, which creates a key if the node has none. */
    public void recoverNode(Path data, String member, SupernodeLink supernode, Optional<BackupSecrets> backup)
            throws IOException {
        requireEncrypted(data);
        NodeKey key = new NodeKey(member, supernode);
        List<RecoveryWrapping> wrappings = backup.isPresent()
                ? keysOf(backup.get(), member).getRecoveryList()
                : key.ask(false).getRecoveryList();
        try (Vault vault = unlock(data, remainingKeys(data), wrappings)) {
            vault.wrap(key.keys(true).get(0));
        }
    }

    /** Opens the directory of a node for a restore, without a supernode. Empty: the directory is not encrypted and stays so. */
    public Optional<Vault> restoreNode(Path data, String member, BackupSecrets backup) throws IOException {
        if (!Vault.isAt(data) && (!Conversion.isUnused(data) || Disks.OF_HOST.isEncrypted(data))) {
            return Optional.empty();
        }
        NodeKeysRecord node = keysOf(backup, member);
        Vault vault = Vault.isAt(data)
                ? unlock(data, remainingKeys(data), node.getRecoveryList())
                : Vault.create(data, backup.wrappingKey(node), DirectoryKeys.getDefaultInstance());
        return Optional.of(vault.orClose(() -> {
            // The present wrapping stays, because a supernode that is not restored has the newer key.
            vault.addWrapping(backup.wrappingKey(node));
            vault.convert(() -> false);
        }));
    }

    private static NodeKeysRecord keysOf(BackupSecrets backup, String member) throws IOException {
        return backup.security()
                .nodeKeys(member)
                .orElseThrow(() -> new DataDirectoryException("the backup has no key for " + member
                        + "; use a backup that was created after its disk was encrypted"));
    }

    /** Everything else in the file can be rebuilt if it is lost. */
    private static DirectoryKeys remainingKeys(Path data) throws IOException {
        try {
            return Vault.keysOf(data);
        } catch (DataDirectoryException lost) {
            return DirectoryKeys.getDefaultInstance();
        }
    }

    private static void requireEncrypted(Path data) throws IOException {
        if (!Vault.isAt(data)) {
            throw new DataDirectoryException(
                    data + " is not an encrypted data directory; check that its disk is mounted");
        }
    }

    private Vault unlock(Path data, DirectoryKeys keys, List<RecoveryWrapping> wrappings) throws IOException {
        for (RecoveryWrapping wrapping : wrappings) {
            Optional<byte[]> key = Vault.unwrap(wrapping, recovery)
                    .filter(opened -> keys.getDirectoryId().isEmpty()
                            || keys.getDirectoryId().equals(wrapping.getDirectoryId()));
            Optional<Vault> vault = key.isPresent() ? Vault.unlock(data, key.get(), keys) : Optional.empty();
            if (vault.isPresent()) {
                return vault.get();
            }
        }
        throw new DataDirectoryException(
                data + " cannot be unlocked with the recovery key " + RecoveryKey.fingerprint(recovery.publicKey())
                        + "; use the key that was current when its server last ran, and for a node a backup of that time");
    }
}
