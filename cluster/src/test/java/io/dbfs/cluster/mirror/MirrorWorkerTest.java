package io.dbfs.cluster.mirror;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.task.RunningTasks;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.SetMirrorPosition;
import io.dbfs.rpc.leader.LogFollower;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a mirror on one thread, with a clock and a change log that the test controls. */
final class MirrorWorkerTest implements MirrorSources {
    private static final InodeId INODE = new InodeId(7);
    private static final int SPACE = 5000;

    private final Random random = new Random(3);
    private final MirrorSide mirror = new MirrorSide(1);
    private MirrorSide source = new MirrorSide(0);
    private ClusterDuty duty =
            ClusterDuty.newBuilder().setEpoch(1).setCopies("other").build();
    private LogFollower.@Nullable Consumer follower;
    private Runnable whileCopying = () -> {};
    private long nanos;
    private int requestedReplies;
    private long throttled;
    private long charged;
    private MirrorWorker worker = newWorker();

    @BeforeEach
    void pair() {
        source.follow(1, true);
        mirror.follow(1, false);
        write(5);
    }

    @Test
    void aMirrorThatAnEarlierReleaseLeftIncompleteHeals() {
        mirror.commit(ContentsCommand.newBuilder()
                .setSetMirrorPosition(SetMirrorPosition.newBuilder().setEpoch(1).setPosition(source.probe(false)))
                .build());
        tick();
        assertArrayEquals(source.bytes(INODE), mirror.bytes(INODE));
    }

    @Test
    void onlyAMirrorThatHasCopiedEverythingIsCompleteAfterARestart() {
        mirror.failOnce();
        tick();
        assertTrue(lag().getCompares());
        worker = newWorker();
        tick();
        assertArrayEquals(source.bytes(INODE), mirror.bytes(INODE));

        write(1);
        worker = newWorker();
        tick();
        assertFalse(lag().getCompares());
        assertEquals(0, lag().getCopiedNanos(), "a change has not arrived yet");
    }

    @Test
    void copiesAreThrottledUnlessClientsWaitForThem() {
        tick();
        assertEquals(List.of(source.attributes(INODE).getAllocatedBytes(), 0L), List.of(throttled, charged));
        throttled = 0;
        duty = duty.toBuilder().setAwaitsCopies(true).build();
        change();
        tick();
        assertEquals(0, throttled);
        assertTrue(charged > 0);
    }

    @Test
    void aMirrorThatIsNeverIdleAnswersTheCheckOfASynchronousPair() {
        tick();
        List<Boolean> answers = new ArrayList<>();
        whileCopying = () -> {
            duty = duty.toBuilder()
                    .setAwaitsCopies(true)
                    .setChecksComplete(true)
                    .setCheck(5)
                    .build();
            answers.add(lag().getComplete());
            nanos += TimeUnit.SECONDS.toNanos(1);
            if (answers.size() < 200) {
                change();
            }
        };
        change();
        tick();
        assertFalse(answers.get(0));
        assertTrue(answers.get(199));
    }

    /** At one reply per copy, the log of a busy file would grow faster than it is read, and hide the changes of all other files. */
    @Test
    void theLogIsReadWhileTheWorkerIsBusy() {
        tick();
        requestedReplies = 0;
        change();
        change();
        assertEquals(2, requestedReplies);
        assertEquals(1, lag().getFiles());
    }

    @Test
    void aLogThatWasNotAvailableIsFollowedAgain() {
        tick();
        Objects.requireNonNull(follower).onEnd(new FsException(Errno.EOPNOTSUPP));
        write(1);
        tick();
        tick();
        assertArrayEquals(source.bytes(INODE), mirror.bytes(INODE));
    }

    /** The restored source lacks the file, or has a lower, an equal or a higher version of another history. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3, 5, 7})
    void aSourceThatHasGoneBackIsCopiedWholeAndNewerDataIsRetained(int writes) {
        IntStream.range(0, 10).forEach(i -> source.follow(1, true));
        tick();
        byte[] before = mirror.bytes(INODE);
        source = new MirrorSide(0);
        write(writes);
        worker = newWorker();
        tick();
        tick();

        assertArrayEquals(source.bytes(INODE), mirror.bytes(INODE));
        if (writes <= 5) {
            assertArrayEquals(
                    before, mirror.bytes(new InodeId(mirror.retained().get(0).getId())));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyWithLostChunksIsCopiedAgain(boolean restarts) {
        tick();
        mirror.loseChunks();
        assertTrue(mirror.query(ContentsView::cluster).getChunksLost() > 0);
        if (restarts) {
            worker = newWorker();
        }
        tick();
        tick();

        assertArrayEquals(source.bytes(INODE), mirror.bytes(INODE));
        assertEquals(0, mirror.query(ContentsView::cluster).getChunksLost());
        assertEquals(List.of(), mirror.retained());
        assertFalse(lag().getCompares());
    }

    private void write(int times) {
        IntStream.range(0, times).forEach(i -> source.write(INODE, random, SPACE));
    }

    private void change() {
        write(3);
        Objects.requireNonNull(follower)
                .onReply(FollowReply.newBuilder()
                        .setPosition(source.probe(false))
                        .addChanges(
                                Change.newBuilder().setKind(ChangeKind.WRITTEN).setInode(INODE.value()))
                        .build());
    }

    private void tick() {
        nanos += TimeUnit.SECONDS.toNanos(1);
        worker.tick();
    }

    private MirrorLag lag() {
        return worker.lag().orElseThrow();
    }

    private MirrorWorker newWorker() {
        MirrorPorts ports = new MirrorPorts(
                mirror,
                this,
                Runnable::run,
                bytes -> {
                    throttled += bytes;
                    whileCopying.run();
                },
                bytes -> {
                    charged += bytes;
                    whileCopying.run();
                },
                new RunningTasks(() -> nanos),
                new TimeSource(() -> Instant.EPOCH.plusNanos(nanos), () -> nanos));
        return new MirrorWorker(() -> duty, () -> mirror.query(ContentsView::mirror), ports, () -> {});
    }

    @Override
    public MirroredCluster cluster(String name, long epoch) {
        return source;
    }

    @Override
    public Subscription follow(String name, FollowRequest start, LogFollower.Consumer consumer) {
        follower = consumer;
        consumer.onReply(FollowReply.newBuilder()
                .setPosition(start.hasAfter() ? start.getAfter() : source.probe(false))
                .build());
        return new Subscription(() -> requestedReplies++, () -> {});
    }
}
