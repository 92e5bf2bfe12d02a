package io.dbfs.server.encryption;

import com.google.protobuf.ByteString;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.SharedDirectory;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.RecoveryKey;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.machine.StateReader;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.NodeKeysRecord;
import io.dbfs.raft.GroupNames;
import io.dbfs.raft.backup.BackupKey;
import io.dbfs.raft.backup.BackupReader;
import io.dbfs.supernode.authority.AuthorityFiles;
import io.dbfs.supernode.authority.RestoredCertificates;
import io.dbfs.supernode.encryption.NodeKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The keys in an encrypted backup, which the recovery key opens. */
public record BackupSecrets(SecurityReader security, ByteString groupKey) {
    /** Reads and checks the whole file of the supernode. */
    public static BackupSecrets read(Path backup, RecoveryKey recovery) throws IOException {
        NavigableMap<byte[], byte[]> records = new TreeMap<>(Arrays::compareUnsigned);
        try (BackupReader reader =
                BackupReader.open(backup, GroupNames.SUPERNODE, BackupKey.of(recovery), bytes -> {})) {
            reader.forEach((key, value) -> {
                if (SecurityTables.owns(key)) {
                    records.put(key, value);
                }
            });
        }
        SecurityReader security = new NamesReader(new Records(records)).security();
        byte[] groupKey = recovery.open(security.encryption().getSealedGroupKey(), NodeKeys.GROUP_KEY)
                .orElseThrow(() -> new IOException(
                        backup + ": the recovery key was replaced while this backup was created; use another backup"));
        return new BackupSecrets(security, ByteString.copyFrom(groupKey));
    }

    /** Returns the wrapping keys of a node, the newest first. */
    List<byte[]> wrappingKeys(NodeKeysRecord node) {
        return new NodeKeys(groupKey::toByteArray).open(node);
    }

    /** Gives a host the certificate of a role if it has none, and a supernode process its file group.key. */
    public void equip(SecurityDirectory host, Role role, String name, Instant now) throws IOException {
        if (!host.has(role)) {
            SharedDirectory.create(host.path());
            new RestoredCertificates(security, groupKey).issue(host, role, name, now);
        } else if (!Credentials.load(host.of(role))
                .identity()
                .system()
                .equals(security.authorities().orElseThrow().getSystem())) {
            throw new DataDirectoryException(
                    host.of(role) + " belongs to another system than the backup; move it away first");
        }
        AuthorityFiles files = new AuthorityFiles(host.of(role));
        if (role == Role.SUPERNODE && !files.hasGroupKey()) {
            files.storeGroupKey(groupKey.toByteArray());
        }
        if (role != Role.GATEWAY) {
            new EncryptionMark(host.of(role)).write(security.encryption().getRecoveryKey());
        }
    }

    private record Records(NavigableMap<byte[], byte[]> records) implements StateReader {
        @Override
        public Optional<byte[]> get(byte[] key) {
            return Optional.ofNullable(records.get(key));
        }

        @Override
        public void scan(byte[] prefix, byte[] from, Visitor visitor) {
            for (Map.Entry<byte[], byte[]> record : records.tailMap(
                            Arrays.compareUnsigned(from, prefix) > 0 ? from : prefix, true)
                    .entrySet()) {
                byte[] key = record.getKey();
                if (!Arrays.equals(key, 0, Math.min(key.length, prefix.length), prefix, 0, prefix.length)
                        || !visitor.visit(key, record.getValue())) {
                    return;
                }
            }
        }
    }
}
