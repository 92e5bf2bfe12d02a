package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.HostNetwork;
import io.dbfs.test.harness.NetworkHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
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
            NetworkHost first = hosts.get(0);
            NetworkHost third = hosts.get(2);
            // The address is detected on the first host, and given in both notations on the others.
            first.dbfs("init");
            hosts.get(1).dbfs("join", token(first), "--address", "fd77::2");
            HostNetwork.awaitNodes(first, 2);
            first.dbfs("mount", first.mount().toString(), "--daemon");
            String sum = first.run(
                    "cd " + first.mount() + "; head -c 3000000 /dev/urandom >file; sync file; sha256sum <file");

            awaitTruncatedLogs(first);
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
            assertEquals("/copy", first.dbfs("find", "copy", "--fresh").strip());
            assertTrue(first.dbfs("backup", "create", "/var/lib/dbfs/backup").contains("complete"));
            third.dbfs("mount", third.mount().toString(), "--daemon");
            assertEquals(sum, third.run("sha256sum <" + third.mount() + "/copy"));
            String diagnoses = third.tryDbfs("doctor").out();
            assertTrue(diagnoses.contains("in use by a dbfs server"), diagnoses);
        }
    }

    private static String token(NetworkHost administrator) {
        return HostNetwork.token(administrator.dbfs("token", "create", "--role", "supernode,node,mount"));
    }

    private static long voters(NetworkHost host) {
        return host.dbfs("supernode", "list")
                .lines()
                .filter(line -> line.matches(".* (leader|voter) .*"))
                .count();
    }

    /** A Raft log is truncated at its second Raft snapshot, and a replica takes one each minute if its state changes. */
    private static void awaitTruncatedLogs(NetworkHost host) {
        List<Set<String>> seen = List.of(new HashSet<>(), new HashSet<>());
        Await.until("each Raft group has taken two snapshots", WITHIN, () -> {
            host.run("cd " + host.mount() + "; date >change; sync change; rm change; sync .");
            for (int i = 0; i < SERVERS.size(); i++) {
                host.run("ls /var/lib/dbfs/" + SERVERS.get(i) + "/raft/snapshot")
                        .lines()
                        .filter(name -> name.startsWith("snapshot_"))
                        .forEach(seen.get(i)::add);
            }
            return seen.stream().allMatch(names -> names.size() >= 2);
        });
    }
}
