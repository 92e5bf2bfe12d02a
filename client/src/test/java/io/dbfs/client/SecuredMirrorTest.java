package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Errno;
import io.dbfs.proto.MirrorChange;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mirror in a system whose processes all have certificates. */
final class SecuredMirrorTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    @Test
    void filesAreCopiedAndServedWithCertificates() throws IOException {
        byte[] bytes = new byte[3 << 20];
        new SplittableRandom(1).nextBytes(bytes);
        TestSystem system = TestSystem.secured(directory);
        MemoryCluster mirror = system.startMirror(false);
        // The mounts are closed first, which use the mirror.
        try (mirror;
                system) {
            TestMount mount = system.patientMount();
            mount.put("large", bytes);
            mount.put("small", new byte[10]);
            Await.until(
                    "both are copied",
                    SOON,
                    () -> system.isCopied(mount.inode("large")) && system.isCopied(mount.inode("small")));
            TestSnapshots snapshots = new TestSnapshots(system);
            snapshots.take("before");
            system.awaitChangeOfMirror(MirrorChange.FAIL);
            TestMount.assertErrno(
                    Errno.EIO, () -> TestSnapshots.read(mount.fileSystem.tracked(), ".snapshots/before/large"));
            assertArrayEquals(bytes, mount.get("large"));
            mount.put("new", bytes);
            assertArrayEquals(bytes, system.patientMount().get("new"));
            snapshots.take("after");
            mount.unlink("new");
            assertArrayEquals(bytes, TestSnapshots.read(mount.fileSystem.tracked(), ".snapshots/after/new"));
        }
    }
}
