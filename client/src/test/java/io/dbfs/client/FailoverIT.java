package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.proto.MirrorChange;
import io.dbfs.proto.PairStatus;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two mounts while a cluster and its mirror replace each other. */
final class FailoverIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    private final byte[] bytes = new byte[3 << 20];
    private TestSystem system;
    private @Nullable MemoryCluster mirror;

    @BeforeEach
    void start() throws IOException {
        new SplittableRandom(1).nextBytes(bytes);
        system = new TestSystem();
    }

    @AfterEach
    void stop() {
        // Closes the mounts first, which may use the mirror.
        system.close();
        if (mirror != null) {
            mirror.close();
        }
    }

    @Test
    void nothingThatWasSyncedIsLostWhereClientsWaitForCopies() throws IOException {
        mirror = system.startMirror(true);
        TestMount one = system.patientMount();
        Fd held = one.create("file");
        // On a busy host the mirror may be late, and the cluster goes on without it.
        Await.until("the mirror was in sync all the while", SOON, () -> {
            Await.until(
                    "the mirror is in sync", SOON, () -> system.mirrorStatus().getInSync());
            for (int i = 0; i < 10; i++) {
                one.write(held, 20_000L * i, Arrays.copyOf(bytes, 100_000));
                one.fsync(held);
            }
            return system.mirrorStatus().getInSync();
        });
        system.awaitChangeOfMirror(MirrorChange.FAIL);
        assertArrayEquals(Arrays.copyOf(bytes, 100_000), one.read(held, 180_000, 100_000));
        one.close(held);
    }

    @Test
    void withoutItsMirrorAClusterGoesOnOutOfSync() throws IOException {
        mirror = system.startMirror(true);
        TestMount one = system.patientMount();
        Await.until("the mirror is in sync", SOON, () -> system.mirrorStatus().getInSync());
        mirror.close();
        one.put("file", bytes);
        assertFalse(system.mirrorStatus().getInSync());
        assertArrayEquals(bytes, one.get("file"));
    }

    @Test
    void programsGoOnAtTheMirrorAndBackAtTheCluster() throws IOException {
        mirror = system.startMirror(false);
        TestMount one = system.patientMount();
        TestMount two = system.patientMount();
        one.put("file", bytes);
        Fd held = one.open("file", TestMount.READ_WRITE);
        assertArrayEquals(bytes, two.get("file"));
        awaitCopied(one, "file");
        one.write(held, 0, "written before, stored after");
        system.awaitChangeOfMirror(MirrorChange.FAIL);
        one.fsync(held);
        assertEquals("written before", new String(two.get("file"), 0, 14, StandardCharsets.UTF_8));
        one.write(held, 8, bytes);
        one.fsync(held);
        two.put("new", bytes);
        assertArrayEquals(bytes, one.get("new"));
        awaitCopied(one, "file", "new");
        one.write(held, 0, "WRITTEN");
        system.awaitChangeOfMirror(MirrorChange.RECOVER);
        one.write(held, 7, bytes);
        one.fsync(held);
        byte[] file = two.get("file");
        assertEquals("WRITTEN", new String(file, 0, 7, StandardCharsets.UTF_8));
        assertEquals(bytes[0], file[7]);
        assertArrayEquals(bytes, two.get("new"));
        one.close(held);
    }

    @Test
    void aClusterThatHasLostEverythingBeginsAgainWithTheFilesOfItsMirror() throws IOException {
        mirror = system.startMirror(false);
        TestMount one = system.patientMount();
        one.put("file", bytes);
        awaitCopied(one, "file");
        system.replaceCluster(() -> system.awaitChangeOfMirror(MirrorChange.FAIL));
        assertArrayEquals(bytes, one.get("file"));
        one.put("new", bytes);
        awaitCopied(one, "file", "new");
        system.awaitChangeOfMirror(MirrorChange.RECOVER);
        TestMount two = system.patientMount();
        assertArrayEquals(bytes, two.get("file"));
        assertArrayEquals(bytes, two.get("new"));
        one.put("later", bytes);
        assertArrayEquals(bytes, two.get("later"));
    }

    @Test
    void theMirrorFreesTheSpaceOfWhatIsOverwritten() throws IOException {
        MemoryCluster copies = system.startMirror(false);
        mirror = copies;
        TestMount one = system.patientMount();
        one.put("file", bytes);
        Fd held = one.open("file", TestMount.READ_WRITE);
        awaitCopied(one, "file");
        assertTrue(copies.store(1).usage().bytes() >= bytes.length);
        // A little of each of its chunks stays.
        for (int chunk = 0; chunk < bytes.length; chunk += 1 << 20) {
            one.write(held, chunk, Arrays.copyOf(bytes, 900_000));
            System.arraycopy(bytes, 0, bytes, chunk, 900_000);
        }
        one.close(held);
        Await.until(
                "the rest was packed and the old chunks are deleted",
                SOON,
                () -> system.isCopied(one.inode("file"))
                        && copies.store(1).usage().bytes() <= bytes.length);
        system.awaitChangeOfMirror(MirrorChange.FAIL);
        assertArrayEquals(bytes, system.patientMount().get("file"));
    }

    private void awaitCopied(TestMount mount, String... files) {
        Await.until("everything is copied", SOON, () -> {
            PairStatus pair = system.mirrorStatus();
            return pair.hasLag()
                    && !pair.getLag().getCompares()
                    && Stream.of(files).allMatch(file -> system.isCopied(mount.inode(file)));
        });
    }
}
