package io.dbfs.support.invalidation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.proto.ChangedEntry;
import io.dbfs.proto.SlowRequest;
import io.dbfs.proto.WatchReply;
import io.dbfs.rpc.request.RequestsInFlight;
import io.dbfs.rpc.request.ServedRequest;
import io.grpc.Attributes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class InvalidationSubscribersTest {
    private static final long HERE = 1;
    private static final long THERE = 2;
    private static final long FILE = 100;

    private final List<WatchReply> told = new ArrayList<>();
    private long nowNanos = 1_000_000_000;
    private boolean ready = true;
    private final InvalidationSubscribers subscribers = new InvalidationSubscribers(() -> nowNanos);
    private final InvalidationSubscriber mountSubscriber =
            new InvalidationSubscriber(HERE, told::add, () -> ready, () -> nowNanos, false, Runnable::run);

    private static ChangedEntry entry(String name) {
        return ChangedEntry.newBuilder()
                .setParent(1)
                .setName(ByteString.copyFromUtf8(name))
                .build();
    }

    private void begin() {
        subscribers.add(mountSubscriber);
        mountSubscriber.answer(1);
        told.clear();
    }

    /** Changes names that no mount has cached, so that nothing is awaited. */
    private void change(List<Long> inodes, List<ChangedEntry> entries, long originator) {
        assertTrue(
                subscribers.namesChanged(inodes, entries, List.of(), originator).isDone());
    }

    private WatchReply only() {
        assertEquals(1, told.size(), told::toString);
        return told.get(0);
    }

    @Test
    void aStreamBeginsWithEverythingOnceLeadershipIsProven() {
        subscribers.add(mountSubscriber);
        change(List.of(5L), List.of(), THERE);
        assertTrue(told.isEmpty(), "nothing is told before");
        mountSubscriber.answer(7);
        assertTrue(only().getEverything());
        assertEquals(7, only().getPing());
        assertEquals(1, only().getNumber());
    }

    /** Otherwise, two mounts that each acknowledge a change of the other one would deadlock the leader. */
    @Test
    void aChangeContinuesWithoutTheLockOfTheMountThatItWaitedFor() {
        begin();
        subscribers.subscribe(HERE, List.of(FILE));
        List<CompletableFuture<Boolean>> locked = Stream.of(
                        subscribers.contentsChanged(List.of(FILE), THERE),
                        subscribers.permissionsChanged(FILE, 1, THERE))
                .map(change -> change.thenApply(done -> Thread.holdsLock(mountSubscriber)))
                .toList();

        mountSubscriber.acknowledged(told.get(told.size() - 1).getNumber());

        assertEquals(
                List.of(false, false),
                locked.stream().map(CompletableFuture::join).toList());
    }

    /** A message for each would delay the pings of the mount's other streams, which then invalidate everything. */
    @Test
    void subscriptionsBeyondTheLimitAreEvictedInFewMessages() {
        begin();
        int excess = 30_000;

        for (long inode = 1; inode <= InvalidationSubscriber.SUBSCRIPTIONS_MAX + excess; inode++) {
            mountSubscriber.subscribe(inode);
        }

        assertTrue(told.size() <= 30, told.size() + " messages");
        List<Long> evicted =
                told.stream().flatMap(reply -> reply.getInodesList().stream()).toList();
        assertEquals(LongStream.rangeClosed(1, excess).boxed().toList(), evicted.subList(0, excess));
    }

    @Test
    void inodesAreToldToAllButTheOneWhoChangedThem() {
        begin();
        change(List.of(5L), List.of(entry("a")), HERE);
        assertTrue(told.isEmpty());
        change(List.of(5L), List.of(entry("a")), THERE);
        assertEquals(List.of(5L), only().getInodesList());
        assertEquals(List.of(), only().getEntriesList(), "names of a directory that it has not read");
    }

    @Test
    void whatNamesDoToInodesIsSentTogetherAndAttributesAtOnce() {
        List<Runnable> later = new ArrayList<>();
        InvalidationSubscriber subscriber =
                new InvalidationSubscriber(HERE, told::add, () -> ready, () -> nowNanos, false, later::add);
        subscribers.add(subscriber);
        subscriber.answer(1);
        told.clear();
        change(List.of(5L), List.of(entry("a")), THERE);
        change(List.of(6L), List.of(entry("b")), THERE);
        assertTrue(told.isEmpty());
        later.remove(0).run();
        assertEquals(List.of(5L, 6L), only().getInodesList());
        assertTrue(later.isEmpty());
        told.clear();
        change(List.of(7L), List.of(), THERE);
        assertEquals(List.of(7L), only().getInodesList());
        told.clear();
        change(List.of(5L), List.of(entry("a")), THERE);
        subscriber.subscribeToNames(1);
        CompletableFuture<Void> awaited = subscribers.namesChanged(List.of(6L), List.of(entry("a")), List.of(), THERE);
        assertFalse(awaited.isDone());
        assertEquals(List.of(5L, 6L), only().getInodesList(), "at once, with what is awaited");
    }

    @Test
    void aLimitedMountLearnsOnlyNamesOfDirectoriesThatItHasRead() {
        InvalidationSubscriber limited =
                new InvalidationSubscriber(HERE, told::add, () -> ready, () -> nowNanos, true, Runnable::run);
        subscribers.add(limited);
        limited.answer(1);
        told.clear();
        change(List.of(5L), List.of(entry("secret")), THERE);
        assertEquals(List.of(), only().getEntriesList());
        told.clear();
        limited.subscribeToNames(1);
        var _ = subscribers.namesChanged(List.of(5L), List.of(entry("a")), List.of(), THERE);
        assertEquals(List.of(entry("a")), only().getEntriesList());
    }

    @Test
    void changesAreMergedWhileTheMountIsBusyAndAnswersComeAfterThem() {
        begin();
        ready = false;
        change(List.of(5L), List.of(), THERE);
        change(List.of(5L, 6L), List.of(), THERE);
        mountSubscriber.answer(2);
        assertTrue(told.isEmpty());
        ready = true;
        mountSubscriber.flush();
        assertEquals(List.of(5L, 6L), only().getInodesList());
        assertEquals(2, only().getPing(), "the answer vouches for what comes with it");
    }

    @Test
    void tooManyChangesBecomeEverything() {
        begin();
        ready = false;
        for (long inode = 1; inode <= InvalidationSubscriber.CHANGES_MAX + 10; inode++) {
            change(List.of(inode), List.of(), THERE);
        }
        ready = true;
        mountSubscriber.flush();
        assertTrue(only().getEverything());
        assertEquals(0, only().getInodesCount());
        change(List.of(5L), List.of(), THERE);
        assertEquals(List.of(5L), told.get(1).getInodesList(), "and it goes on");
    }

    @Test
    void contentsAreToldOnceToThoseWhoAsked() {
        begin();
        assertTrue(subscribers.contentsChanged(List.of(FILE), THERE).isDone());
        assertTrue(told.isEmpty(), "nobody asked for the file");
        subscribers.subscribe(HERE, List.of(FILE));
        CompletableFuture<Void> first = subscribers.contentsChanged(List.of(FILE), THERE);
        assertEquals(List.of(FILE), only().getInodesList());
        assertFalse(first.isDone(), "the mount may still serve what was before");
        CompletableFuture<Void> second = subscribers.contentsChanged(List.of(FILE), THERE);
        assertFalse(second.isDone(), "what the first change waits for, the next does");
        mountSubscriber.acknowledged(only().getNumber());
        assertTrue(first.isDone());
        assertTrue(second.isDone());
        assertTrue(subscribers.contentsChanged(List.of(FILE), THERE).isDone());
        assertEquals(1, told.size(), "told once");
    }

    @Test
    void theRequestNamesTheMountsThatItWaitsFor() {
        begin();
        subscribers.subscribe(HERE, List.of(FILE));
        RequestsInFlight requests = new RequestsInFlight(() -> nowNanos);
        ServedRequest request = requests.begin("write", Attributes.EMPTY);
        ServedRequest.run(request, () -> {
            var _ = subscribers.contentsChanged(List.of(FILE), THERE);
        });
        nowNanos += TimeUnit.SECONDS.toNanos(2);
        SlowRequest slow = requests.slow(caller -> "").get(0);
        assertEquals("mounts that may have it in their caches", slow.getWaitsFor());
        assertEquals(List.of(HERE), slow.getSessionsList());
        mountSubscriber.acknowledged(only().getNumber());
        assertEquals("", requests.slow(caller -> "").get(0).getWaitsFor());
        request.end();
    }

    @Test
    void aNameWaitsForThoseWhoKnowAllNamesOfItsDirectory() {
        begin();
        assertTrue(subscribers
                .namesChanged(List.of(5L), List.of(entry("a")), List.of(5L), THERE)
                .isDone());
        subscribers.subscribe(HERE, List.of(5L));
        told.clear();
        change(List.of(5L), List.of(entry("a")), THERE);
        told.clear();
        CompletableFuture<Void> made = subscribers.namesChanged(List.of(5L), List.of(entry("b")), List.of(5L), THERE);
        assertFalse(made.isDone());
        assertEquals(List.of(5L), only().getInodesList());
        mountSubscriber.acknowledged(only().getNumber());
        assertTrue(made.isDone());
        assertTrue(subscribers
                .namesChanged(List.of(5L), List.of(entry("c")), List.of(5L), THERE)
                .isDone());
    }

    @Test
    void eachChangeOfANameWaitsForThoseWhoCacheNamesOfItsDirectory() {
        begin();
        subscribers.subscribeToNames(HERE, List.of(1L));
        CompletableFuture<Void> first = subscribers.namesChanged(List.of(1L), List.of(entry("a")), List.of(), THERE);
        CompletableFuture<Void> second = subscribers.namesChanged(List.of(1L), List.of(entry("b")), List.of(), THERE);
        CompletableFuture<Void> own = subscribers.namesChanged(List.of(1L), List.of(entry("b")), List.of(), HERE);
        assertTrue(own.isDone());
        assertFalse(first.isDone());
        mountSubscriber.acknowledged(told.get(0).getNumber());
        assertTrue(first.isDone());
        assertFalse(second.isDone(), "the mount may still use that name");
        mountSubscriber.acknowledged(told.get(1).getNumber());
        assertTrue(second.isDone());
        ChangedEntry elsewhere = entry("a").toBuilder().setParent(2).build();
        assertTrue(subscribers
                .namesChanged(List.of(2L), List.of(elsewhere), List.of(), THERE)
                .isDone());
    }

    @Test
    void nobodyWaitsForNamesOfAMountWhoseLeaseHasRunOut() {
        begin();
        subscribers.subscribeToNames(HERE, List.of(1L));
        nowNanos += CacheLeaseTimes.LEASE_AT_LEADER.toNanos();
        change(List.of(1L), List.of(entry("a")), THERE);
        mountSubscriber.answer(2);
        assertFalse(subscribers
                .namesChanged(List.of(1L), List.of(entry("a")), List.of(), THERE)
                .isDone());
    }

    @Test
    void namesOfALostMountAreWaitedForWhileItsLeaseLasts() {
        begin();
        subscribers.subscribeToNames(HERE, List.of(1L));
        mountSubscriber.end();
        subscribers.subscribeToNames(HERE, List.of(2L));
        for (long directory = 1; directory <= 2; directory++) {
            ChangedEntry removed = entry("a").toBuilder().setParent(directory).build();
            assertFalse(subscribers
                    .namesChanged(List.of(directory), List.of(removed), List.of(), THERE)
                    .isDone());
        }
        nowNanos += CacheLeaseTimes.LEASE_AT_LEADER.toNanos();
        change(List.of(1L), List.of(entry("a")), THERE);
    }

    @Test
    void aNewLeaderWaitsForNamesThatMountsOfTheOneBeforeMayCache() {
        subscribers.succeed();
        assertFalse(subscribers
                .namesChanged(List.of(1L), List.of(entry("a")), List.of(), THERE)
                .isDone());
        nowNanos += CacheLeaseTimes.LEASE_AT_LEADER.toNanos();
        change(List.of(1L), List.of(entry("a")), THERE);
    }

    @Test
    void aMountIsNotWaitedForInDirectoriesThatItDoesNotUseOnceItHasDroppedTheirNames() {
        begin();
        subscribers.subscribeToNames(HERE, List.of(1L));
        mountSubscriber.unsubscribeFromNames(List.of(1L, 2L));
        assertEquals(List.of(1L), only().getDirectoriesList());
        CompletableFuture<Void> early = subscribers.namesChanged(List.of(1L), List.of(entry("a")), List.of(), THERE);
        assertFalse(early.isDone(), "a request may just bring a name");
        mountSubscriber.acknowledged(told.get(1).getNumber());
        assertTrue(early.isDone());
        told.clear();
        change(List.of(1L), List.of(entry("a")), THERE);
        assertEquals(List.of(), only().getEntriesList(), "only its attributes");
        subscribers.subscribeToNames(HERE, List.of(1L));
        assertFalse(subscribers
                .namesChanged(List.of(1L), List.of(entry("a")), List.of(), THERE)
                .isDone());
    }

    @Test
    void aMountThatCachesNamesOfTooManyDirectoriesIsToldToForgetThemAndWaitedFor() {
        begin();
        for (long directory = 1; directory <= InvalidationSubscriber.SUBSCRIPTIONS_MAX + 1L; directory++) {
            subscribers.subscribeToNames(HERE, List.of(directory));
        }
        assertTrue(only().getEverything());
        CompletableFuture<Void> made = subscribers.namesChanged(List.of(1L), List.of(entry("a")), List.of(), THERE);
        assertFalse(made.isDone(), "the mount may not have forgotten it yet");
        mountSubscriber.acknowledged(told.get(1).getNumber());
        assertTrue(made.isDone());
        change(List.of(1L), List.of(entry("a")), THERE);
    }

    @Test
    void aLimitedMountThatCachesTooManyIsWaitedForAsWell() {
        InvalidationSubscriber limited =
                new InvalidationSubscriber(HERE, told::add, () -> ready, () -> nowNanos, true, Runnable::run);
        subscribers.add(limited);
        limited.answer(1);
        for (long directory = 1; directory <= InvalidationSubscriber.SUBSCRIPTIONS_MAX + 1L; directory++) {
            limited.subscribeToNames(directory);
        }
        assertFalse(subscribers
                .namesChanged(List.of(1L), List.of(entry("a")), List.of(), THERE)
                .isDone());
    }

    @Test
    void changesThatBecomeEverythingAreAcknowledgedWithIt() {
        begin();
        subscribers.subscribe(HERE, List.of(FILE));
        ready = false;
        for (long inode = 1_000; inode < 1_000 + InvalidationSubscriber.CHANGES_MAX; inode++) {
            change(List.of(inode), List.of(), THERE);
        }
        CompletableFuture<Void> changed = subscribers.contentsChanged(List.of(FILE), THERE);
        ready = true;
        mountSubscriber.flush();
        assertTrue(only().getEverything());
        mountSubscriber.acknowledged(only().getNumber());
        assertTrue(changed.isDone());
    }

    @Test
    void whoChangesAFileKeepsBeingToldOfItsNextChange() {
        begin();
        subscribers.subscribe(HERE, List.of(FILE));
        assertTrue(subscribers.contentsChanged(List.of(FILE), HERE).isDone());
        assertFalse(subscribers.contentsChanged(List.of(FILE), THERE).isDone());
        assertEquals(List.of(FILE), only().getInodesList());
    }

    @Test
    void aWriterDoesNotWaitForeverForAMountThatIsSilent() throws Exception {
        begin();
        subscribers.subscribe(HERE, List.of(FILE));
        subscribers.contentsChanged(List.of(FILE), THERE).get(60, TimeUnit.SECONDS);
    }

    @Test
    void aMountThatHasBeenSilentForItsLeaseIsNotWaitedFor() {
        begin();
        subscribers.subscribe(HERE, List.of(FILE));
        nowNanos += CacheLeaseTimes.LEASE_AT_LEADER.toNanos();
        assertTrue(subscribers.contentsChanged(List.of(FILE), THERE).isDone());
    }

    @Test
    void aLostMountIsWaitedForWhileItsLeaseLasts() {
        begin();
        subscribers.subscribe(HERE, List.of(FILE));
        mountSubscriber.end();
        assertFalse(subscribers.contentsChanged(List.of(FILE), THERE).isDone());
        nowNanos += CacheLeaseTimes.LEASE_AT_LEADER.toNanos();
        assertTrue(subscribers.contentsChanged(List.of(FILE), THERE).isDone());
        assertTrue(mountSubscriber.isExpired());
    }

    @Test
    void whoAsksAfterItsStreamWasLostIsWaitedForAsWell() {
        begin();
        mountSubscriber.end();
        subscribers.subscribe(HERE, List.of(FILE));
        assertFalse(subscribers.contentsChanged(List.of(FILE), THERE).isDone());
        nowNanos += CacheLeaseTimes.LEASE_AT_LEADER.toNanos();
        assertTrue(subscribers.contentsChanged(List.of(FILE), THERE).isDone());
    }

    @Test
    void aNewLeaderHonoursTheLeasesOfTheOneBefore() {
        begin();
        subscribers.succeed();
        assertTrue(only().getEverything());
        assertFalse(subscribers.contentsChanged(List.of(FILE), THERE).isDone());
        nowNanos += CacheLeaseTimes.LEASE_AT_LEADER.toNanos();
        assertTrue(subscribers.contentsChanged(List.of(FILE), THERE).isDone());
    }

    private void beginReporting() {
        mountSubscriber.reportsCachedInodes();
        begin();
    }

    private boolean chmodWaits(long inode, long directory) {
        return !subscribers.permissionsChanged(inode, directory, THERE).isDone();
    }

    @Test
    void permissionsWaitOnlyForMountsThatHaveReceivedTheInode() {
        beginReporting();
        subscribers.subscribeToNames(HERE, List.of(1L));
        assertTrue(subscribers.sending(HERE, List.of(FILE)).isDone());
        assertFalse(chmodWaits(FILE + 1, 1));
        assertEquals(List.of(), only().getPermissionsList());
        assertTrue(subscribers.permissionsChanged(FILE, 1, HERE).isDone());
        change(List.of(FILE), List.of(), THERE);
        told.clear();
        CompletableFuture<Void> changed = subscribers.permissionsChanged(FILE, 1, THERE);
        assertFalse(changed.isDone());
        assertEquals(List.of(FILE), only().getInodesList());
        assertEquals(List.of(FILE), only().getPermissionsList());
        mountSubscriber.acknowledged(only().getNumber());
        assertTrue(changed.isDone());
    }

    @Test
    void permissionsAlwaysWaitForAMountOfAnEarlierRelease() {
        begin();
        assertTrue(chmodWaits(FILE, 1));
    }

    @Test
    void anInodeThatWasReadBeforeAChangeIsSentAfterItsInvalidation() {
        beginReporting();
        assertFalse(chmodWaits(FILE, 1));
        assertTrue(subscribers.sending(HERE, List.of(FILE + 1)).isDone());
        CompletableFuture<Void> reply = subscribers.sending(HERE, List.of(FILE));
        assertFalse(reply.isDone());
        mountSubscriber.acknowledged(only().getNumber());
        assertTrue(reply.isDone());
        assertTrue(subscribers.sending(HERE, List.of(FILE)).isDone());
    }

    @Test
    void aGrantWaitsForMountsThatHaveReceivedOneOfItsInodes() {
        beginReporting();
        assertTrue(subscribers.sending(HERE, List.of(FILE)).isDone());
        assertTrue(subscribers.directoryLeased(5, List.of(5L, 6L), THERE).isDone());
        told.clear();
        assertFalse(subscribers.directoryLeased(7, List.of(7L, FILE), THERE).isDone());
        assertEquals(List.of(FILE), only().getPermissionsList());
        assertEquals(List.of(), only().getDirectoriesList());
    }

    @Test
    void aReturnedLeaseSubscribesToItsInodesWhereverTheyMove() {
        beginReporting();
        subscribers.leasesReturned(HERE, List.of(1L));
        assertTrue(chmodWaits(1, 0));
        assertTrue(chmodWaits(FILE, 1));
        assertFalse(chmodWaits(FILE, 2));
        var _ = subscribers.namesChanged(List.of(FILE), List.of(entry("a")), List.of(), THERE);
        assertTrue(chmodWaits(FILE, 2));
    }

    @Test
    void awaitedPermissionsAreNamedEvenWithEverything() {
        beginReporting();
        assertTrue(subscribers.sending(HERE, List.of(FILE)).isDone());
        ready = false;
        assertTrue(chmodWaits(FILE, 1));
        mountSubscriber.everythingChanged();
        ready = true;
        mountSubscriber.flush();
        assertTrue(only().getEverything());
        assertEquals(List.of(FILE), only().getPermissionsList());
    }

    @Test
    void permissionsWaitForALostMountAndForThoseOfAnEarlierLeader() {
        beginReporting();
        mountSubscriber.end();
        assertTrue(subscribers.sending(HERE, List.of(FILE)).isDone());
        assertTrue(chmodWaits(FILE, 1));
        nowNanos += CacheLeaseTimes.LEASE_AT_LEADER.toNanos();
        assertFalse(chmodWaits(FILE, 1));
        subscribers.succeed();
        assertTrue(chmodWaits(FILE, 1));
    }

    @Test
    void aMountThatHasReceivedTooManyInodesDropsThemAndIsWaitedForMeanwhile() {
        beginReporting();
        for (long word = 1; word <= InvalidationSubscriber.SUBSCRIPTIONS_MAX + 1L; word++) {
            assertTrue(subscribers.sending(HERE, List.of(word * Long.SIZE)).isDone());
        }
        assertTrue(only().getEverything());
        assertTrue(chmodWaits(Long.SIZE, 1));
        nowNanos += CacheLeaseTimes.LEASE_AT_LEADER
                .plus(CacheLeaseTimes.KERNEL_LEASE)
                .toNanos();
        mountSubscriber.answer(2);
        assertFalse(chmodWaits(Long.SIZE, 1));
    }

    @Test
    void theFilesAskedForLongestAgoGiveWayAndAreToldAsChanged() {
        begin();
        for (long inode = 1; inode <= InvalidationSubscriber.SUBSCRIPTIONS_MAX; inode++) {
            subscribers.subscribe(HERE, List.of(inode));
        }
        subscribers.subscribe(HERE, List.of(1L));
        assertTrue(told.isEmpty());
        subscribers.subscribe(HERE, List.of(InvalidationSubscriber.SUBSCRIPTIONS_MAX + 1L));
        assertEquals(
                LongStream.range(2, 2 + InvalidationSubscriber.EVICTION_BATCH)
                        .boxed()
                        .toList(),
                only().getInodesList());
    }
}
