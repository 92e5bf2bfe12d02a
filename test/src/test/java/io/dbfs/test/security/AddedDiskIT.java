package io.dbfs.test.security;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.HostNetwork;
import io.dbfs.test.harness.NetworkHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code dbfs node add} on a host that serves S3. */
@Timeout(900)
final class AddedDiskIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String UNITS = "/etc/systemd/system/multi-user.target.wants";
    private static final String DISK = "/var/lib/dbfs/second";

    @Test
    void healthReportsAnEnabledNodeUntilItHasStarted(@TempDir Path directory) throws IOException {
        try (HostNetwork network = new HostNetwork()) {
            NetworkHost host = network.start(directory, "a").get(0);
            host.dbfs("init", "--no-start");
            host.run("echo 's3: 127.0.0.1:7900' >>/etc/dbfs/disk1.yaml");
            host.dbfs("node", "add", DISK, "--no-start");
            host.run("mkdir -p " + UNITS + "; touch " + UNITS + "/dbfs-node@disk2.service");
            host.dbfs("init");
            host.spawn("health", "health", "--watch");
            Await.until(
                    "the node is reported",
                    PATIENCE,
                    () -> Files.readString(directory.resolve("a/health.log"))
                            .contains("NODE_NOT_JOINED  node a-disk2: the unit dbfs-node@disk2.service"));

            host.dbfs("node", "add", DISK);
            Await.until("only other findings remain", PATIENCE, () -> {
                String findings = host.tryDbfs("health").out();
                return findings.contains("SUPERNODE_ALONE") && !findings.contains("NODE_NOT_JOINED");
            });
        }
    }
}
