package io.dbfs.common.security;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.KeyAgreement;

/**
 * The X25519 key pair that opens everything in an encrypted system. Only the administrator has this private half; servers seal secrets
 * with the public half. A sealed secret is an ephemeral public key followed by a {@link SecretBox}, whose key is the SHA-256 hash of the
 * shared secret and both public keys. Immutable.
 */
public final class RecoveryKey {
    private static final int BYTES = 32;
    private static final int CHECKSUM_BYTES = 4;
    private static final String PREFIX = "DBFS2-";
    private static final Pattern TEXT = Pattern.compile("(?i)" + PREFIX + "((?:[\\s-]*[0-9a-f]){72})");
    private static final ByteString BASE_POINT = ByteString.copyFrom(Arrays.copyOf(new byte[] {9}, BYTES));

    private final byte[] secret;

    private RecoveryKey(byte[] secret) {
        this.secret = secret;
    }

    public static RecoveryKey create() {
        return new RecoveryKey(SecretBox.random(BYTES));
    }

    /**
     * Finds a key in a text, such as the saved output of the command that printed it.
     *
     * @throws IllegalArgumentException with a message that does not contain the text
     */
    public static RecoveryKey parse(String text) {
        Matcher found = TEXT.matcher(text);
        if (!found.find()) {
            throw new IllegalArgumentException(
                    "contains no recovery key (expected: " + PREFIX + " and nine groups of eight characters)");
        }
        byte[] bytes = HexFormat.of().parseHex(found.group(1).replaceAll("[\\s-]", ""));
        RecoveryKey key = new RecoveryKey(Arrays.copyOf(bytes, BYTES));
        if (!Arrays.equals(bytes, key.withChecksum())) {
            throw new IllegalArgumentException("the recovery key has a typing error; compare it with the original");
        }
        return key;
    }

    /** Returns the private half as the administrator sees it. */
    public String text() {
        return PREFIX + HexFormat.of().formatHex(withChecksum()).replaceAll("(.{8})(?!$)", "$1-");
    }

    private byte[] withChecksum() {
        return ByteBuffer.allocate(BYTES + CHECKSUM_BYTES)
                .put(secret)
                .put(hash(ByteString.copyFrom(secret)), 0, CHECKSUM_BYTES)
                .array();
    }

    public ByteString publicKey() {
        return agree(BASE_POINT).orElseThrow();
    }

    /** Returns a short name for a public key, which is not secret. */
    public static String fingerprint(ByteString publicKey) {
        return HexFormat.of().formatHex(hash(publicKey), 0, CHECKSUM_BYTES);
    }

    /** Returns whether secrets can be sealed with these bytes. */
    public static boolean isPublicKey(ByteString publicKey) {
        return create().agree(publicKey).isPresent();
    }

    /**
     * Encrypts a secret so that only the private half opens it.
     *
     * @throws IllegalArgumentException unless {@link #isPublicKey}
     */
    public static ByteString seal(ByteString publicKey, byte[] secret, String purpose) {
        RecoveryKey ephemeral = create();
        ByteString shared =
                ephemeral.agree(publicKey).orElseThrow(() -> new IllegalArgumentException("not an X25519 public key"));
        ByteString sender = ephemeral.publicKey();
        return sender.concat(box(shared, sender, publicKey).seal(secret, ByteString.copyFromUtf8(purpose)));
    }

    /** Decrypts a secret; empty if it was sealed for another key or purpose, or is damaged. */
    public Optional<byte[]> open(ByteString sealed, String purpose) {
        ByteString sender = sealed.substring(0, Math.min(BYTES, sealed.size()));
        return agree(sender)
                .flatMap(shared -> box(shared, sender, publicKey())
                        .open(sealed.substring(BYTES), ByteString.copyFromUtf8(purpose)));
    }

    private static SecretBox box(ByteString shared, ByteString sender, ByteString recipient) {
        return new SecretBox(hash(shared.concat(sender).concat(recipient)));
    }

    /** Returns the X25519 function of the private half and a point; empty if that is not a usable public key. */
    private Optional<ByteString> agree(ByteString point) {
        if (point.size() != BYTES) {
            return Optional.empty();
        }
        byte[] bigEndian = new byte[BYTES];
        for (int i = 0; i < BYTES; i++) {
            bigEndian[i] = point.byteAt(BYTES - 1 - i);
        }
        try {
            KeyFactory factory = KeyFactory.getInstance("X25519");
            KeyAgreement agreement = KeyAgreement.getInstance("X25519");
            agreement.init(factory.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, secret)));
            agreement.doPhase(
                    factory.generatePublic(
                            new XECPublicKeySpec(NamedParameterSpec.X25519, new BigInteger(1, bigEndian))),
                    true);
            return Optional.of(ByteString.copyFrom(agreement.generateSecret()));
        } catch (InvalidKeyException smallOrder) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JRE has X25519", e);
        }
    }

    private static byte[] hash(ByteString bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes.toByteArray());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JRE has SHA-256", e);
        }
    }
}
