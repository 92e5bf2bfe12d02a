package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.SecretBox;
import java.util.Optional;

/**
 * The key that encrypts the CAs' private keys in the replicated state (AES-256-GCM). Every supernode process stores it
 * in a separate file, so a copy of the state or the log is not enough to issue certificates. Immutable.
 */
final class GroupKey {
    static final int BYTES = SecretBox.KEY_BYTES;

    private final byte[] key;

    GroupKey(byte[] key) {
        if (key.length != BYTES) {
            throw new IllegalArgumentException("group key of " + key.length + " bytes (expected: " + BYTES + ")");
        }
        this.key = key.clone();
    }

    static GroupKey create() {
        return new GroupKey(SecretBox.random(BYTES));
    }

    byte[] bytes() {
        return key.clone();
    }

    /** Encrypts a secret, which can be opened only as the secret of the same owner. */
    ByteString seal(byte[] secret, ByteString owner) {
        return new SecretBox(key).seal(secret, owner);
    }

    /** Decrypts a secret; empty if it was sealed with another key, for another owner, or is damaged. */
    Optional<byte[]> open(ByteString sealed, ByteString owner) {
        return new SecretBox(key).open(sealed, owner);
    }
}
