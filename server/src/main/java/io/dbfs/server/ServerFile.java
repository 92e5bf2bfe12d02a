package io.dbfs.server;

import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.cluster.node.NodeDescription;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Schema;
import io.dbfs.common.security.EncryptionMembers;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.server.encryption.DiskKeys;
import io.dbfs.server.encryption.EncryptionMark;
import io.dbfs.server.encryption.LocalKey;
import io.dbfs.server.encryption.ServerStorage;
import io.dbfs.server.encryption.SupernodeLink;
import io.dbfs.server.encryption.Vault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The configuration file of a supernode process or a node, as far as it concerns the data directory and its keys. */
public record ServerFile(Role role, Path path) {
    /**
     * Reads the role of a file.
     *
     * @throws CommandFailure if that stores no data
     */
    public static ServerFile of(Path path) {
        String role = Schema.roleOf(path).orElse("none");
        return new ServerFile(
                Role.of(role)
                        .filter(found -> found == Role.SUPERNODE || found == Role.NODE)
                        .orElseThrow(() ->
                                CommandFailure.usage(path + ": role: " + role + " (expected: supernode or node)")),
                path);
    }

    public Path data() {
        return Servers.data(role.text(), path);
    }

    /** Returns the server's name in the status of encryption. */
    public String member() {
        if (role == Role.SUPERNODE) {
            return EncryptionMembers.supernode(
                    SupernodeSettings.read(path).self().apiAddress());
        }
        NodeDescription self = NodeSettings.read(path).self();
        return EncryptionMembers.node(self.cluster(), self.name());
    }

    /** Returns the host's certificates; empty in a system without security. */
    public Optional<SecurityDirectory> certificates() {
        return (role == Role.SUPERNODE ? SupernodeSettings.SCHEMA : NodeSettings.SCHEMA)
                .read(path)
                .get(SecurityDirectory.SETTING)
                .map(SecurityDirectory::new);
    }

    /** Returns the host's certificates, without which there is no encryption. */
    public SecurityDirectory requireCertificates() {
        return certificates()
                .orElseThrow(
                        () -> CommandFailure.usage(
                                path
                                        + ": `security` is not set (expected: the certificate directory, because the data is encrypted)"));
    }

    /** Returns the key of a supernode process. */
    public LocalKey key() {
        return SupernodeSettings.key(path, requireCertificates());
    }

    /** Returns a connection to the supernode, which the caller closes. */
    public SupernodeLink link() {
        return new SupernodeLink(
                requireCertificates(),
                role,
                role == Role.SUPERNODE
                        ? List.of(SupernodeSettings.read(path).self().apiAddress())
                        : NodeSettings.read(path).self().supernodes());
    }

    public EncryptionMark mark() {
        return new EncryptionMark(requireCertificates().of(role));
    }

    /** Returns the data directory, which is not unlocked yet. */
    public ServerStorage storage(SupernodeLink link) throws IOException {
        List<Path> needed = new ArrayList<>(List.of(path, requireCertificates().path()));
        if (role == Role.NODE) {
            return ServerStorage.ofNode(data(), member(), link, mark()).needing(needed);
        }
        needed.addAll(key().files());
        return ServerStorage.ofSupernode(data(), key(), mark()).needing(needed);
    }

    /** Returns the further disks of a storage process, by their names in the status of encryption. */
    public Map<String, DiskConfig> disks() {
        Map<String, DiskConfig> disks = new LinkedHashMap<>();
        if (role == Role.NODE) {
            String cluster = NodeSettings.read(path).self().cluster();
            NodeSettings.disks(path).forEach(disk -> disks.put(EncryptionMembers.node(cluster, disk.name()), disk));
        }
        return disks;
    }

    /** Returns the keys of the further disks, which the caller closes. A system without security has none. */
    public Optional<DiskKeys> diskKeys() {
        return certificates()
                .map(directory -> new DiskKeys(
                        NodeSettings.read(path).self().cluster(), link(), mark(), List.of(path, directory.path())));
    }

    /** Returns whether the directory is encrypted or may become so. */
    boolean hasKeys() {
        return certificates().isPresent() || Vault.isAt(data());
    }

    /** Work on the files of a stopped server. */
    @FunctionalInterface
    public interface Work<T> {
        T in(Path directory) throws IOException;
    }

    /** Does some work while the directory is unlocked with the server's own key. */
    public <T> T unlocked(Work<T> work) throws IOException {
        if (!hasKeys()) {
            return work.in(data());
        }
        try (SupernodeLink link = link();
                ServerStorage storage = storage(link)) {
            return work.in(storage.open(() -> false));
        }
    }
}
