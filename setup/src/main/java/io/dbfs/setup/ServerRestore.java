package io.dbfs.setup;

import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.cluster.node.DiskSource;
import io.dbfs.cluster.node.NodeServer;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.Progress;
import io.dbfs.common.security.RecoveryKey;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.host.UnitUser;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.raft.backup.BackupKey;
import io.dbfs.raft.backup.BackupReader;
import io.dbfs.server.ConfiguredDisks;
import io.dbfs.server.NodeSettings;
import io.dbfs.server.ServerFile;
import io.dbfs.server.SupernodeSettings;
import io.dbfs.server.encryption.BackupSecrets;
import io.dbfs.server.encryption.KeyRecovery;
import io.dbfs.server.encryption.Vault;
import io.dbfs.supernode.SupernodeServer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restores the metadata of stopped servers on this host.
 *
 * @param recovery the key of an encrypted backup
 * @param hostName the name in the certificates that are issued if this host has none
 * @param replaces whether metadata that a server still has is set aside; otherwise that server is refused
 * @param onSetAside receives the new path of each directory that is set aside
 */
public record ServerRestore(
        Path backup,
        Optional<RecoveryKey> recovery,
        String hostName,
        boolean replaces,
        Consumer<Path> onSetAside,
        Progress progress) {
    private static final List<String> METADATA = List.of("raft", "state");

    /** Refuses a wrong or missing key, and a restore that would discard all keys, without changing anything. */
    public void check(ServerFile server) throws IOException {
        try (BackupReader reader = BackupReader.open(backup, group(server), key(), bytes -> {})) {
            checkDisks(server, reader.header().getOrigin().getFeatureLevel());
        }
        if (recovery.isEmpty() && replaces && server.role() == Role.SUPERNODE && Vault.isAt(server.data())) {
            throw new DataDirectoryException(
                    backup
                            + " was created before the system was encrypted, and would discard the keys of all nodes; use a later backup");
        }
    }

    private void checkDisks(ServerFile server, int featureLevel) throws IOException {
        if (featureLevel < FeatureLevel.RELEASE_0_4 && !server.disks().isEmpty()) {
            throw new DataDirectoryException(backup
                    + " predates `dbfs upgrade finalize`, and needs a process for each disk; delete `disks` from "
                    + server.path() + ", remove the suffix `.merged` from the other files, and restore them too");
        }
        if (recovery.isEmpty() || server.disks().isEmpty()) {
            return;
        }
        BackupSecrets secrets = BackupSecrets.read(backup, recovery.get());
        for (Map.Entry<String, DiskConfig> disk : server.disks().entrySet()) {
            if (Vault.isAt(disk.getValue().path())
                    && secrets.security().nodeKeys(disk.getKey()).isEmpty()) {
                throw new DataDirectoryException(
                        "the backup has no key for " + disk.getValue().path()
                                + "; use a later backup, or give up the chunks on this disk with: dbfs node detach --force "
                                + disk.getValue().name());
            }
        }
    }

    /** Restores one server. Returns whether it has the metadata now; otherwise the others send it. */
    public boolean restore(ServerFile server) throws IOException {
        check(server);
        boolean ofUnit = UnitUser.owns(server.data());
        Optional<BackupSecrets> secrets =
                recovery.isPresent() ? Optional.of(BackupSecrets.read(backup, recovery.get())) : Optional.empty();
        boolean restored = secrets.isPresent()
                ? restoreEncrypted(server, recovery.orElseThrow(), secrets.get())
                : server.unlocked(directory -> load(server, directory));
        if (ofUnit) {
            UnitUser.give(server.data());
            if (server.role() == Role.SUPERNODE && Vault.isAt(server.data())) {
                server.key().giveToUnit();
            }
        }
        restoreDisks(server, secrets);
        return restored;
    }

    private boolean restoreEncrypted(ServerFile server, RecoveryKey key, BackupSecrets secrets) throws IOException {
        SecurityDirectory certificates = server.requireCertificates();
        for (Role role : server.role() == Role.NODE ? List.of(Role.NODE, Role.GATEWAY) : List.of(Role.SUPERNODE)) {
            secrets.equip(certificates, role, hostName, InstantSource.system().instant());
        }
        ServiceFile service = new ServiceFile(
                server.role().text(), server.path().toAbsolutePath().normalize());
        if (service.unit().isPresent()) {
            service.giveCertificates(certificates);
        }
        if (server.role() == Role.SUPERNODE) {
            if (Vault.isAt(server.data()) && !server.key().unlocks(server.data())) {
                new KeyRecovery(key).recoverSupernode(server.data(), server.key());
            }
            return server.unlocked(directory -> load(server, directory));
        }
        Optional<Vault> unlocked = new KeyRecovery(key).restoreNode(server.data(), server.member(), secrets);
        if (unlocked.isEmpty()) {
            return load(server, server.data());
        }
        try (Vault vault = unlocked.get()) {
            return load(server, vault.contents());
        }
    }

    private void restoreDisks(ServerFile server, Optional<BackupSecrets> secrets) throws IOException {
        for (Map.Entry<String, DiskConfig> disk : server.disks().entrySet()) {
            Path path = disk.getValue().path();
            boolean ofUnit = UnitUser.owns(path);
            if (recovery.isPresent() && Vault.isAt(path)) {
                try (Vault vault = new KeyRecovery(recovery.get())
                        .restoreNode(path, disk.getKey(), secrets.orElseThrow())
                        .orElseThrow()) {
                    NodeServer.restoreDisk(vault.contents());
                }
            } else if (Files.exists(path.resolve(DataDirectory.IDENTITY_FILE))) {
                try (ConfiguredDisks disks = new ConfiguredDisks(server.path());
                        DiskSource.Unlocked unlocked = disks.unlock(disk.getValue(), () -> false)) {
                    NodeServer.restoreDisk(unlocked.directory());
                }
            }
            if (ofUnit) {
                UnitUser.give(path);
            }
        }
    }

    private BackupKey key() {
        return recovery.map(BackupKey::of).orElse(BackupKey.NONE);
    }

    private static String group(ServerFile server) {
        return server.role() == Role.SUPERNODE
                ? SupernodeServer.GROUP_ID
                : NodeServer.groupId(NodeSettings.read(server.path()).self().cluster());
    }

    private boolean load(ServerFile server, Path directory) throws IOException {
        if (METADATA.stream().anyMatch(name -> Files.exists(directory.resolve(name)))) {
            if (replaces) {
                setAside(server, directory);
            } else if (!directory.equals(server.data()) && Files.exists(directory.resolve("state"))) {
                throw new DataDirectoryException(
                        server.data() + " already has metadata; to set it aside, use --replace");
            }
        }
        String group = group(server);
        try (Progress.Step step = progress.start(Progress.BYTES, Files.size(BackupReader.file(backup, group)));
                BackupReader reader = BackupReader.open(backup, group, key(), step::add)) {
            return server.role() == Role.SUPERNODE
                    ? SupernodeServer.restore(
                            SupernodeSettings.read(server.path()).withDataDir(directory), reader)
                    : NodeServer.restore(NodeSettings.read(server.path()).withDataDirectory(directory), reader);
        }
    }

    private void setAside(ServerFile server, Path directory) throws IOException {
        try (BackupReader reader = BackupReader.open(backup, group(server), key(), bytes -> {})) {
            reader.requireSystemOf(List.of(directory));
            reader.forEach((record, value) -> {});
        }
        FileChannel lock = DataDirectory.lock(directory);
        try (lock) {
            for (String name : METADATA) {
                if (Files.exists(directory.resolve(name))) {
                    onSetAside.accept(Files.move(
                            directory.resolve(name),
                            directory.resolve(
                                    name + ".replaced-" + InstantSource.system().millis())));
                }
            }
            DurableFiles.sync(directory);
        }
    }
}
