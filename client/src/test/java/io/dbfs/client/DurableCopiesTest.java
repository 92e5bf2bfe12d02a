package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** fsync(2) succeeds only when each chunk has as many durable replicas as the cluster requires: two, on three nodes. */
final class DurableCopiesTest {
    private static final Duration OPERATION_TIMEOUT = Duration.ofSeconds(4);

    private final SilentNode silent = new SilentNode();
    private TestSystem system;
    private TestMount mount;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        mount = system.patientMount(OPERATION_TIMEOUT, silent);
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    private Set<ChunkId> chunksOn(int node) {
        Set<ChunkId> chunks = new HashSet<>();
        system.cluster().store(node).scan(entry -> chunks.add(entry.id()));
        return chunks;
    }

    /** A follower that stores a replica. */
    private int holder() {
        return chunksOn(2).isEmpty() ? 3 : 2;
    }

    private List<Integer> others(int node) {
        List<Integer> others = new ArrayList<>(List.of(1, 2, 3));
        others.removeIf(other -> other == node);
        return others;
    }

    /** All data has two replicas without this node, so each of the others can serve the whole file. */
    private void assertDurableWithout(int node, String name, byte[] bytes) {
        List<Integer> left = others(node);
        Set<ChunkId> common = chunksOn(left.get(0));
        common.retainAll(chunksOn(left.get(1)));
        long mebibytes = ((long) bytes.length + (1 << 20) - 1) >> 20;
        assertTrue(common.size() >= mebibytes, "chunks on both other nodes: " + common);
        assertArrayEquals(bytes, system.patientMount().get(name));
    }

    @Test
    void aChunkWhoseNodeDiedAfterItWasWrittenGetsAnotherCopy() {
        byte[] bytes = random(1 << 20);
        silent.halfSynced(() -> mount.put("file", bytes));
        int victim = holder();
        system.cluster().kill(victim);
        Fd fd = mount.open("file", 0);
        mount.fsync(fd);
        mount.close(fd);
        assertDurableWithout(victim, "file", bytes);
    }

    /** The first replica remains if the file needs only one, and the other node may have lost power. */
    @Test
    void aConfirmedReplicaIsRecordedFirst() {
        silent.headUnsynced(() -> mount.put("file", random(1 << 20)));
        assertEquals(Set.of(system.firstReplicaOf(mount.inode("file"))), silent.reached());
    }

    @Test
    void theSyncOfADirectoryMakesTheFilesBelowItDurable() {
        byte[] bytes = random(1 << 20);
        TestMount inner = mount.in("top").in("inner");
        Fd fd = inner.create("file");
        inner.write(fd, 0, bytes);
        // The kernel releases a handle asynchronously, so the sync can arrive first.
        silent.halfSynced(() -> mount.fileSystem.flush(fd.inode(), fd.handle()));
        assertEquals(1, silent.reached().size());
        mount.in("top").syncDirectory();
        assertTrue(silent.reached().size() >= 2, "nodes that have synced: " + silent.reached());
    }

    @Test
    void chunksOfANodeThatDoesNotConfirmGetAnotherCopy() {
        byte[] bytes = random(3 << 20);
        Fd fd = mount.create("file");
        mount.write(fd, 0, bytes);
        Await.until(
                "chunks were sent", () -> !chunksOn(2).isEmpty() || !chunksOn(3).isEmpty());
        int victim = holder();
        silent.silence(victim);
        mount.fileSystem.flush(fd.inode(), fd.handle());
        mount.fsync(fd);
        mount.close(fd);
        assertDurableWithout(victim, "file", bytes);
    }

    @Test
    void chunksThatAreNotCommittedWhenANodeFallsSilentGetAnotherCopy() {
        byte[] bytes = random(3 << 20);
        Fd fd = mount.create("file");
        mount.write(fd, 0, bytes);
        Await.until(
                "chunks were sent", () -> !chunksOn(2).isEmpty() || !chunksOn(3).isEmpty());
        int victim = holder();
        silent.silence(victim);
        mount.fsync(fd);
        mount.close(fd);
        assertDurableWithout(victim, "file", bytes);
    }

    @Test
    void theChunksOfACloneGetAnotherCopyAsWell() {
        byte[] bytes = random(1 << 20);
        silent.halfSynced(() -> mount.put("source", bytes));
        Fd source = mount.open("source", 0);
        Fd target = mount.create("target");
        mount.copy(source, 0, target, 0, bytes.length);
        int victim = holder();
        silent.silence(victim);
        mount.fsync(target);
        mount.close(target);
        mount.close(source);
        assertDurableWithout(victim, "target", bytes);
        assertArrayEquals(bytes, mount.get("source"));
    }

    @Test
    void withoutASecondNodeFsyncFailsEveryTime() {
        silent.halfSynced(() -> mount.put("file", random(1 << 20)));
        Fd fd = mount.open("file", 0);
        system.cluster().kill(2);
        system.cluster().kill(3);
        TestMount.assertErrno(Errno.EIO, () -> mount.fsync(fd));
        TestMount.assertErrno(Errno.EIO, () -> mount.fsync(fd));
        mount.close(fd);
    }

    @Test
    void aSynchronousWriteFailsWithoutASecondNode() {
        mount.put("file", random(100));
        Fd fd = mount.open("file", TestMount.READ_WRITE | TestMount.SYNC);
        system.cluster().kill(2);
        system.cluster().kill(3);
        TestMount.assertErrno(Errno.EIO, () -> mount.write(fd, 0, random(1 << 20)));
    }

    /** A loss of power would leave the file with a chunk that no node has, in place of data that was synced. */
    @Test
    void aChunkThatIsOnNoDiskIsNotCommitted() {
        byte[] synced = random(1 << 20);
        Fd fd = mount.create("file");
        mount.write(fd, 0, synced);
        mount.fsync(fd);
        silent.silenceAll();
        mount.write(fd, 0, new byte[synced.length]);

        TestMount.assertErrno(Errno.ETIMEDOUT, () -> mount.fileSystem.flush(fd.inode(), fd.handle()));
        TestMount other = system.watchfulMount();
        assertArrayEquals(synced, other.get("file"));
        silent.silence(0);
        Await.until(
                "the data is committed",
                Duration.ofMinutes(1),
                () -> Arrays.equals(new byte[synced.length], other.get("file")));
    }
}
