package io.dbfs.cluster.leader;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.leader.PackingCluster.Step;
import io.dbfs.cluster.task.SettlePolicy;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.UnknownOutcomeException;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.CloneOperation;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.Extent;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.MirrorContents;
import io.dbfs.proto.SetContentsOperation;
import io.dbfs.proto.SetDuty;
import io.dbfs.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Packing moves bytes out of the state and never changes what a file contains. */
final class PackerTest {
    private final SplittableRandom random = new SplittableRandom(Seeds.ofRun());
    private final Map<Long, byte[]> files = new TreeMap<>();
    private PackingCluster cluster = new PackingCluster(FeatureLevel.NEWEST);

    @AfterEach
    void close() {
        cluster.close();
    }

    private void write(long inode, int offset, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        cluster.write(inode, offset, bytes);
        put(inode, offset, bytes);
    }

    private void put(long inode, int offset, byte[] bytes) {
        byte[] before = files.getOrDefault(inode, new byte[0]);
        byte[] after = Arrays.copyOf(before, Math.max(before.length, offset + bytes.length));
        System.arraycopy(bytes, 0, after, offset, bytes.length);
        files.put(inode, after);
    }

    private void drop(long inode) {
        cluster.drop(inode);
        files.remove(inode);
    }

    private void create(int count, int length) {
        for (long inode = count + 1L; inode > 1; inode--) {
            write(inode, 0, length);
        }
    }

    private void settle() {
        cluster.pass(SettlePolicy.DELAY);
        cluster.newPacker().tick();
    }

    private void assertContents() {
        cluster.deleteDropped();
        files.forEach((inode, bytes) -> assertArrayEquals(bytes, cluster.contents(inode), "file " + inode));
    }

    private long inlineBytes() {
        return files.keySet().stream().mapToLong(cluster::inlineBytes).sum();
    }

    @Test
    void settledFilesSharePacksInInodeOrderAndTinyOnesStay() {
        create(100, 30_000);
        write(500, 0, 512);
        Packer packer = cluster.newPacker();
        packer.tick();
        assertEquals(0, cluster.chunks.size(), "the files may still change");

        cluster.pass(SettlePolicy.DELAY);
        write(501, 0, 30_000);
        packer.tick();

        assertEquals(3, cluster.record().getChunks());
        assertEquals(512 + 30_000, inlineBytes());
        assertEquals(3_000_000, cluster.record().getPackedBytes());
        assertEquals(
                ByteString.copyFrom(files.get(2L)).concat(ByteString.copyFrom(files.get(3L))),
                cluster.chunks.getOrDefault(1L, ByteString.EMPTY).substring(0, 60_000));
        assertContents();

        cluster.settling.hurry();
        packer.tick();
        assertEquals(512, inlineBytes());
    }

    @Test
    void aWastefulPackIsRewrittenAsAWholeWithFewReads() {
        create(30, 30_000);
        settle();
        for (long inode = 2; inode <= 31; inode += 3) {
            drop(inode);
        }
        assertEquals(2 * 300_000, cluster.record().getReclaimableBytes());
        cluster.newPacker().tick();
        assertEquals(900_000, cluster.storedBytes(), "more files may be deleted soon");

        settle();

        assertEquals(600_000, cluster.storedBytes());
        assertEquals(0, cluster.record().getReclaimableBytes());
        assertEquals(1, cluster.reads);
        assertContents();
        List.copyOf(files.keySet()).forEach(this::drop);
        assertEquals(0, cluster.record().getChunks());
    }

    @Test
    void filesOfAnEarlierFeatureLevelArePackedAfterTheUpgrade() {
        cluster.close();
        cluster = new PackingCluster(FeatureLevel.LOCAL_DECISIONS);
        create(4100, 600);
        settle();
        assertEquals(4100 * 600, inlineBytes());

        cluster.group.group().raiseFeatureLevel(FeatureLevel.NEWEST).join();
        for (int step = 0; step < 3; step++) {
            settle();
        }

        assertTrue(cluster.record().getSpaceIndexed());
        assertEquals(0, inlineBytes());
        assertContents();
    }

    @Test
    void nothingMovesToAnUnderReplicatedPackOrOutOfALostOne() {
        create(10, 1000);
        cluster.chain = List.of(1);
        settle();
        assertEquals(10_000, inlineBytes());

        cluster.chain = List.of(1, 2);
        settle();
        Map<Long, ByteString> lost = Map.copyOf(cluster.chunks);
        cluster.chunks.clear();
        write(2, 1000, 1000);
        settle();

        cluster.chunks.putAll(lost);
        assertEquals(0, inlineBytes());
        assertContents();
    }

    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @ParameterizedTest
    @EnumSource
    void aLeaderThatCrashesAfterAnyStepLosesNothing(Step last) {
        create(30, 30_000);
        for (int round = 0; round < 2; round++) {
            long stored = cluster.storedBytes();
            cluster.atStep = step -> {
                if (step == last) {
                    throw new Crash();
                }
            };
            assertThrows(Crash.class, this::settle);
            assertEquals(last == Step.COMMITTED ? files.size() * 30_000L : stored, cluster.storedBytes());
            assertContents();

            cluster.atStep = step -> {};
            settle();
            assertEquals(files.size() * 30_000L, cluster.storedBytes());
            assertContents();
            // The second round crashes while it rewrites the pack.
            List.copyOf(files.keySet()).subList(0, 10).forEach(this::drop);
        }
    }

    @Test
    void aPackThatANodeFailedToStoreIsAbandonedAndWrittenAgain() {
        create(10, 1000);
        cluster.atStep = step -> {
            if (step == Step.WRITTEN) {
                throw new FsException(Errno.EIO, "the second node has failed");
            }
        };

        Packer packer = cluster.newPacker();
        cluster.settling.hurry();
        packer.tick();

        assertEquals(10_000, inlineBytes());
        assertEquals(true, cluster.group.readNow(view -> view.drops(1, new ChunkId(1))));

        cluster.atStep = step -> {};
        cluster.pass(Duration.ofSeconds(10));
        packer.tick();
        assertEquals(0, inlineBytes());
    }

    private static CompletableFuture<?> unknownOutcome() {
        return CompletableFuture.failedFuture(new UnknownOutcomeException("the leader has changed"));
    }

    @Test
    void aPackIsKeptIfOnlyTheReplyToItsCommitIsLost() {
        create(10, 1000);
        cluster.commits = commit -> {
            commit.get().join();
            return unknownOutcome();
        };

        settle();

        assertEquals(0, inlineBytes());
        assertContents();
    }

    @Test
    void aCommitThatArrivesAfterItsPackWasAbandonedChangesNothing() {
        create(10, 1000);
        List<Supplier<CompletableFuture<?>>> late = new ArrayList<>();
        cluster.commits = commit -> {
            late.add(commit);
            return unknownOutcome();
        };
        settle();
        cluster.deleteDropped();

        late.get(0).get().join();

        assertEquals(Map.of(), cluster.chunks);
        assertEquals(10_000, inlineBytes());
        assertContents();
    }

    @Test
    void aMirrorKeepsACopyThatReturnsToAnEarlierVersionWhileItIsPacked() {
        cluster.group
                .propose(ContentsCommand.newBuilder()
                        .setSetDuty(SetDuty.newBuilder()
                                .setDuty(ClusterDuty.newBuilder().setEpoch(1).setCopies("source")))
                        .build())
                .join();
        mirror(2, 5);
        cluster.atStep = step -> {
            if (step == Step.WRITTEN) {
                // The source was restored from a backup.
                mirror(2, 3);
            }
        };

        settle();

        assertContents();
        assertEquals(0, cluster.record().getChunks());
    }

    private void mirror(long inode, long version) {
        byte[] bytes = new byte[1000];
        random.nextBytes(bytes);
        MirrorContents.Builder copy = MirrorContents.newBuilder()
                .setEpoch(1)
                .setSource(FileAttributes.newBuilder()
                        .setInode(inode)
                        .setExists(true)
                        .setVersion(version)
                        .setSize(bytes.length))
                .addExtents(Extent.newBuilder().setLength(bytes.length).setInline(ByteString.copyFrom(bytes)));
        Refusals.check(cluster.group
                .propose(ContentsCommand.newBuilder().setMirrorContents(copy).build())
                .join()
                .getRefusal());
        files.put(inode, bytes);
    }

    @Test
    void aSmallFileWithMoreExtentsThanOnePackTakesComesToRest() {
        for (int extent = 0; extent < 750; extent++) {
            write(2, extent * 100, 50);
            if (extent % 250 == 249) {
                settle();
            }
        }

        settle();

        assertEquals(0, inlineBytes());
        assertContents();
    }

    @Test
    void aReplyWaitsOnlyOnceForANodeThatDoesNotRespond() {
        for (long inode = 2; inode < 7; inode++) {
            write(inode, 0, 1000);
            settle();
        }
        List<Extent> extents = new ArrayList<>();
        files.keySet()
                .forEach(inode -> cluster.group.readNow(view -> {
                    view.extents(new InodeId(inode), 0, extents::add);
                    return extents;
                }));
        List<ChunkInfo> packs = cluster.chunks.keySet().stream()
                .map(id -> ChunkInfo.newBuilder()
                        .setId(id)
                        .setPack(true)
                        .addAllReplicas(cluster.chain)
                        .build())
                .toList();
        cluster.unreachable = Set.of(1);

        UnaryOperator<Extent> inline = cluster.packs.read(extents, packs, Integer.MAX_VALUE);

        assertEquals(5, extents.stream().map(inline).filter(Extent::hasInline).count());
        assertEquals(1 + 5, cluster.reads);

        cluster.reads = 0;
        List<ChunkInfo> encoded = packs.stream()
                .map(pack -> pack.toBuilder()
                        .setStripe(new ErasureShape(2, 1).emptyStripe())
                        .build())
                .toList();
        assertEquals(
                extents,
                extents.stream()
                        .map(cluster.packs.read(extents, encoded, Integer.MAX_VALUE))
                        .toList());
        assertEquals(1, cluster.reads, "all nodes of a stripe would wait for the same shard");
    }

    @Test
    void filesThatChangeBetweenAnyTwoStepsKeepTheirNewContents() {
        create(60, 20_000);
        for (int round = 0; round < 200; round++) {
            cluster.atStep = step -> change();
            change();
            cluster.pass(Duration.ofMinutes(random.nextInt(10)));
            cluster.newPacker().tick();
            assertContents();
        }

        cluster.atStep = step -> {};
        settle();
        settle();

        assertContents();
        files.keySet().forEach(inode -> assertTrue(cluster.inlineBytes(inode) <= 512));
        assertEquals(0, cluster.record().getReclaimableBytes());
    }

    private void change() {
        long inode = 2L + random.nextInt(60);
        long source = 2L + random.nextInt(60);
        switch (random.nextInt(5)) {
            case 0 -> {
                if (files.containsKey(inode)) {
                    int size = random.nextInt(20_000);
                    cluster.execute(ContentsOperation.newBuilder()
                            .setSetContents(SetContentsOperation.newBuilder()
                                    .setInode(inode)
                                    .setSize(size)
                                    .setTimeNanos(cluster.nanos())));
                    files.computeIfPresent(inode, (same, bytes) -> Arrays.copyOf(bytes, size));
                }
            }
            case 1 -> {
                byte[] bytes = files.getOrDefault(source, new byte[0]);
                if (source != inode && bytes.length > 0) {
                    cluster.execute(ContentsOperation.newBuilder()
                            .setClone(CloneOperation.newBuilder()
                                    .setSource(source)
                                    .setTarget(inode)
                                    .setLength(bytes.length)
                                    .setTimeNanos(cluster.nanos())));
                    put(inode, 0, bytes);
                }
            }
            default -> write(inode, random.nextInt(20_000), 1 + random.nextInt(12_000));
        }
        // Inode numbers are never used again.
        long temporary = 1000 + random.nextLong(1L << 40);
        write(temporary, 0, 5000);
        files.keySet().stream()
                .filter(other -> other >= 1000 && other != temporary)
                .findAny()
                .ifPresent(this::drop);
    }
}
