package io.dbfs.client.coherence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Invalidations;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.support.invalidation.CacheLeaseTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How an invalidation stream affects the invalidation table, with a fake clock. */
final class ChangeReaderTest {
    private static final InodeId DIRECTORY = new InodeId(7);
    private static final Name NAME = Name.of("name");
    private static final long SESSION = 42;

    private final List<Invalidations> received = new ArrayList<>();
    private long nowNanos = 1_000_000_000;
    private final InvalidationTable coverage = new InvalidationTable(() -> nowNanos);
    private CompletableFuture<Void> kernel = CompletableFuture.completedFuture(null);
    private int acknowledgements;
    private ChangeReader reader = reader();

    private ChangeReader reader() {
        return new ChangeReader(
                SESSION,
                coverage,
                news -> {
                    received.add(news);
                    return kernel;
                },
                () -> nowNanos);
    }

    private void apply(Invalidations reply) {
        reader.apply(reply, () -> acknowledgements++);
    }

    @Test
    void newsIsAcknowledgedInOrderWhenTheKernelHasTakenItIn() {
        apply(everything(reader.ping()));
        CompletableFuture<Void> second = new CompletableFuture<>();
        kernel = second;
        apply(news(2));
        kernel = CompletableFuture.completedFuture(null);
        apply(news(3));
        assertEquals(1, reader.acknowledged(), "the second may still be served by the kernel");
        second.complete(null);
        assertEquals(3, reader.acknowledged());
        assertEquals(3, acknowledgements);
    }

    private static Invalidations everything(long ping) {
        return new Invalidations(ping, 1, true, List.of(), List.of(), List.of(), Set.of());
    }

    private static Invalidations news(long number) {
        return new Invalidations(0, number, false, List.of(), List.of(), List.of(), Set.of());
    }

    @Test
    void nothingIsCoveredBeforeAPingIsAnswered() {
        assertFalse(coverage.isAlive());
        assertEquals(0, coverage.subscriber());
        long ping = reader.ping();
        apply(everything(ping));
        assertEquals(1, acknowledgements, "invalidations are acknowledged");
        assertTrue(coverage.isAlive());
        assertEquals(SESSION, coverage.subscriber());
        assertEquals(1, reader.acknowledged());
    }

    @Test
    void aLeaseCountsFromWhenThePingWasSent() {
        long ping = reader.ping();
        nowNanos += CacheLeaseTimes.LEASE.toNanos() - 1;
        apply(everything(ping));
        assertTrue(coverage.isAlive());
        assertEquals(1, coverage.leaseNanos());
        assertEquals(
                CacheLeaseTimes.KERNEL_LEASE.minus(CacheLeaseTimes.LEASE).toNanos() + 1,
                coverage.kernelNanos(),
                "the kernel has until a second after the ping");
        nowNanos++;
        assertFalse(coverage.isAlive());
        assertEquals(0, coverage.leaseNanos());
        assertEquals(0, coverage.kernelNanos());
    }

    @Test
    void anAnswerAskedForBeforeTheStreamWasOpenedIsVoid() {
        long before = coverage.stamp();
        apply(everything(reader.ping()));
        assertFalse(coverage.isCurrent(before, InvalidationTable.inodeKey(DIRECTORY)));
        assertTrue(coverage.isCurrent(coverage.stamp(), InvalidationTable.inodeKey(DIRECTORY)));
    }

    @Test
    void anAnswerReadBeforeAChangeIsVoidAlsoWhenItArrivesAfterTheNews() {
        apply(everything(reader.ping()));
        long asked = coverage.stamp();
        apply(new Invalidations(
                0, 2, false, List.of(DIRECTORY), List.of(new EntryName(DIRECTORY, NAME)), List.of(), Set.of()));
        assertFalse(coverage.isCurrent(asked, InvalidationTable.inodeKey(DIRECTORY)));
        assertFalse(coverage.isCurrent(asked, InvalidationTable.listingKey(DIRECTORY)));
        assertFalse(coverage.isCurrent(asked, InvalidationTable.entryKey(DIRECTORY, NAME)));
        assertTrue(coverage.isCurrent(asked, InvalidationTable.entryKey(DIRECTORY, Name.of("other"))));
        assertTrue(
                coverage.isCurrent(coverage.stamp(), InvalidationTable.entryKey(DIRECTORY, NAME)),
                "requested after the invalidation");
        assertEquals(2, received.size());
    }

    @Test
    void anOwnChangeVoidsWhatOthersAskedForAndKeepsItsOutcome() {
        long asked = coverage.stamp();
        long outcome = coverage.changedHere(coverage.stamp(), DIRECTORY, NAME);
        assertFalse(coverage.isEntryCurrent(asked, DIRECTORY, NAME));
        assertTrue(coverage.isEntryCurrent(outcome, DIRECTORY, NAME));
    }

    @Test
    void anOwnChangeThatRacedWithAnothersIsNotBelieved() {
        long asked = coverage.stamp();
        coverage.changed(InvalidationTable.entryKey(DIRECTORY, NAME));
        assertFalse(coverage.isEntryCurrent(coverage.changedHere(asked, DIRECTORY, NAME), DIRECTORY, NAME));
    }

    @Test
    void allNamesOfADirectoryBecomeInvalidTogether() {
        apply(everything(reader.ping()));
        long asked = coverage.stamp();
        apply(new Invalidations(0, 2, false, List.of(), List.of(), List.of(DIRECTORY), Set.of()));
        assertFalse(coverage.isEntryCurrent(asked, DIRECTORY, NAME));
        assertFalse(coverage.isCurrent(asked, InvalidationTable.listingKey(DIRECTORY)));
        assertTrue(coverage.isEntryCurrent(asked, new InodeId(DIRECTORY.value() + 1), NAME));
        assertTrue(coverage.isEntryCurrent(coverage.stamp(), DIRECTORY, NAME), "requested later");
        assertFalse(
                coverage.isEntryCurrent(coverage.changedHere(asked, DIRECTORY, NAME), DIRECTORY, NAME),
                "the group does not send changes of this name");
    }

    @Test
    void aBrokenStreamVouchesForNothingAndItsLateRepliesNeither() {
        long ping = reader.ping();
        apply(everything(ping));
        assertTrue(reader.end());
        assertFalse(reader.end(), "ended once");
        assertFalse(coverage.isAlive());
        assertEquals(0, coverage.subscriber());
        apply(everything(reader.ping()));
        assertFalse(coverage.isAlive());
    }

    @Test
    void theNextStreamVoidsWhatWasHeardDuringTheOneBefore() {
        apply(everything(reader.ping()));
        long stamp = coverage.stamp();
        reader.end();
        reader = reader();
        apply(everything(reader.ping()));
        assertFalse(coverage.isCurrent(stamp, InvalidationTable.inodeKey(DIRECTORY)));
    }

    @Test
    void onlyAPingThatWasSentIsAnAnswer() {
        reader.ping();
        apply(everything(99));
        assertFalse(coverage.isAlive());
    }
}
