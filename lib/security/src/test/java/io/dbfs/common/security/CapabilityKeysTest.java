package io.dbfs.common.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A capability is good for exactly one thing, holder and time. */
class CapabilityKeysTest {
    private static final PeerIdentity HOLDER = new PeerIdentity("s-1", Role.MOUNT, "laptop", "projects");
    private static final CapabilitySubject FILE = CapabilitySubject.file(new InodeId(7));
    private static final CapabilitySubject CHUNK = CapabilitySubject.chunk("c-1", new ChunkId(7));
    private static final Duration HOUR = Duration.ofHours(1);

    private Instant now = Instant.parse("2026-12-24T10:00:00Z");
    private final CapabilityKeys keys = new CapabilityKeys(() -> now);

    private static List<CapabilityKey> keys(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(number -> {
                    byte[] secret = new byte[CapabilityKey.SECRET_BYTES];
                    Arrays.fill(secret, (byte) number);
                    return new CapabilityKey(number, secret);
                })
                .toList();
    }

    @BeforeEach
    void twoKeys() {
        keys.replace(keys(1, 2));
    }

    private void assertRefused(
            SignedCapability capability, CapabilitySubject subject, boolean writes, PeerIdentity holder) {
        assertFalse(keys.allows(capability, subject, writes, holder));
        FsException refusal = assertThrows(FsException.class, () -> keys.require(capability, subject, writes, holder));
        assertEquals(Errno.EACCES, refusal.errno());
    }

    @Test
    void theHolderMayDoWhatWasSigned() {
        SignedCapability reads = keys.sign(FILE, false, HOLDER, HOUR);
        SignedCapability writes = keys.sign(FILE, true, HOLDER, HOUR);
        keys.require(reads, FILE, false, HOLDER);
        keys.require(writes, FILE, false, HOLDER);
        keys.require(writes, FILE, true, HOLDER);
        assertRefused(reads, FILE, true, HOLDER);
    }

    @Test
    void itIsForOneFileOrChunkOfOneCluster() {
        SignedCapability file = keys.sign(FILE, true, HOLDER, HOUR);
        assertRefused(file, CapabilitySubject.file(new InodeId(8)), false, HOLDER);
        assertRefused(file, CHUNK, false, HOLDER);
        SignedCapability chunk = keys.sign(CHUNK, true, HOLDER, HOUR);
        assertRefused(chunk, FILE, false, HOLDER);
        assertRefused(chunk, CapabilitySubject.chunk("c-1", new ChunkId(8)), false, HOLDER);
        assertRefused(chunk, CapabilitySubject.chunk("c-2", new ChunkId(7)), false, HOLDER);
    }

    @Test
    void nobodyElseCanUseIt() {
        SignedCapability capability = keys.sign(FILE, true, HOLDER, HOUR);
        for (PeerIdentity other : List.of(
                new PeerIdentity("s-2", Role.MOUNT, "laptop", "projects"),
                new PeerIdentity("s-1", Role.GATEWAY, "laptop", "projects"),
                new PeerIdentity("s-1", Role.MOUNT, "desktop", "projects"),
                new PeerIdentity("s-1", Role.MOUNT, "laptop", "home"))) {
            assertRefused(capability, FILE, false, other);
        }
    }

    @Test
    void itEnds() {
        SignedCapability capability = keys.sign(FILE, false, HOLDER, HOUR);
        now = now.plus(HOUR).minusSeconds(1);
        keys.require(capability, FILE, false, HOLDER);
        now = now.plusSeconds(1);
        assertRefused(capability, FILE, false, HOLDER);
    }

    @Test
    void eachBitMatters() {
        byte[] encoded = keys.sign(FILE, false, HOLDER, HOUR).encoded();
        for (int bit = 0; bit < encoded.length * Byte.SIZE; bit++) {
            byte[] altered = encoded.clone();
            altered[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertFalse(keys.allows(SignedCapability.of(altered), FILE, false, HOLDER), "bit " + bit);
        }
    }

    @Test
    void aPartOfItIsWorthNothing() {
        byte[] encoded = keys.sign(FILE, false, HOLDER, HOUR).encoded();
        for (int length = 0; length < encoded.length; length++) {
            assertRefused(SignedCapability.of(Arrays.copyOf(encoded, length)), FILE, false, HOLDER);
        }
        assertRefused(SignedCapability.of(Arrays.copyOf(encoded, encoded.length + 1)), FILE, false, HOLDER);
    }

    @Test
    void theNewestKeySignsNothingYet() {
        SignedCapability capability = keys.sign(FILE, false, HOLDER, HOUR);
        // A process that has not received it yet.
        keys.replace(keys(1, 1));
        keys.require(capability, FILE, false, HOLDER);
    }

    @Test
    void itOutlivesRotationsAndThenItsKey() {
        SignedCapability capability = keys.sign(FILE, false, HOLDER, HOUR);
        keys.replace(keys(1, 4));
        keys.require(capability, FILE, false, HOLDER);
        keys.replace(keys(2, 5));
        assertRefused(capability, FILE, false, HOLDER);
    }

    @Test
    void whoDoesNotKnowTheKeyYetHasTheCallerComeBack() {
        CapabilityKeys late = new CapabilityKeys(() -> now);
        SignedCapability capability = keys.sign(FILE, false, HOLDER, HOUR);
        FsException refusal = assertThrows(FsException.class, () -> late.require(capability, FILE, false, HOLDER));
        assertEquals(Errno.EAGAIN, refusal.errno());
        refusal = assertThrows(FsException.class, () -> late.sign(FILE, false, HOLDER, HOUR));
        assertEquals(Errno.EAGAIN, refusal.errno());
    }

    @Test
    void whoMayBlockWaitsForTheKey() throws InterruptedException {
        CapabilityKeys late = new CapabilityKeys(() -> now);
        SignedCapability capability = keys.sign(FILE, false, HOLDER, HOUR);
        Thread waiting = new Thread(() -> late.awaitKeyOf(capability, HOUR));
        waiting.start();
        late.replace(keys(1, 1));
        waiting.join();
        late.require(capability, FILE, false, HOLDER);
    }

    @Test
    void secretsAreNotPrinted() {
        assertEquals("a capability", keys.sign(FILE, false, HOLDER, HOUR).toString());
        assertTrue(keys(1, 1).toString().contains("capability key 1"));
    }
}
