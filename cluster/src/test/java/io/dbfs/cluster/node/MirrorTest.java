package io.dbfs.cluster.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.chunk.store.WritableChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.ListFilesReply;
import io.dbfs.proto.ListFilesRequest;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.OpenRequest;
import io.dbfs.proto.ReadFileReply;
import io.dbfs.proto.ReadFileRequest;
import io.dbfs.proto.SetContentsOperation;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MirrorTest {
    private static final long INODE = 42;
    private static final int LEASE_MILLIS = 600_000;

    private final TestClient client = new TestClient();
    private final byte[] bytes = new byte[300_000];
    private FakeRegistry registry;
    private MemoryCluster home;
    private MemoryCluster mirror;

    @BeforeEach
    void startTwoClusters() throws Exception {
        new Random(1).nextBytes(bytes);
        registry = new FakeRegistry();
        home = MemoryCluster.start("home", 2, List.of(registry.address()));
        mirror = MemoryCluster.start("mirror", 2, List.of(registry.address()));
    }

    @AfterEach
    void stop() {
        client.close();
        mirror.close();
        home.close();
        registry.close();
    }

    @Test
    void theMirrorHasWhatWasThereBeforeAndWhatHasChangedSince() throws Exception {
        client.write(home.leaderAddress(), INODE, bytes);
        client.write(home.leaderAddress(), INODE + 1, bytes);
        pair(1, false);
        awaitCopy(INODE);
        client.writeInline(home.leaderAddress(), INODE, List.of(1000, 350_000), ByteString.copyFromUtf8("changed"));
        client.drop(home.leaderAddress(), INODE + 1);
        awaitCopy(INODE);
        Await.until("the dropped file is dropped here", () -> !copy(INODE + 1).getExists());
        byte[] expected = client.read(home.leaderAddress(), INODE);
        pair(2, true);
        assertArrayEquals(expected, client.read(mirror.leaderAddress(), INODE));
    }

    @Test
    void aTruncatedFileIsTruncatedInTheMirror() throws Exception {
        pair(1, false);
        client.write(home.leaderAddress(), INODE, bytes);
        awaitCopy(INODE);
        truncate(100_000);
        truncate(200_000);
        awaitCopy(INODE);
        pair(2, true);
        byte[] expected = Arrays.copyOf(Arrays.copyOf(bytes, 100_000), 200_000);
        assertArrayEquals(expected, client.read(mirror.leaderAddress(), INODE));
    }

    @Test
    void onlyTheClusterWithTheLeaseServes() throws Exception {
        client.write(home.leaderAddress(), INODE, bytes);
        pair(1, false);
        awaitCopy(INODE);
        assertTrue(isRefused(mirror));
        pair(2, true);
        assertTrue(isRefused(home));
    }

    @Test
    void theOtherClusterTakesOverWhatHasChangedMeanwhile() throws Exception {
        client.write(home.leaderAddress(), INODE, bytes);
        client.write(home.leaderAddress(), INODE + 1, bytes);
        pair(1, false);
        awaitCopy(INODE);
        awaitCopy(INODE + 1);
        registry.duties.put("mirror", duty(2, false, ""));
        Await.until("nothing is copied", () -> isIdle("mirror", 2));
        client.writeInline(home.leaderAddress(), INODE + 1, List.of(0), ByteString.copyFromUtf8("is lost"));
        pair(3, true);
        client.writeInline(mirror.leaderAddress(), INODE, List.of(5), ByteString.copyFromUtf8("is kept"));
        byte[] kept = client.read(mirror.leaderAddress(), INODE);
        Await.until("the first cluster has both", () -> isCopy(home, mirror, INODE) && isCopy(home, mirror, INODE + 1));
        pair(4, false);
        assertArrayEquals(kept, client.read(home.leaderAddress(), INODE));
        assertArrayEquals(bytes, client.read(home.leaderAddress(), INODE + 1));
    }

    @Test
    void aMirrorThatRestartsDuringItsInitialCopyCopiesTheRest() throws Exception {
        client.write(home.leaderAddress(), INODE, bytes);
        client.write(home.leaderAddress(), INODE + 1, bytes);
        ChunkId unreadable = chunkOf(INODE);
        home.store(1).delete(unreadable);
        home.store(2).delete(unreadable);
        pair(1, false);
        awaitCopy(INODE + 1);
        Await.until("the other file waits", () -> report("mirror").getLag().getFiles() == 1);
        boolean wasIncomplete = report("mirror").getLag().getCompares();

        registry.duties.put("mirror", duty(1, false, ""));
        Await.until("nothing is copied", () -> isIdle("mirror", 1));
        try (WritableChunk repaired = home.store(1).create(unreadable, bytes.length)) {
            repaired.append(ByteBuffer.wrap(bytes), BlockChecksums.of(ByteBuffer.wrap(bytes)));
            repaired.seal();
        }
        pair(1, false);

        awaitCopy(INODE);
        assertTrue(wasIncomplete);
    }

    @Test
    void aReturningClusterKeepsTheDataThatTheMirrorLacksUnlessItWasDeleted() throws Exception {
        client.write(home.leaderAddress(), INODE, bytes);
        client.write(home.leaderAddress(), INODE + 1, bytes);
        registry.deleted.add(INODE + 1);

        pair(2, true);

        Await.until(
                "the cluster equals its mirror",
                () -> report("home").hasLag() && report("home").getFigures().getFiles() == 0);
        assertEquals(1, report("home").getFigures().getChunks());
        assertEquals(1, report("home").getFigures().getRetainedFiles());
    }

    @Test
    void allPagesOfABusyFileDescribeOneVersion() {
        List<Integer> offsets = IntStream.range(0, 1500).map(i -> 2 * i).boxed().toList();
        client.writeInline(home.leaderAddress(), INODE, offsets, ByteString.copyFromUtf8("a"));
        ReadFileReply first = page(INODE, 0);

        truncate(10);

        ReadFileReply second = page(INODE, 2L * first.getExtentsCount());
        assertEquals(first.getAttributes(), second.getAttributes());
        assertEquals(offsets.size(), first.getExtentsCount() + second.getExtentsCount());
    }

    @Test
    void theChunksOfAVersionStayUntilTheMirrorReadsAnotherFile() throws Exception {
        client.write(home.leaderAddress(), INODE, bytes);
        client.write(home.leaderAddress(), INODE + 1, new byte[1000]);
        assertEquals(1, page(INODE, 0).getChunksCount());
        long both = home.store(1).usage().bytes();

        truncate(0);
        client.drop(home.leaderAddress(), INODE + 1);

        Await.until("the node has deleted a chunk", () -> home.store(1).usage().bytes() < both);
        assertEquals(bytes.length, home.store(1).usage().bytes());
        assertEquals(0, page(INODE + 1, 0).getChunksCount());
        Await.until("the held chunk is deleted", () -> home.store(1).usage().bytes() == 0);
    }

    @Test
    void aClusterThatHasStartedEmptyIsNoSource() {
        ListFilesReply reply = client.mirrorSource(home.leaderAddress())
                .listFiles(ListFilesRequest.newBuilder().setEpoch(1).build());

        assertEquals(Errno.EAGAIN.code(), reply.getRefusal().getErrno());
    }

    private ReadFileReply page(long inode, long offset) {
        return client.mirrorSource(home.leaderAddress())
                .readFile(ReadFileRequest.newBuilder()
                        .setInode(inode)
                        .setOffset(offset)
                        .build());
    }

    private ChunkId chunkOf(long inode) {
        return new ChunkId(client.open(home.leaderAddress(), inode).getChunks(0).getId());
    }

    private NodeReport report(String cluster) {
        return registry.reports.values().stream()
                .filter(report -> report.getLeads() && report.getCluster().equals(cluster))
                .findFirst()
                .orElse(NodeReport.getDefaultInstance());
    }

    private boolean isIdle(String cluster, long epoch) {
        return registry.reports.values().stream()
                .anyMatch(report ->
                        report.getCluster().equals(cluster) && report.getDutyEpoch() == epoch && !report.hasLag());
    }

    /** Has one cluster serve and the other one copy; returns when both do. */
    private void pair(int epoch, boolean mirrorServes) throws Exception {
        registry.duties.put("home", duty(epoch, !mirrorServes, mirrorServes ? "mirror" : ""));
        registry.duties.put(
                "mirror",
                duty(epoch, mirrorServes, mirrorServes ? "" : "home").toBuilder()
                        .setChunkRange(7)
                        .build());
        Await.until("one of them serves", () -> !isRefused(mirrorServes ? mirror : home));
        Await.until("the other one does not", () -> isRefused(mirrorServes ? home : mirror));
    }

    private static ClusterDuty duty(int epoch, boolean serves, String copies) {
        return ClusterDuty.newBuilder()
                .setEpoch(epoch)
                .setServes(serves)
                .setLeaseMillis(LEASE_MILLIS)
                .setCopies(copies)
                .build();
    }

    private boolean isRefused(MemoryCluster cluster) {
        return client.contents(cluster.leaderAddress())
                .open(OpenRequest.newBuilder().setInode(INODE).build())
                .getRefusal()
                .getNotLeader();
    }

    private void truncate(long size) {
        assertEquals(
                0,
                client.contents(home.leaderAddress())
                        .execute(ContentsOperation.newBuilder()
                                .setSetContents(SetContentsOperation.newBuilder()
                                        .setInode(INODE)
                                        .setSize(size))
                                .build())
                        .getRefusal()
                        .getErrno());
    }

    private void awaitCopy(long inode) throws Exception {
        Await.until("the mirror has the file", () -> isCopy(mirror, home, inode));
    }

    private boolean isCopy(MemoryCluster copy, MemoryCluster source, long inode) {
        FileAttributes copied = attributes(copy, inode);
        return copied.getExists()
                && copied.getMirroredVersion() == attributes(source, inode).getVersion();
    }

    private FileAttributes copy(long inode) {
        return attributes(mirror, inode);
    }

    private FileAttributes attributes(MemoryCluster cluster, long inode) {
        return client.contents(cluster.leaderAddress())
                .getExtents(GetExtentsRequest.newBuilder()
                        .setInode(inode)
                        .setLength(1)
                        .setFromMirror(true)
                        .build())
                .getAttributes();
    }
}
