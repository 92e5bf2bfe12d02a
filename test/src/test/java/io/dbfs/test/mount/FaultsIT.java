package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Digests;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A system recovers after all of its processes were killed, or after a node was down for a long time. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
final class FaultsIT {
    /** Else a mount on the nodes' host would hardly miss them. */
    private static final String FROM_NODES = "read_host_files=false";

    private final Deployment deployment = DefaultSystem.get();

    @AfterEach
    void restart() {
        deployment.restart();
    }

    /** Reads the directory through a new mount, which has nothing cached. */
    private void assertDigest(String expected, Path directory) throws IOException {
        try (MountProcess reader = deployment.anotherMount("reader", FROM_NODES)) {
            assertEquals(expected, Digests.ofTree(DefaultSystem.seenBy(reader, directory)));
        }
    }

    @Test
    void whatWasWrittenIsThereAfterEverythingWasKilledAndStarted() throws IOException {
        Path mounted = DefaultSystem.newDirectory();
        Shell.run(mounted, "cp -r /usr/share/common-licenses tree; head -c 20000000 /dev/urandom > big; sync big");
        String expected = Digests.ofTree(mounted);
        deployment.killEverything();
        deployment.startEverything();
        assertDigest(expected, mounted);
    }

    /** As much log as a node has memory: a leader that sent all of it at once, or a follower that kept it, would not survive. */
    @Test
    @Tag("long")
    void aNodeThatMissedALongLogIsCaughtUpAndCounts() throws IOException {
        Path mounted = DefaultSystem.newDirectory();
        ServerProcess leader = deployment.leadingNode();
        ServerProcess late = deployment.followingNode();
        late.kill();
        Shell.run(mounted, "dd if=/dev/urandom of=long bs=32k count=4000 oflag=dsync status=none");
        String expected = Digests.ofTree(mounted);
        late.start();
        deployment.awaitHealthy();
        leader.kill();
        // Two of three are left, and one of them is the one that was late.
        Shell.run(mounted, "dd if=/dev/zero of=more bs=4k count=1 oflag=dsync status=none && rm more");
        leader.start();
        deployment.awaitHealthy();
        assertTrue(deployment.servers().stream().allMatch(ServerProcess::isAlive), "a server died");
        assertDigest(expected, mounted);
    }
}
