package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.Concurrently;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.HostNetwork;
import io.dbfs.test.harness.NetworkHost;
import io.dbfs.test.harness.WallClock;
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

/** What each kind of host may do, and what a command says when its certificate is the problem. */
@Timeout(900)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CertificateErrorsIT {
    private static final Duration WAIT = Duration.ofSeconds(30);

    private final HostNetwork network = new HostNetwork();
    private Path directory;
    private NetworkHost first;
    private NetworkHost worker;
    private NetworkHost revoked;
    private NetworkHost stranger;
    private NetworkHost skewed;
    private NetworkHost interrupted;

    @BeforeAll
    void join(@TempDir Path temporary) throws IOException {
        directory = temporary;
        List<NetworkHost> hosts =
                network.start(directory, "first", "worker", "revoked", "stranger", "skewed", "interrupted");
        first = hosts.get(0);
        worker = hosts.get(1);
        revoked = hosts.get(2);
        stranger = hosts.get(3);
        skewed = hosts.get(4);
        interrupted = hosts.get(5);
        first.dbfs("init");
        worker.dbfs("join", token("node,mount"));
        HostNetwork.awaitNodes(first, 2);
        worker.dbfs("mount", worker.mount().toString(), "--daemon");
        worker.run("cd " + worker.mount() + "; mkdir d; head -c 300000 /dev/urandom >d/file; sync d/file");
    }

    @AfterAll
    void removeHosts() {
        network.close();
    }

    private String token(String role) {
        return HostNetwork.token(first.dbfs("token", "create", "--role", role));
    }

    private static void assertSays(String text, DbfsCommand.Result result) {
        assertNotEquals(0, result.status(), result::out);
        assertEquals(1, result.err().lines().count(), result::err);
        assertTrue(result.err().contains(text), result::err);
    }

    @Test
    void aHostThatMountsTheWholeTreeRunsTheReadOnlyCommands() {
        assertTrue(worker.tryDbfs("health").out().contains("SUPERNODE_ALONE"));
        assertTrue(worker.dbfs("node", "list").contains("first"));
        assertTrue(worker.dbfs("why", "/d/file").contains("verified since: first"));
        assertTrue(worker.dbfs("du", "/").contains("/d"));
        DbfsCommand.Result forecast = worker.tryDbfs("whatif", "--lose", "first,worker");
        assertTrue(
                forecast.out().contains("all files of the cluster are lost (1)"),
                () -> forecast.out() + forecast.err());
        worker.dbfs("tasks");
    }

    @Test
    void aHostThatDoesNotAdministerIsToldWhereToGo() {
        Concurrently.forEach(
                List.of("token create --role admin", "node drain first", "scrub start"),
                command -> assertSays("not an administrator", worker.tryDbfs(command.split(" ", -1))));
    }

    @Test
    void anOrdinaryUserIsToldToUseSudo() {
        Concurrently.forEach(
                List.of("status", "token list", "ls /"),
                command -> assertSays("sudo", first.tryDbfsAsNobody(command.split(" ", -1))));
    }

    @Test
    void aRevokedHostIsToldToJoinAgainAndCan() {
        revoked.dbfs("join", token("mount"));
        first.dbfs("cert", "revoke", "mount/revoked");
        Await.until("the servers know", WAIT, () -> revoked.tryDbfs("status").status() != 0);

        Concurrently.run(
                () -> assertSays("has been revoked; to join again", revoked.tryDbfs("status")),
                () -> assertSays("has been revoked", revoked.tryDbfs("ls", "/")),
                () -> assertSays("has been revoked", revoked.tryDbfs("cert", "renew")),
                () -> assertSays(
                        "has been revoked",
                        revoked.tryDbfs("mount", revoked.mount().toString(), "-o", "operation_timeout=10s")));

        revoked.dbfs("join", token("mount"));
        revoked.dbfs("status");
    }

    @Test
    void aJoinThatHasNotStoredItsCertificateCanBeRepeated() {
        String once = token("mount");
        loseCertificate(once, "mount");
        assertEquals("600\n", interrupted.run("stat -c %a /etc/dbfs/security/joining.key"));
        interrupted.dbfs("join", once);
        interrupted.dbfs("status");

        loseCertificate(token("client"), "client");
        first.dbfs("cert", "revoke", "client/interrupted");
        interrupted.dbfs("join", token("client"));
        assertEquals("client\nmount\n", interrupted.run("ls /etc/dbfs/security"));
    }

    /** Makes a join fail after the system has issued the certificate. */
    private void loseCertificate(String token, String role) {
        interrupted.run("mkdir -p /etc/dbfs/security; touch /etc/dbfs/security/" + role);
        assertNotEquals(0, interrupted.tryDbfs("join", token).status());
        assertTrue(first.dbfs("cert", "list").contains(role + "/interrupted"));
        interrupted.run("rm /etc/dbfs/security/" + role);
    }

    @Test
    void rootOnASupernodeHostAdministersWithoutAnAdministratorCertificate() {
        first.dbfs("cert", "revoke", "admin/first");
        Await.until(
                "root administers",
                WAIT,
                () -> first.run("cat /etc/dbfs/security/supernode/revoked")
                        .lines()
                        .anyMatch("5"::equals));

        assertTrue(first.dbfs("cert", "list").contains("REVOKED"));
        assertTrue(first.dbfs("ls", "/d").contains("file"));
    }

    @Test
    void aHostOfAnotherSystemIsToldSo() {
        stranger.dbfs("init", "--no-start");

        assertSays("belongs to another system", stranger.tryDbfs("status", "--supernodes", "10.77.0.1:7400"));
    }

    @Test
    void aHostWithAWrongClockIsToldSoAndKeepsItsCertificate() throws IOException {
        skewed.dbfs("join", token("mount"));
        WallClock clock = new WallClock(directory.resolve("clock"));
        skewed.useClock(clock);
        clock.setOffset(Duration.ofDays(365).toSeconds());

        assertSays("this host's clock shows", skewed.tryDbfs("status"));

        clock.setOffset(0);
        skewed.dbfs("status");
    }
}
