package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.AuthorityRecord;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Opens the authorities' private keys in the state with this process's group key. Thread-safe. */
public final class AuthorityKeys {
    private final Optional<AuthorityFiles> files;
    /** The decrypted CAs, by the hash of their public key. */
    private final Map<ByteString, CertificateAuthority> opened = new ConcurrentHashMap<>();

    private @Nullable GroupKey groupKey;

    /** @param files of this process; empty if it has no directory for them */
    public AuthorityKeys(Optional<AuthorityFiles> files) {
        this.files = files;
    }

    /** The key that every process of the group needs; EIO if this one does not have it. */
    public synchronized byte[] groupKey() {
        return requireGroupKey().bytes();
    }

    /** Whether this process has a pending CA, or has imported one. The caller may have read the state before the import. */
    boolean hasNewAuthority() {
        return files.filter(AuthorityFiles::hasFounded).isPresent();
    }

    private synchronized GroupKey requireGroupKey() {
        if (groupKey == null) {
            try {
                groupKey = files.isEmpty() ? null : files.get().groupKey().orElse(null);
            } catch (IOException e) {
                throw new FsException(Errno.EIO, String.valueOf(e.getMessage()), e);
            }
        }
        if (groupKey == null) {
            throw new FsException(
                    Errno.EIO,
                    "this supernode process cannot certify: its file group.key is missing; another process has a copy");
        }
        return groupKey;
    }

    /** An authority of the state with its private key; EIO if this process cannot open it. */
    CertificateAuthority open(AuthorityRecord record) {
        return opened.computeIfAbsent(record.getKeyHash(), _ -> open(requireGroupKey(), record));
    }

    static CertificateAuthority open(GroupKey groupKey, AuthorityRecord record) {
        byte[] key = groupKey.open(record.getSealedKey(), record.getKeyHash())
                .orElseThrow(() -> new FsException(
                        Errno.EIO, "this supernode process cannot certify: its file group.key is of another group"));
        return new CertificateAuthority(Der.certificate(record.getCertificate()), privateKey(key));
    }

    /** Encrypts a secret of the state; EIO without the group key. */
    ByteString sealSecret(byte[] secret, ByteString owner) {
        return requireGroupKey().seal(secret, owner);
    }

    /** Opens what {@link #sealSecret} has encrypted for the same owner; empty if that was with another group key. */
    Optional<byte[]> openSecret(ByteString sealed, ByteString owner) {
        return requireGroupKey().open(sealed, owner);
    }

    private static PrivateKey privateKey(byte[] encoded) {
        try {
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a damaged key in the state", e);
        }
    }

    /** Returns a CA's record for the state, with its private key encrypted. */
    AuthorityRecord.Builder seal(CertificateAuthority authority) {
        ByteString hash = SystemAuthority.keyHash(authority.certificate().getPublicKey());
        return AuthorityRecord.newBuilder()
                .setKeyHash(hash)
                .setCertificate(ByteString.copyFrom(Der.encode(authority.certificate())))
                .setSealedKey(requireGroupKey().seal(authority.key().getEncoded(), hash));
    }
}
