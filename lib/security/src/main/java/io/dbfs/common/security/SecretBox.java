package io.dbfs.common.security;

import com.google.protobuf.ByteString;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts and authenticates messages with one AES-256-GCM key. Immutable. */
public final class SecretBox {
    public static final int KEY_BYTES = 32;
    public static final int NONCE_BYTES = 12;

    private static final int TAG_BYTES = 16;

    private final SecretKeySpec key;

    public SecretBox(byte[] key) {
        if (key.length != KEY_BYTES) {
            throw new IllegalArgumentException("key of " + key.length + " bytes (expected: " + KEY_BYTES + ")");
        }
        this.key = new SecretKeySpec(key, "AES");
    }

    /** Returns cryptographically secure random bytes. */
    public static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    /**
     * Encrypts a secret with a random nonce.
     *
     * @param purpose must be the same when the secret is opened
     */
    public ByteString seal(byte[] secret, ByteString purpose) {
        byte[] nonce = random(NONCE_BYTES);
        return ByteString.copyFrom(nonce).concat(ByteString.copyFrom(encrypt(nonce, secret, purpose)));
    }

    /** Decrypts a secret; empty if it was sealed with another key or for another purpose, or is damaged. */
    public Optional<byte[]> open(ByteString sealed, ByteString purpose) {
        return sealed.size() < NONCE_BYTES
                ? Optional.empty()
                : decrypt(
                        sealed.substring(0, NONCE_BYTES).toByteArray(),
                        sealed.substring(NONCE_BYTES).toByteArray(),
                        purpose);
    }

    /** Encrypts a message. The caller must never use a nonce twice with one key. */
    public byte[] encrypt(byte[] nonce, byte[] message, ByteString associated) {
        try {
            return cipher(Cipher.ENCRYPT_MODE, nonce, associated).doFinal(message);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JRE has AES-GCM", e);
        }
    }

    /** Decrypts a message; empty if it is not authentic. */
    public Optional<byte[]> decrypt(byte[] nonce, byte[] encrypted, ByteString associated) {
        if (encrypted.length < TAG_BYTES) {
            return Optional.empty();
        }
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, nonce, associated).doFinal(encrypted));
        } catch (AEADBadTagException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JRE has AES-GCM", e);
        }
    }

    private Cipher cipher(int mode, byte[] nonce, ByteString associated) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        cipher.updateAAD(associated.toByteArray());
        return cipher;
    }
}
