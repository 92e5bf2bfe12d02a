package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.Concurrently;
import io.dbfs.test.harness.HostNetwork;
import io.dbfs.test.harness.NetworkHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hosts become one system with the commands that a new user types, without an edited file. */
@Timeout(1500)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class JoinedHostsIT {
    private static final Duration REFUSED = Duration.ofMinutes(2);

    private final HostNetwork network = new HostNetwork();
    private List<NetworkHost> members;
    private NetworkHost guest;
    /** The output of each {@code dbfs join}. */
    private List<String> joined;

    @BeforeAll
    void join(@TempDir Path directory) throws IOException {
        List<NetworkHost> hosts = network.start(directory, "first", "second", "third", "fourth", "guest");
        members = hosts.subList(0, 4);
        guest = hosts.get(4);
        NetworkHost first = hosts.get(0);
        String token = HostNetwork.token(first.dbfs("init"));
        joined = hosts.subList(1, hosts.size() - 1).stream()
                .map(host -> host.dbfs("join", token))
                .toList();
        HostNetwork.awaitNodes(first, 4);
        Concurrently.forEach(members, host -> host.dbfs("mount", host.mount().toString(), "--daemon"));
    }

    @AfterAll
    void removeHosts() {
        network.close();
    }

    @Test
    void theFirstThreeHostsRunTheSupernode() {
        assertTrue(joined.get(0).contains("does not survive the loss of a host yet"), joined.get(0));
        assertTrue(joined.get(1).contains("survives the loss of any one host"), joined.get(1));
        assertEquals(
                3, members.get(0).dbfs("supernode", "list", "--json").lines().count());
        NetworkHost fourth = members.get(3);
        assertEquals("client.yaml\ndisk1.yaml\nsecurity\n", fourth.run("ls /etc/dbfs"));
        assertEquals("", fourth.run("find /etc/dbfs -name group.key"));
        assertEquals(
                3, fourth.run("grep -o ':7400' /etc/dbfs/disk1.yaml").lines().count());
    }

    @Test
    void aNewSystemHasAScheduleOfSnapshots() {
        String schedule = members.get(1).dbfs("snapshot", "schedule");
        assertTrue(schedule.contains("hourly, keep 24") && schedule.contains("daily, keep 7"), schedule);
    }

    @Test
    void aFileWrittenOnOneHostIsReadOnEveryOther() {
        // Processes that run take the new certificates.
        Concurrently.forEach(members, host -> host.dbfs("cert", "renew"));
        for (NetworkHost writer : members) {
            String name = "from-" + members.indexOf(writer);
            writer.run("head -c 3000000 /dev/urandom >" + writer.mount() + "/" + name);
            for (NetworkHost reader : members) {
                assertEquals(sum(writer, name), sum(reader, name));
            }
        }
    }

    @Test
    void aGuestGetsAnExportAsItsWholeTreeWhereRootIsNobody() {
        NetworkHost owner = members.get(0);
        owner.run("cd " + owner.mount()
                + "; echo secret >secret; mkdir -m 1777 work; mkdir work/sub; echo hello >work/sub/file;"
                + " echo private >work/private; chmod 600 work/private; ln secret work/linked");
        owner.dbfs("export", "create", "work", "--path", "/work", "--root-squash", "--from", "10.77.0.5");
        guest.dbfs("join", HostNetwork.token(owner.dbfs("token", "create", "--role", "mount", "--export", "work")));
        guest.dbfs("mount", guest.mount().toString(), "--daemon");

        String there = "cd " + guest.mount() + "; ";
        assertEquals("linked\nprivate\nsub", guest.run(there + "ls -A").strip());
        assertEquals("hello\nsecret", guest.run(there + "cat sub/file linked").strip());
        assertEquals(
                "65534",
                guest.run(there + "head -c 3000000 /dev/urandom >own; sync own; stat -c %u own")
                        .strip());
        assertEquals(sum(guest, "own"), sum(owner, "work/own"));
        assertEquals("", guest.run(there + """
                for command in 'cat private' 'rm -f private' 'touch sub/new' 'chown 0 own' 'truncate -s 0 private' 'mknod n c 1 3'; do
                  ! $command 2>/dev/null || echo "done: $command"
                done""").strip());

        owner.dbfs("export", "remove", "work");
        Await.until(
                "the mount is refused",
                REFUSED,
                () -> guest.run("ls " + guest.mount() + "/sub/other 2>&1 || true")
                        .contains("denied"));
    }

    private static String sum(NetworkHost host, String file) {
        return host.run("sha256sum <" + host.mount() + "/" + file);
    }
}
