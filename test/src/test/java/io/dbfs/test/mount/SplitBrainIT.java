package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.Descriptors;
import io.dbfs.test.harness.HostNetwork;
import io.dbfs.test.harness.NetworkHost;
import io.dbfs.testing.Concurrently;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster is cut off from the supernode and its mirror, with a mount on its side: it goes on running, and must neither serve what the mirror
 * has replaced, nor accept anything.
 */
@Tag("long")
@Timeout(value = 600, unit = TimeUnit.SECONDS)
final class SplitBrainIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String SUPERNODE = "10.77.0.1:7400";

    @TempDir
    Path scratch;

    @Test
    void aClusterThatIsCutOffAcceptsNothingAndTakesOverWhatTheMirrorHas() throws IOException {
        try (HostNetwork network = new HostNetwork()) {
            List<NetworkHost> hosts = network.start(scratch, "kept", "cut");
            NetworkHost kept = hosts.get(0);
            NetworkHost cut = hosts.get(1);
            kept.serve("supernode", """
                    role: supernode
                    address: %s
                    members: [%s]
                    data: /var/lib/dbfs/supernode
                    """.formatted(SUPERNODE, SUPERNODE));
            cut.serve("node", node("first", "10.77.0.2:7500"));
            Await.until(
                    "the cluster is there",
                    SOON,
                    () -> !kept.dbfs("node", "list", "--supernodes", SUPERNODE).isEmpty());
            kept.dbfs("cluster", "mirror", "first", "second", "--supernodes", SUPERNODE);
            kept.serve("node", node("second", "10.77.0.1:7500"));
            mount(kept);
            mount(cut, "-o", "operation_timeout=5s");
            try (Descriptors there = cut.descriptors();
                    Descriptors here = kept.descriptors()) {
                assertOk(there, "open f file", "write f 0 5 o", "fsync f", "open g other", "write g 0 5 o", "fsync g");
                assertOk(here, "open f file", "open g other");
                assertEquals("5 o", here.ask("read f"));
                Await.until(
                        "the mirror has the files", SOON, () -> isCopied(kept, "/file") && isCopied(kept, "/other"));

                cut.run("ip link set eth0 down");
                CompletableFuture<Void> replaced =
                        Concurrently.run(() -> kept.dbfs("cluster", "fail", "first", "--supernodes", SUPERNODE));
                CompletableFuture<Void> written = Concurrently.run(() -> assertOk(here, "write f 0 5 n", "fsync f"));
                String stale = lastRead(there, written);
                assertTrue(stale.startsWith("E"), stale);
                replaced.join();
                String accepted = there.ask("write g 0 5 x").equals("ok") ? "5 x" : "5 o";
                if (accepted.equals("5 x")) {
                    assertEquals("EIO", there.ask("fsync g"));
                }
                assertEquals("5 o", here.ask("read g"));

                cut.run("ip link set eth0 up");
                Await.until("the cluster has the mirror's state", SOON, () -> isCopied(kept, "/file"));
                kept.dbfs("cluster", "recover", "first", "--supernodes", SUPERNODE);
                assertEquals("5 n", here.ask("read f"));
                Await.until(
                        "the mount that was cut off goes on",
                        SOON,
                        () -> there.ask("read f").equals("5 n"));
                assertOk(there, "fsync g");
                assertEquals(accepted, here.ask("read g"));
            }
        }
    }

    private static String node(String cluster, String address) {
        return """
                role: node
                cluster: %s
                name: %s
                address: %s
                members: [%s]
                supernodes: [%s]
                data: /var/lib/dbfs/%s
                replicas: 1
                min_replicas: 1
                """.formatted(cluster, cluster, address, address, SUPERNODE, cluster);
    }

    private static void mount(NetworkHost host, String... options) {
        List<String> command =
                new ArrayList<>(List.of("mount", SUPERNODE, host.mount().toString(), "--daemon"));
        command.addAll(List.of(options));
        host.dbfs(command.toArray(String[]::new));
    }

    private static boolean isCopied(NetworkHost host, String file) {
        return host.dbfs("why", file, "--supernodes", SUPERNODE).contains("has the current version");
    }

    /** Reads all the while, as from a cache in use, and returns what a read gives that began after the file was written elsewhere. */
    private static String lastRead(Descriptors program, CompletableFuture<Void> written) {
        String[] answer = new String[1];
        Await.until("the file is written at the mirror", SOON, () -> {
            boolean isWritten = written.isDone();
            answer[0] = program.ask("read f");
            return isWritten;
        });
        written.join();
        return answer[0];
    }

    private static void assertOk(Descriptors program, String... commands) {
        for (String command : commands) {
            assertEquals("ok", program.ask(command), command);
        }
    }
}
