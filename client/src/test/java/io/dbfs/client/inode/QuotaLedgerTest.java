package io.dbfs.client.inode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.model.Headroom;
import io.dbfs.client.model.Headroom.Amount;
import io.dbfs.client.model.Headroom.Standing;
import io.dbfs.client.model.Headroom.Subject;
import io.dbfs.client.model.QuotaKinds;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.rpc.leader.RemoteCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A ledger whose only quota is filled by a deleted file that stays open. Each exact count takes four simulated seconds and two renewals. */
final class QuotaLedgerTest implements QuotaLedger.Mount {
    private static final Subject USER = Subject.user(1000);

    private long nowNanos;
    private int exactCounts;
    private long usedBytes = 100;
    private int timeouts;
    private long renewals;
    private int outages;
    private int partialCounts;
    private Optional<Amount> moved = Optional.of(Amount.NONE);
    private final QuotaLedger ledger = new QuotaLedger(this, () -> nowNanos);

    @Test
    void deletionsStopCausingWaitsOnceAWaitWasInVain() {
        assertEquals(1, countsBeforeRefusal());

        ledger.deleted();
        assertTrue(countsBeforeRefusal() > 1);
        ledger.deleted();
        assertEquals(1, countsBeforeRefusal());

        ledger.released();
        assertTrue(countsBeforeRefusal() > 1);
    }

    @Test
    void aDeletedFileIsWaitedForAfterAnOutageThatDelayedItsRelease() {
        ledger.deleted();
        nowNanos += Duration.ofMinutes(1).toNanos();
        assertTrue(countsBeforeRefusal() > 1);
    }

    @Test
    void anOutageDuringACountDoesNotUseUpTheWaitForAnExactOne() {
        outages = 1;
        assertEquals(2, countsBeforeRefusal());
    }

    @Test
    void aPartialCountIsRepeatedBeforeARefusalOrAMove() {
        partialCounts = 2;
        assertEquals(3, countsBeforeRefusal());

        exactCounts = 0;
        partialCounts = 1;
        assertEquals(Amount.NONE, ledger.below(InodeId.ROOT, List.of(USER)));
        assertEquals(2, exactCounts);
    }

    @Test
    void aMoveWaitsForAnIndexThatLags() {
        outages = 2;
        assertEquals(Amount.NONE, ledger.below(InodeId.ROOT, List.of(USER)));
        assertEquals(3, exactCounts);
    }

    @Test
    void aMoveDoesNotWaitForAnIndexThatIsBeingBuilt() {
        outages = 100;
        moved = Optional.empty();
        assertEquals(Amount.NONE, ledger.below(InodeId.ROOT, List.of(USER)));
        assertEquals(1, exactCounts);
    }

    @Test
    void aPartialCountThatShowsRoomIsEnough() {
        assertEquals(1, countsBeforeRefusal());
        usedBytes = 0;
        partialCounts = 100;

        ledger.admit(List.of(USER), Amount.ofBytes(60));
        assertEquals(2, exactCounts);
    }

    @Test
    void aRefusalNeedsAnExactCountEvenAfterATimeout() {
        usedBytes = 0;
        ledger.admit(List.of(USER), Amount.ofBytes(60));
        nowNanos += Duration.ofSeconds(2).toNanos();
        timeouts = 1;

        ledger.admit(List.of(USER), Amount.ofBytes(60));
        assertEquals(1, exactCounts);
    }

    private int countsBeforeRefusal() {
        exactCounts = 0;
        FsException refusal = assertThrows(FsException.class, () -> ledger.admit(List.of(USER), Amount.ofBytes(1)));
        assertEquals(Errno.EDQUOT, refusal.errno());
        return exactCounts;
    }

    @Override
    public QuotaKinds kinds() {
        return new QuotaKinds(1, false, true, false);
    }

    @Override
    public Headroom ask(RemoteCall<Headroom> request, Duration timeout) {
        if (timeouts-- > 0) {
            throw new FsException(Errno.ETIMEDOUT);
        }
        return ask(request);
    }

    @Override
    public Headroom ask(RemoteCall<Headroom> request) {
        Standing full = new Standing(Amount.ofBytes(100), Amount.ofBytes(usedBytes), true);
        boolean fresh = exactCounts == 0 || outages-- <= 0;
        if (!fresh) {
            nowNanos += Duration.ofMinutes(1).toNanos();
        }
        return new Headroom(
                List.of(), Map.of(USER, full), fresh, exactCounts > 0 && partialCounts-- > 0, moved, Map.of());
    }

    @Override
    public long renewals() {
        return renewals;
    }

    @Override
    public void flushNames() {
        // There are no buffered names.
    }

    @Override
    public void flushContents() {
        exactCounts++;
        renewals += 2;
        nowNanos += Duration.ofSeconds(4).toNanos();
    }
}
