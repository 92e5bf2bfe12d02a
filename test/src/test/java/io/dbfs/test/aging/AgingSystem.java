package io.dbfs.test.aging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.Concurrently;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.HostNetwork;
import io.dbfs.test.harness.NetworkHost;
import io.dbfs.test.harness.WallClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A secured system on the hosts a, b and c, a spare host d, and a laptop that runs no process. All share a clock that the test
 * shifts. The hosts have no systemd, so {@link #boot} and {@link #runTimer} do what its units do.
 */
final class AgingSystem implements AutoCloseable {
    private static final Duration RECOVERY = Duration.ofMinutes(1);

    private final HostNetwork network = new HostNetwork();
    private final WallClock clock;
    private final List<NetworkHost> running = new ArrayList<>();

    /** The checksum of each file that has been written. */
    private final Map<String, String> files = new TreeMap<>();

    private Duration age = Duration.ZERO;

    final NetworkHost a;
    final NetworkHost b;
    final NetworkHost c;
    final NetworkHost d;
    final NetworkHost laptop;

    AgingSystem(Path directory) throws IOException {
        clock = new WallClock(directory.resolve("clock"));
        List<NetworkHost> hosts = network.start(directory, "a", "b", "c", "d", "laptop");
        hosts.forEach(host -> host.useClock(clock));
        a = hosts.get(0);
        b = hosts.get(1);
        c = hosts.get(2);
        d = hosts.get(3);
        laptop = hosts.get(4);
    }

    /** Sets the system up with the documented commands. */
    void create() {
        a.dbfs("init");
        running.add(a);
        join(b, a);
        join(c, a);
        a.dbfs("mount", a.mount().toString(), "--daemon");
        laptop.dbfs("join", HostNetwork.token(a.dbfs("token", "create", "--role", "mount,client,admin")));
        awaitHealth();
        runTimer(laptop);
    }

    void join(NetworkHost host, NetworkHost administrator) {
        host.dbfs("join", HostNetwork.token(administrator.dbfs("token", "create", "--role", "supernode,node,mount")));
        host.dbfs("mount", host.mount().toString(), "--daemon");
        running.add(host);
    }

    /** Moves the clock of all hosts; backwards for a negative number. */
    void passDays(long days) throws IOException {
        age = age.plusDays(days);
        clock.setOffset(age.toSeconds());
    }

    Duration age() {
        return age;
    }

    void powerOff(NetworkHost... hosts) {
        for (NetworkHost host : hosts) {
            host.powerOff();
            running.remove(host);
        }
    }

    /** Starts the servers and the mount of each host. Returns when the mounts exist, which does not need the other hosts. */
    void boot(NetworkHost... hosts) throws IOException {
        for (NetworkHost host : hosts) {
            host.spawn("supernode", "supernode", "-c", "/etc/dbfs/supernode.yaml");
            host.spawn("node", "node", "-c", "/etc/dbfs/disk1.yaml");
            host.spawn("mount", "mount", host.mount().toString(), "--wait");
            running.add(host);
        }
        for (NetworkHost host : hosts) {
            Await.until(
                    "the mount exists",
                    RECOVERY,
                    () -> host.run("cat /proc/self/mounts").contains(" " + host.mount() + " "));
        }
    }

    void runTimer(NetworkHost host) {
        Await.until("the timer succeeds", RECOVERY, () -> {
            host.dbfs("cert", "renew", "--if-due");
            return true;
        });
    }

    /** Requires that every running host writes a file, reads all files, and administers the system, without any repair. */
    void verify(String step) {
        System.out.println("day " + age.toDays() + ": " + step);
        for (NetworkHost host : running) {
            String name = "file-" + files.size();
            Await.until(step + ": a file is written", RECOVERY, () -> {
                host.run("cd " + host.mount() + "; head -c 200000 /dev/urandom >" + name + "; sync " + name);
                return true;
            });
            files.put(
                    name, host.run("cd " + host.mount() + "; sha256sum " + name).strip());
        }
        Concurrently.forEach(running, host -> {
            Await.until(step + ": all files are read", RECOVERY, () -> {
                assertFiles(host);
                return true;
            });
            Await.until(
                    step + ": root creates a token",
                    RECOVERY,
                    () -> host.dbfs("token", "create", "--role", "mount").contains("DBFS1-"));
        });
        for (NetworkHost host : running) {
            Await.until(step + ": the processes have renewed their certificates", RECOVERY.multipliedBy(2), () -> {
                for (String role : List.of("supernode", "node", "gateway")) {
                    assertFresh(host, role);
                }
                return true;
            });
        }
    }

    void assertFiles(NetworkHost host) {
        assertEquals(
                String.join("\n", files.values()),
                host.run("cd " + host.mount() + "; LC_ALL=C; sha256sum file-*").strip());
    }

    /** Requires a certificate that is valid now and for at least 29 more days. */
    void assertFresh(NetworkHost host, String role) {
        Instant now = Instant.now().plus(age);
        for (Instant time : List.of(now, now.plus(Duration.ofDays(29)))) {
            host.run("cd /etc/dbfs/security/" + role + "; openssl verify -attime " + time.getEpochSecond()
                    + " -CAfile ca.crt -untrusted identity.crt identity.crt");
        }
    }

    /** Runs the timers of the running hosts, and waits until the health checks find nothing. */
    void awaitHealth() {
        Concurrently.forEach(running, this::runTimer);
        Await.until("the system is healthy", RECOVERY.multipliedBy(2), () -> {
            DbfsCommand.Result health = running.get(0).tryDbfs("health");
            assertEquals(0, health.status(), () -> health.out() + health.err());
            return true;
        });
    }

    @Override
    public void close() {
        network.close();
    }
}
