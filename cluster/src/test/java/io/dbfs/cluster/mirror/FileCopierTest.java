package io.dbfs.cluster.mirror;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.MirrorFile;
import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.task.ParallelParts;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.proto.ClassParts;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DiscardRetainedRequest;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.MirrorContents;
import io.dbfs.proto.RetainedFile;
import io.dbfs.proto.SetFileClassesRequest;
import io.dbfs.proto.StorageClass;
import io.dbfs.proto.TimelineCommand;
import io.dbfs.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileCopierTest {
    private static final InodeId INODE = new InodeId(7);
    private static final int SPACE = 5000;
    private static final int STEPS = 1500;

    private final ExecutorService threads = Executors.newFixedThreadPool(ParallelParts.PARTS_MAX);
    private MirrorSide serving = new MirrorSide(0);
    private MirrorSide copying = new MirrorSide(1);
    private long epoch;

    @AfterEach
    void close() {
        threads.shutdown();
    }

    /** The model is the set of changes that each side's file includes. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 20261224})
    void aCopyEqualsItsSourceAndRetainsExactlyTheVersionsThatFailoversLeftOut(long round) {
        long seed = Seeds.ofRound(round);
        Random random = new Random(seed);
        Map<MirrorSide, Set<Integer>> changes = Map.of(serving, new HashSet<>(), copying, new HashSet<>());
        Map<Long, byte[]> stamped = new HashMap<>();
        long copiedEpoch = 0;
        begin();
        for (int step = 0; step < STEPS; step++) {
            Set<Integer> there = Objects.requireNonNull(changes.get(serving));
            Set<Integer> here = Objects.requireNonNull(changes.get(copying));
            byte[] contents = serving.bytes(INODE);
            assertArrayEquals(
                    stamped.computeIfAbsent(MirrorFile.stamp(serving.attributes(INODE)), stamp -> contents),
                    contents,
                    "a stamp was repeated with seed " + seed);
            switch (random.nextInt(10)) {
                case 0 -> {
                    serving.truncate(
                            INODE, (serving.attributes(INODE).getSize() + 1 + random.nextInt(SPACE - 1)) % SPACE);
                    there.add(step);
                }
                case 1 -> replace();
                case 2, 3, 4 -> {
                    copyAndCheck(
                            copiedEpoch == epoch ? FileCopier.Cause.CHANGED : FileCopier.Cause.DIFFERS,
                            !there.containsAll(here),
                            "seed " + seed + ", step " + step);
                    copiedEpoch = epoch;
                    here.clear();
                    here.addAll(there);
                }
                default -> {
                    serving.write(INODE, random, SPACE);
                    there.add(step);
                }
            }
        }
    }

    private void copyAndCheck(FileCopier.Cause cause, boolean isAhead, String where) {
        byte[] before = copying.bytes(INODE);
        copier().copy(INODE, cause, bytes -> {});
        assertArrayEquals(serving.bytes(INODE), copying.bytes(INODE), where);
        assertTrue(MirrorFile.isCopyOf(copying.attributes(INODE), serving.attributes(INODE)), where);
        assertEquals(MirrorFile.stamp(serving.attributes(INODE)), MirrorFile.stamp(copying.attributes(INODE)), where);
        assertEquals(isAhead && before.length > 0 ? 1 : 0, copying.retained().size(), where);
        for (RetainedFile retained : copying.retained()) {
            assertArrayEquals(before, copying.bytes(new InodeId(retained.getId())), where);
            copying.commit(ContentsCommand.newBuilder()
                    .setDiscardRetained(DiscardRetainedRequest.newBuilder().setId(retained.getId()))
                    .build());
        }
    }

    @Test
    void aCopyFollowsTheDiskPolicyOfItsSource() {
        begin();
        serving.fragment(INODE, new Random(1), 1);
        StorageClass first = copyWithPolicy(DiskClass.DISK_HDD);
        assertEquals(Set.of(first.getDisks()), copying.allocatedWith());
        assertEquals(first, copying.attributes(INODE).getStorageClass());
        StorageClass changed = copyWithPolicy(DiskClass.DISK_SSD);
        assertEquals(changed, copying.attributes(INODE).getStorageClass());
    }

    private StorageClass copyWithPolicy(DiskClass disks) {
        StorageClass storage = StorageClass.newBuilder()
                .setDisks(DiskPolicy.newBuilder().setDiskClass(disks))
                .build();
        serving.commit(ContentsCommand.newBuilder()
                .setSetFileClasses(SetFileClassesRequest.newBuilder()
                        .addInodes(INODE.value())
                        .setStorageClass(storage)
                        .setParts(ClassParts.PART_DISKS))
                .build());
        copyAndCheck(FileCopier.Cause.CHANGED, false, disks.name());
        return storage;
    }

    @Test
    void aCopyFromBelowFeatureLevelThreeKeepsItsStampThroughAFailback() {
        copying = new MirrorSide(1, FeatureLevel.RELEASE_0_3);
        begin();
        serving.append(INODE, 1);
        long version = serving.attributes(INODE).getVersion();
        copyAndCheck(FileCopier.Cause.DIFFERS, false, "first copy");
        assertFalse(copying.attributes(INODE).hasStamp());

        replace();
        copyAndCheck(FileCopier.Cause.DIFFERS, false, "after the failover");

        assertEquals(version, MirrorFile.stamp(copying.attributes(INODE)));
    }

    @Test
    void belowFeatureLevelThreeAFileThatTheSourceLacksStaysInPlace() {
        serving = new MirrorSide(0, FeatureLevel.RELEASE_0_3);
        begin();
        serving.write(INODE, new Random(3), SPACE);
        replace();

        FsException refused =
                assertThrows(FsException.class, () -> copier().copy(INODE, FileCopier.Cause.DIFFERS, bytes -> {}));

        assertEquals(Errno.EOPNOTSUPP, refused.errno());
        assertTrue(copying.attributes(INODE).getExists());
        copying.raise(FeatureLevel.RELEASE_0_4);
        copyAndCheck(FileCopier.Cause.DIFFERS, true, "after the upgrade");
        assertEquals(0, copying.query(ContentsView::cluster).getChunks());
    }

    @Test
    void aReturningClusterKeepsNoLostChunks() {
        begin();
        serving.fragment(INODE, new Random(3), 1);
        copyAndCheck(FileCopier.Cause.DIFFERS, false, "first copy");
        serving.loseChunks();
        replace();
        copyAndCheck(FileCopier.Cause.DIFFERS, false, "after the failover");
    }

    @ParameterizedTest
    @CsvSource({"2, CHANGED", "2, DIFFERS", "3, CHANGED"})
    void aClockCorrectionIsNoRollback(int level, FileCopier.Cause cause) {
        copying = new MirrorSide(1, level);
        begin();
        serving.append(INODE, Long.MAX_VALUE / 2);
        copyAndCheck(FileCopier.Cause.DIFFERS, false, "first copy");
        serving.append(INODE, 1);
        assertEquals(1, serving.attributes(INODE).getCtimeNanos());
        copyAndCheck(cause, false, "after the correction");
    }

    @Test
    void aVersionIsRetainedIfTheSourceHasChangedACopyOfUnknownOrigin() {
        copying = new MirrorSide(1, FeatureLevel.RELEASE_0_3);
        begin();
        serving.append(INODE, 1);
        copyAndCheck(FileCopier.Cause.DIFFERS, false, "first copy");
        copying.raise(FeatureLevel.RELEASE_0_4);
        serving.append(INODE, 2);
        replace();
        serving.append(INODE, 3);
        serving.append(INODE, 4);
        copyAndCheck(FileCopier.Cause.DIFFERS, true, "after the failover");
    }

    @Test
    void aVersionThatTheSourceHasLostIsRetainedHoweverOftenTheFileWasWrittenSince() {
        begin();
        serving.append(INODE, 1);
        copyAndCheck(FileCopier.Cause.DIFFERS, false, "first copy");
        serving = new MirrorSide(0);
        begin();
        serving.commit(ContentsCommand.newBuilder()
                .setTimeline(Timeline.command(TimelineCommand.Kind.PROMOTED))
                .build());
        IntStream.range(1000, 1003).forEach(time -> serving.append(INODE, time));
        copyAndCheck(FileCopier.Cause.DIFFERS, true, "after the promotion");
        serving.append(INODE, 2000);
        copyAndCheck(FileCopier.Cause.DIFFERS, false, "after a later change");
    }

    @Test
    void aCommandOfAnEarlierBuildRecordsNoOrigin() {
        begin();
        serving.append(INODE, 1);
        copying.commit(ContentsCommand.newBuilder()
                .setMirrorContents(MirrorContents.newBuilder().setEpoch(epoch).setSource(serving.attributes(INODE)))
                .build());
        assertFalse(copying.attributes(INODE).hasOriginVersion());
    }

    @Test
    void aSlowCopyStagesItsChunksBeforeTheyBecomeVoid() {
        begin();
        Random random = new Random(3);
        IntStream.range(0, 10).forEach(i -> serving.write(INODE, random, SPACE));
        AtomicLong nanos = new AtomicLong();
        List<Long> committedChunks = new ArrayList<>();

        new FileCopier(serving, copying, threads, epoch, new SourceLog(), nanos::get)
                .copy(INODE, FileCopier.Cause.DIFFERS, bytes -> {
                    nanos.addAndGet(TimeUnit.MINUTES.toNanos(3));
                    committedChunks.add(copying.query(ContentsView::cluster).getChunks());
                });

        assertTrue(Collections.max(committedChunks) > 0);
        assertArrayEquals(serving.bytes(INODE), copying.bytes(INODE));
        assertEquals(1, copying.query(ContentsView::cluster).getFiles());
    }

    @Test
    @Tag("slow")
    void aFileWithMoreExtentsThanOneCommandHoldsIsCopied() {
        begin();
        serving.fragment(INODE, new Random(1), ContentsLimits.COMMIT_EXTENTS_MAX + 1);

        new FileCopier(serving, copying, Runnable::run, epoch, new SourceLog(), () -> 0)
                .copy(INODE, FileCopier.Cause.DIFFERS, bytes -> {});

        assertArrayEquals(serving.bytes(INODE), copying.bytes(INODE));
    }

    private FileCopier copier() {
        return new FileCopier(serving, copying, threads, epoch, new SourceLog(), () -> 0);
    }

    @Test
    void aCopyOfAnEarlierEpochIsRefused() {
        begin();
        serving.write(INODE, new Random(1), SPACE);
        FileCopier late = copier();
        replace();
        replace();
        FsException refused =
                assertThrows(FsException.class, () -> late.copy(INODE, FileCopier.Cause.DIFFERS, bytes -> {}));
        assertEquals(Errno.ESTALE, refused.errno());
    }

    @Test
    void aPartThatIsNotStoredIsNotCommitted() {
        begin();
        serving.write(INODE, new Random(3), SPACE);
        serving.write(INODE, new Random(4), SPACE);
        FileCopier copier = copier();
        copying.failOnce();
        FsException failure =
                assertThrows(FsException.class, () -> copier.copy(INODE, FileCopier.Cause.DIFFERS, bytes -> {}));
        assertEquals(Errno.EIO, failure.errno());
        copier.copy(INODE, FileCopier.Cause.DIFFERS, bytes -> {});
        assertArrayEquals(serving.bytes(INODE), copying.bytes(INODE));
    }

    private void replace() {
        MirrorSide served = serving;
        serving = copying;
        copying = served;
        begin();
    }

    private void begin() {
        epoch++;
        serving.follow(epoch, true);
        copying.follow(epoch, false);
    }
}
