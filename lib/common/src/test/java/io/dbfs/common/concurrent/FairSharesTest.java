package io.dbfs.common.concurrent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import org.junit.jupiter.api.Test;

final class FairSharesTest {
    private final FairShares<String> shares = new FairShares<>("watches", 8);

    @Test
    void eachUserGetsHalfOfWhatTheOthersLeave() {
        takeAll("alice", 4);
        takeAll("bob", 2);
        takeAll("carol", 1);
        takeAll("dave", 1);
        takeAll("erin", 0);
        assertEquals(8, shares.used());

        shares.release("alice");
        takeAll("alice", 0);
        takeAll("erin", 1);
    }

    private void takeAll(String user, int expected) {
        for (int i = 0; i < expected; i++) {
            shares.acquire(user);
        }
        assertEquals(
                Errno.EAGAIN,
                assertThrows(FsException.class, () -> shares.acquire(user)).errno());
    }
}
