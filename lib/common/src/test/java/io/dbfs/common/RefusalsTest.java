package io.dbfs.common;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.Refusal;
import org.junit.jupiter.api.Test;

final class RefusalsTest {
    @Test
    void everyErrnoSurvivesTheWire() {
        for (Errno errno : Errno.values()) {
            FsException arrived =
                    assertThrows(FsException.class, () -> Refusals.check(Refusals.of(new FsException(errno, "why"))));
            assertEquals(errno, arrived.errno());
            assertEquals("why", arrived.getMessage());
        }
    }

    @Test
    void aRevokedKeyIsRecognizedWhateverItsMessage() {
        Refusal refusal = Refusals.of(FsException.revokedKey("why"));
        assertEquals(Errno.EACCES.code(), refusal.getErrno());
        assertTrue(isRevokedKey(refusal));
        assertFalse(isRevokedKey(Refusals.of(Errno.EACCES, "unknown token: it was revoked")));
    }

    @Test
    void aRevokedKeyIsRecognizedByTheMessageOfAnEarlierServer() {
        assertTrue(isRevokedKey(Refusals.of(Errno.EACCES, "this key of node a was revoked (expected: a new key)")));
    }

    private static boolean isRevokedKey(Refusal refusal) {
        return assertThrows(FsException.class, () -> Refusals.check(refusal)).isRevokedKey();
    }

    @Test
    void anUnknownNumberIsEio() {
        Refusal refusal = Refusal.newBuilder().setErrno(9999).build();
        assertEquals(
                Errno.EIO,
                assertThrows(FsException.class, () -> Refusals.check(refusal)).errno());
    }

    @Test
    void notLeaderCarriesTheHint() {
        Refusal refusal = Refusals.notLeader("a:1");
        assertTrue(Refusals.refused(refusal));
        assertEquals(
                "a:1",
                assertThrows(NotLeaderRefusal.class, () -> Refusals.check(refusal))
                        .leader());
    }

    @Test
    void absenceOfARefusalIsSuccess() {
        assertFalse(Refusals.refused(Refusal.getDefaultInstance()));
        assertDoesNotThrow(() -> Refusals.check(Refusal.getDefaultInstance()));
    }
}
