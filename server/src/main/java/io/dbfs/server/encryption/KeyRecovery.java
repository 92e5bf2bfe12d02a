package io.dbfs.server.encryption;

import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.security.RecoveryKey;
import io.dbfs.host.UnitUser;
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
            vault.wrap(key.ensureKeys().get(0));
        }
        if (UnitUser.owns(data)) {
            key.giveToUnit();
        }
    }

    /** Recovers the directory of a node for the running supernode, which creates a key if the node has none. */
    public void recoverNode(Path data, String member, SupernodeLink supernode, Optional<BackupSecrets> backup)
            throws IOException {
        requireEncrypted(data);
        NodeKey key = new NodeKey(member, supernode);

        try (Vault vault = backup.isPresent()
                ? unlock(data, member, backup.get())
                : unlock(data, remainingKeys(data), key.fetch().getRecoveryList())) {
            vault.wrap(key.ensureKeys().get(0));
        }
    }

    /** Opens the directory of a node for a restore, without a supernode. Empty: the directory is not encrypted and stays so. */
    public Optional<Vault> restoreNode(Path data, String member, BackupSecrets backup) throws IOException {
        if (!Vault.isAt(data) && (!Conversion.isUnused(data) || Disks.OF_HOST.isEncrypted(data))) {
            return Optional.empty();
        }
        NodeKeysRecord node = keysOf(backup, member);
        Vault vault = Vault.isAt(data)
                ? unlock(data, member, backup)
                : Vault.create(data, backup.wrappingKeys(node).get(0), DirectoryKeys.getDefaultInstance());
        return Optional.of(vault.orClose(() -> {
            // The present wrapping stays, because a supernode that is not restored has the newer key.
            vault.addWrapping(backup.wrappingKeys(node).get(0));
            vault.convert(() -> false);
        }));
    }

    /** A node that was down while the recovery key was replaced has no wrapping for it, but its own key is in the backup. */
    private Vault unlock(Path data, String member, BackupSecrets backup) throws IOException {
        NodeKeysRecord node = keysOf(backup, member);
        DirectoryKeys keys = remainingKeys(data);
        Optional<byte[]> key = Vault.unwrap(keys, backup.wrappingKeys(node));
        Optional<Vault> vault = key.isPresent() ? Vault.unlock(data, key.get(), keys) : Optional.empty();
        return vault.isPresent() ? vault.get() : unlock(data, keys, node.getRecoveryList());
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
