package io.dbfs.common.security;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs and checks capabilities with the keys that the supernode and all storage nodes share. Thread-safe.
 *
 * <p>A capability is bound to its holder's certificate: to its system, role, name and export. No other peer can use it.
 */
public final class CapabilityKeys {
    /**
     * The lifetime of a file's capability. Access can continue this long after the file leaves the export or the export
     * is removed.
     */
    public static final Duration FILE_LIFETIME = Duration.ofMinutes(15);
    /** How long a chunk may be read: its holder could have kept the bytes, which never change. */
    public static final Duration CHUNK_READ_LIFETIME = Duration.ofHours(12);
    /** How long a new chunk may be written and committed. Clusters invalidate chunks that are not committed in time. */
    public static final Duration CHUNK_WRITE_LIFETIME = Duration.ofMinutes(15);
    /**
     * The interval of key rotation. No capability may live longer, because keys are discarded after a few rotations.
     */
    public static final Duration ROTATION = Duration.ofHours(12);

    private static final String ALGORITHM = "HmacSHA256";
    private static final int SIGNATURE_BYTES = 16;
    private static final int BYTES = Integer.BYTES + Long.BYTES + 1 + SIGNATURE_BYTES;

    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition replaced = lock.newCondition();
    private volatile List<Signer> keys = List.of();

    /** Creates an instance without keys. */
    public CapabilityKeys(InstantSource clock) {
        this.clock = clock;
    }

    /** Replaces all keys; the newest is the last. */
    public void replace(List<CapabilityKey> current) {
        lock.lock();
        try {
            keys = current.stream().map(Signer::new).toList();
            replaced.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Number of the newest key; 0 if there is none. */
    public int newest() {
        List<Signer> current = keys;
        return current.isEmpty() ? 0 : current.get(current.size() - 1).number;
    }

    /** Whether a capability was signed with a key that this process does not know yet, but will soon. */
    private boolean isAhead(SignedCapability capability) {
        byte[] encoded = capability.encoded();
        return encoded.length == BYTES && ByteBuffer.wrap(encoded).getInt() > newest();
    }

    /** Waits until the key of a capability is known. Seldom necessary: after the start, and when keys are replaced in quick succession. */
    public void awaitKeyOf(SignedCapability capability, Duration timeout) {
        if (!isAhead(capability)) {
            return;
        }
        lock.lock();
        try {
            long left = timeout.toNanos();
            while (left > 0 && isAhead(capability)) {
                left = replaced.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Signs a capability; EAGAIN without a key.
     *
     * @param writes whether it also allows changes
     */
    public SignedCapability sign(CapabilitySubject subject, boolean writes, PeerIdentity holder, Duration lifetime) {
        List<Signer> current = requireKeys();
        // Some servers may not have the newest key yet.
        Signer key = current.get(Math.max(0, current.size() - 2));
        long expires = clock.instant().plus(lifetime).getEpochSecond();
        byte mode = (byte) (writes ? 1 : 0);
        return SignedCapability.of(ByteBuffer.allocate(BYTES)
                .putInt(key.number)
                .putLong(expires)
                .put(mode)
                .put(signature(key, expires, mode, subject, holder), 0, SIGNATURE_BYTES)
                .array());
    }

    /** Fails with EAGAIN if there is no key. */
    public void requireAny() {
        var _ = requireKeys();
    }

    private List<Signer> requireKeys() {
        List<Signer> current = keys;
        if (current.isEmpty()) {
            throw new FsException(Errno.EAGAIN, "this process has not received the capability keys yet");
        }
        return current;
    }

    /** Fails unless {@link #allows}: with EAGAIN if the key is not known yet, and otherwise with EACCES. */
    public void require(SignedCapability capability, CapabilitySubject subject, boolean writes, PeerIdentity holder) {
        if (isAhead(capability)) {
            throw new FsException(Errno.EAGAIN, "this process does not know the key of a capability yet");
        }
        if (!allows(capability, subject, writes, holder)) {
            throw new FsException(
                    Errno.EACCES, holder + " has no valid capability to " + (writes ? "change " : "read ") + subject);
        }
    }

    /** Whether a capability allows its holder to read the subject, and to change it if {@code writes}. */
    public boolean allows(SignedCapability capability, CapabilitySubject subject, boolean writes, PeerIdentity holder) {
        byte[] encoded = capability.encoded();
        if (encoded.length != BYTES) {
            return false;
        }
        ByteBuffer fields = ByteBuffer.wrap(encoded);
        int number = fields.getInt();
        long expires = fields.getLong();
        byte mode = fields.get();
        byte[] signature = new byte[SIGNATURE_BYTES];
        fields.get(signature);
        return keys.stream()
                        .filter(key -> key.number == number)
                        .anyMatch(
                                key -> MessageDigest.isEqual(signature, signature(key, expires, mode, subject, holder)))
                && clock.instant().getEpochSecond() < expires
                && (mode == 1 || !writes);
    }

    private static byte[] signature(
            Signer signer, long expires, byte mode, CapabilitySubject subject, PeerIdentity holder) {
        byte[] cluster = subject.cluster().getBytes(StandardCharsets.UTF_8);
        // No part can contain a '/'.
        String identity = holder.system() + "/" + holder.role().text() + "/" + holder.name() + "/" + holder.export();
        Mac mac = signer.begin();
        // Each field has a fixed length or is preceded by it, except for the last one.
        mac.update(ByteBuffer.allocate(2 + 2 * Long.BYTES + Integer.BYTES)
                .put(mode)
                .put(subject.kind().code)
                .putLong(expires)
                .putLong(subject.id())
                .putInt(cluster.length)
                .flip());
        mac.update(cluster);
        mac.update(identity.getBytes(StandardCharsets.UTF_8));
        return Arrays.copyOf(mac.doFinal(), SIGNATURE_BYTES);
    }

    /** A key with its precomputed MAC state. Thread-safe. */
    private static final class Signer {
        private final int number;
        /** Never updated itself. */
        private final Mac begun;

        Signer(CapabilityKey key) {
            number = key.number();
            try {
                begun = Mac.getInstance(ALGORITHM);
                begun.init(new SecretKeySpec(key.secret(), ALGORITHM));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every JRE has " + ALGORITHM, e);
            }
        }

        Mac begin() {
            try {
                return (Mac) begun.clone();
            } catch (CloneNotSupportedException e) {
                throw new IllegalStateException("that of every JRE can be cloned", e);
            }
        }
    }
}
