package io.dbfs.cluster.capability;

import com.google.protobuf.ByteString;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.common.security.CapabilitySubject;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Sha256;
import io.dbfs.common.security.SignedCapability;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Supplier;

/** A caller that is limited to an export: checks its capabilities, and signs new ones for chunks. Thread-safe. */
public final class LimitedCaller {
    /** The supernode numbers sessions from 1 and never reaches this bit. */
    private static final long OWN_SESSION = 1L << 63;

    private static final Duration KEY_TIMEOUT = Duration.ofSeconds(5);

    private final CapabilityKeys keys;
    private final Supplier<String> cluster;
    private final PeerIdentity identity;

    LimitedCaller(CapabilityKeys keys, Supplier<String> cluster, PeerIdentity identity) {
        this.keys = keys;
        this.cluster = cluster;
        this.identity = identity;
    }

    /** Waits for a few seconds at most until the node can check a capability; for threads that may block. */
    public void awaitKeyOf(ByteString capability) {
        keys.awaitKeyOf(SignedCapability.of(capability.toByteArray()), KEY_TIMEOUT);
    }

    /** UUID of this node's cluster. */
    public String cluster() {
        return cluster.get();
    }

    /** Fails with EAGAIN until this node can sign and check capabilities, which is shortly after it starts. */
    void requireReady() {
        keys.requireAny();
        var _ = cluster.get();
    }

    /** Fails with EACCES unless the capability grants this right to the file. */
    void requireFile(long inode, ByteString capability, Right right) {
        require(CapabilitySubject.file(InodeId.of(inode)), capability, right);
    }

    /** Whether the caller may read a file. */
    boolean mayRead(long inode, ByteString capability) {
        return keys.allows(
                SignedCapability.of(capability.toByteArray()),
                CapabilitySubject.file(InodeId.of(inode)),
                false,
                identity);
    }

    /** As {@link #requireFile}, for a chunk. */
    public void requireChunk(long chunk, ByteString capability, Right right) {
        require(CapabilitySubject.chunk(cluster.get(), new ChunkId(chunk)), capability, right);
    }

    /** Fails with EACCES unless the caller may allocate new chunks. */
    void requireNewChunks(ByteString capability) {
        require(CapabilitySubject.newChunks(), capability, Right.WRITE);
    }

    private void require(CapabilitySubject subject, ByteString capability, Right right) {
        keys.require(SignedCapability.of(capability.toByteArray()), subject, right == Right.WRITE, identity);
    }

    /** Returns a capability that grants this right to a chunk. */
    ByteString signChunk(long chunk, Right right) {
        Duration lifetime =
                right == Right.WRITE ? CapabilityKeys.CHUNK_WRITE_LIFETIME : CapabilityKeys.CHUNK_READ_LIFETIME;
        CapabilitySubject subject = CapabilitySubject.chunk(cluster.get(), new ChunkId(chunk));
        return ByteString.copyFrom(
                keys.sign(subject, right == Right.WRITE, identity, lifetime).encoded());
    }

    /**
     * Maps a caller's session ID to the one that the cluster uses. Session IDs can be guessed, and they own locks and
     * operation outcomes, so the caller must not impersonate another mount. The ID 0 (no session) is unchanged.
     */
    long session(long claimed) {
        if (claimed == 0) {
            return 0;
        }
        byte[] owner = identity.uri().toString().getBytes(StandardCharsets.UTF_8);
        byte[] hash = Sha256.of(ByteBuffer.allocate(Long.BYTES + owner.length)
                .putLong(claimed)
                .put(owner)
                .array());
        return ByteBuffer.wrap(hash).getLong() | OWN_SESSION;
    }

    @Override
    public String toString() {
        return identity.toString();
    }

    /** Requires the right to read a file in the snapshot with this epoch, or the live file for epoch 0. */
    void requireReadable(long inode, long epoch, ByteString capability) {
        require(CapabilitySubject.file(InodeId.of(inode), epoch), capability, Right.READ);
    }

    /** The access that a capability grants. */
    public enum Right {
        READ,
        WRITE
    }
}
