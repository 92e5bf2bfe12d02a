package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.HostNetwork;
import io.dbfs.test.harness.NetworkHost;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three hosts that have only IPv6 addresses become one system with the commands that a new user types. */
@Timeout(1500)
final class Ipv6HostsIT {
    private static final Duration WITHIN = Duration.ofMinutes(5);
    private static final List<String> SERVERS = List.of("supernode", "disk1");

    @Test
    void hostsJoinInstallRaftSnapshotsAndShareFiles(@TempDir Path directory) throws IOException {
        try (HostNetwork network = HostNetwork.ipv6()) {
            List<NetworkHost> hosts = network.start(directory, "first", "second", "third");
            hosts.forEach(host -> host.useProperty("dbfs.raft_snapshot_seconds", "5"));
            NetworkHost first = hosts.get(0);
            NetworkHost third = hosts.get(2);
            // The address is detected on the first host, and given in both notations on the others.
            first.dbfs("init");
            hosts.get(1).dbfs("join", token(first), "--address", "fd77::2");
            HostNetwork.awaitNodes(first, 2);
            first.dbfs("mount", first.mount().toString(), "--daemon");
            String sum = first.run(
                    "cd " + first.mount() + "; head -c 3000000 /dev/urandom >file; sync file; sha256sum <file");

            awaitTruncatedLogs(first, directory.resolve("first/data"));
            third.dbfs("join", token(first), "--address", "[fd77::3]");
            HostNetwork.awaitNodes(first, 3);
            Await.until("three supernode processes vote", WITHIN, () -> voters(first) == 3);
            for (String server : SERVERS) {
                Await.until(
                        server + " has installed a Raft snapshot",
                        WITHIN,
                        () -> third.run("cat /var/lib/dbfs/log/" + server + ".yaml.log")
                                .contains("load snapshot"));
            }

            // The mount has added the new addresses to client.yaml, which these commands read.
            Await.until(
                    "client.yaml is updated",
                    WITHIN,
                    () -> first.run("cat /etc/dbfs/client.yaml").contains("[fd77::3]:7400"));
            first.dbfs("put", first.mount() + "/file", "/copy", "--at", "[fd77::3]:7500");
            Await.until(
                    "the copy is indexed",
                    WITHIN,
                    () -> first.tryDbfs("find", "copy").out().equals("/copy\n"));
            assertTrue(first.dbfs("backup", "create", "/var/lib/dbfs/backup", "--timeout", "60s")
                    .contains("of metadata, verified"));
            third.dbfs("mount", third.mount().toString(), "--daemon");
            assertEquals(sum, third.run("sha256sum <" + third.mount() + "/copy"));
            String diagnoses = third.tryDbfs("doctor").out();
            assertTrue(diagnoses.contains("in use by a dbfs server"), diagnoses);
        }
    }

    private static String token(NetworkHost administrator) {
        return HostNetwork.token(
                administrator.dbfs("token", "create", "--role", "supernode,node,mount", "--timeout", "60s"));
    }

    private static long voters(NetworkHost host) {
        return host.dbfs("supernode", "list", "--timeout", "60s")
                .lines()
                .filter(line -> line.matches(".* (leader|voter) .*"))
                .count();
    }

    /** A Raft log is truncated at its second Raft snapshot, and a replica only takes one if its state has changed. */
    private static void awaitTruncatedLogs(NetworkHost host, Path data) throws IOException {
        for (int round = 0; round < 2; round++) {
            Set<Path> earlier = snapshots(data);
            host.run("cd " + host.mount() + "; date >change" + round + "; sync change* .");
            Await.until("each Raft group has taken a snapshot", WITHIN, () -> {
                Set<Path> current = snapshots(data);
                return current.size() == SERVERS.size() && Collections.disjoint(current, earlier);
            });
        }
    }

    private static Set<Path> snapshots(Path data) throws IOException {
        Set<Path> found = new HashSet<>();
        for (String server : SERVERS) {
            try (DirectoryStream<Path> entries =
                    Files.newDirectoryStream(data.resolve(server + "/raft/snapshot"), "snapshot_*")) {
                entries.forEach(found::add);
            }
        }
        return found;
    }
}
