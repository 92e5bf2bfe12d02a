package io.dbfs.names.state;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.StateReader;
import io.dbfs.proto.CapabilityKeyRecord;
import io.dbfs.proto.CapabilityKeysRecord;
import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.EncryptionRecord;
import io.dbfs.proto.ExportRecord;
import io.dbfs.proto.IdentityRecord;
import io.dbfs.proto.NodeKeysRecord;
import io.dbfs.proto.SecurityRecord;
import io.dbfs.proto.TokenRecord;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UserListRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the authority's part of a state. As thread-safe as the state, which the caller closes. */
public final class SecurityReader {
    private final StateReader state;

    SecurityReader(StateReader state) {
        this.state = state;
    }

    /** The authorities; empty if the system runs without security. */
    public Optional<SecurityRecord> authorities() {
        return SecurityTables.SECURITY.get(state);
    }

    /** The keys that sign capabilities, the newest last; empty until the leader has made one. */
    public List<CapabilityKeyRecord> capabilityKeys() {
        return SecurityTables.CAPABILITY_KEYS
                .get(state)
                .map(CapabilityKeysRecord::getKeysList)
                .orElse(List.of());
    }

    /** Every token, expired ones included until they are removed. */
    public List<TokenRecord> tokens() {
        List<TokenRecord> tokens = new ArrayList<>();
        SecurityTables.TOKENS.scan(state, (id, token) -> tokens.add(token));
        return tokens;
    }

    /** The token of this secret; EACCES if there is none. */
    public TokenRecord requireToken(ByteString secretHash) {
        return SecurityTables.TOKENS
                .get(state, SecurityTables.tokenId(secretHash))
                .filter(found -> found.getSecretHash().equals(secretHash))
                .orElseThrow(() -> new FsException(
                        Errno.EACCES, "unknown token: it was revoked, expired long ago, or belongs to another system"));
    }

    /** Visits the identities that follow {@code after}, sorted by role and name, until {@code visitor} returns false. */
    public void identitiesAfter(ByteString after, IdentityVisitor visitor) {
        SecurityTables.IDENTITIES.scan(state, following(after), 0, visitor::visit);
    }

    /** The certificates of an identity, the newest last; empty if it is not known. */
    public List<CertificateRecord> certificates(String role, String name) {
        return SecurityTables.IDENTITIES
                .get(state, SecurityTables.identity(role, name))
                .map(IdentityRecord::getCertificatesList)
                .orElse(List.of());
    }

    /** Serial numbers of revoked certificates, in order. */
    public List<Long> revokedSerials() {
        List<Long> serials = new ArrayList<>();
        SecurityTables.REVOKED.scan(state, serials::add);
        return serials;
    }

    /** Returns the serial numbers of certificates whose export does not exist. Reads all identities. */
    public List<Long> serialsWithoutExport() {
        Set<String> exports = exports().keySet();
        List<Long> serials = new ArrayList<>();
        identitiesAfter(ByteString.EMPTY, (key, identity) -> {
            identity.getCertificatesList().stream()
                    .filter(certificate ->
                            !certificate.getExport().isEmpty() && !exports.contains(certificate.getExport()))
                    .forEach(certificate -> serials.add(certificate.getSerial()));
            return true;
        });
        return serials;
    }

    /** The number and version of users; the default if there has never been one. */
    public UserListRecord userList() {
        return SecurityTables.USER_LIST.get(state).orElse(UserListRecord.getDefaultInstance());
    }

    /** The user of this name. */
    public Optional<UserInfo> user(String name) {
        return SecurityTables.USERS.get(state, ByteString.copyFromUtf8(name));
    }

    /** Up to {@code limit} users whose names follow {@code after}, by name. */
    public List<UserInfo> usersAfter(ByteString after, int limit) {
        List<UserInfo> users = new ArrayList<>();
        SecurityTables.USERS.scan(state, following(after), 0, (name, user) -> {
            users.add(user);
            return users.size() < limit;
        });
        return users;
    }

    private static ByteString following(ByteString key) {
        return key.isEmpty() ? key : key.concat(ByteString.copyFrom(new byte[1]));
    }

    /** All exports, sorted by name. */
    public Map<String, ExportRecord> exports() {
        Map<String, ExportRecord> exports = new LinkedHashMap<>();
        SecurityTables.EXPORTS.scan(state, (name, export) -> {
            exports.put(name.toStringUtf8(), export);
            return true;
        });
        return exports;
    }

    /** The export of this name. */
    public Optional<ExportRecord> export(String name) {
        return SecurityTables.EXPORTS.get(state, ByteString.copyFromUtf8(name));
    }

    /** Receives the identities of a scan. */
    @FunctionalInterface
    public interface IdentityVisitor {
        /** Returns whether to continue. A later scan can resume after {@code key}. */
        boolean visit(ByteString key, IdentityRecord identity);
    }

    /** Returns the record of encryption at rest, which has no recovery key if the system is not encrypted. */
    public EncryptionRecord encryption() {
        return SecurityTables.ENCRYPTION.get(state).orElse(EncryptionRecord.getDefaultInstance());
    }

    public Optional<NodeKeysRecord> nodeKeys(String member) {
        return SecurityTables.NODE_KEYS.get(state, ByteString.copyFromUtf8(member));
    }

    /** Returns the keys of the nodes that are being removed. */
    public List<NodeKeysRecord> retiringNodeKeys() {
        List<NodeKeysRecord> retiring = new ArrayList<>();
        SecurityTables.NODE_KEYS.scan(state, (member, keys) -> {
            if (keys.getRetiring()) {
                retiring.add(keys);
            }
            return true;
        });
        return retiring;
    }
}
