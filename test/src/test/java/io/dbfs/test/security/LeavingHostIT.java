package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.HostNetwork;
import io.dbfs.test.harness.NetworkHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A host with every role leaves its system with one command. */
@Tag("long")
@Timeout(1500)
final class LeavingHostIT {
    @Test
    void aHostThatLeavesLosesNothingAndMayComeBack(@TempDir Path directory) throws IOException {
        try (HostNetwork network = new HostNetwork()) {
            List<NetworkHost> hosts = network.start(directory, "first", "second", "third");
            NetworkHost first = hosts.get(0);
            NetworkHost third = hosts.get(2);
            first.dbfs("init");
            String second = HostNetwork.token(first.dbfs("token", "create", "--role", "node,mount"));
            hosts.get(1).dbfs("join", second);
            third.dbfs("join", token(first, "supernode,node,mount"));
            HostNetwork.awaitNodes(first, 3);
            for (NetworkHost host : List.of(first, third)) {
                host.dbfs("mount", host.mount().toString(), "--daemon");
            }
            String sum = third.run(
                    "cd " + third.mount() + "; head -c 3000000 /dev/urandom >file; sync file; sha256sum file");

            String left = third.dbfs("leave");
            assertTrue(left.contains("removed  10.77.0.3:7400 from the supernode"), left);
            assertTrue(left.contains("removed  node third from its cluster"), left);
            assertEquals("", third.run("ls /etc/dbfs; pgrep java || true"), left);
            assertEquals("{\"result\":\"unchanged\",\"steps\":[]}\n", third.dbfs("leave", "--json"));
            HostNetwork.awaitNodes(first, 2);
            assertEquals(sum, first.run("cd " + first.mount() + "; sha256sum file"));

            DbfsCommand.Result refused = first.tryDbfs("leave");
            assertEquals(1, refused.status(), refused.out());
            assertTrue(refused.err().contains("is the only process of the supernode"), refused.err());

            // Its name is free again; its old data is not used.
            third.dbfs("join", token(first, "node,mount"), "--data", "/var/lib/dbfs/again");
            HostNetwork.awaitNodes(first, 3);
        }
    }

    private static String token(NetworkHost administrator, String roles) {
        return HostNetwork.token(administrator.dbfs("token", "create", "--role", roles, "--name", "third"));
    }
}
