package io.dbfs.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.security.TokenExchange;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.CertificateInfo;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.ListCertificatesRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.support.audit.AuditLog;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Logins at the console of a supernode in memory, with certificates. */
@Timeout(300)
final class TokenLoginTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final ConsoleTimeouts TIMEOUTS = new ConsoleTimeouts(PATIENCE, PATIENCE, PATIENCE, PATIENCE);

    @TempDir
    private Path directory;

    private TestCertification authority;
    private SupernodeServer supernode;
    private AdminClient root;
    private TokenLogin login;

    @BeforeEach
    void start() throws IOException {
        authority = new TestCertification(directory);
        supernode = MemorySupernode.start("127.0.0.1:0", certified(Role.SUPERNODE, "one"), Optional.of(directory));
        root = new AdminClient(List.of(supernode.address()), PATIENCE, certified(Role.ADMIN, "root"));
        login = new TokenLogin(
                List.of(supernode.address()),
                certified(Role.SUPERNODE, "one"),
                directory,
                supernode.consoleLinks(),
                TIMEOUTS);
        assertTrue(Polling.await(this::hasAuthority, PATIENCE), "the supernode has taken its authority");
    }

    private TransportSecurity certified(Role role, String name) throws IOException {
        Credentials credentials = authority.certify(role, name);
        return TransportSecurity.on(() -> credentials);
    }

    private boolean hasAuthority() {
        try {
            return certificates().isEmpty();
        } catch (FsException e) {
            return false;
        }
    }

    @AfterEach
    void stop() {
        login.close();
        root.close();
        supernode.close();
    }

    private List<CertificateInfo> certificates() {
        return root.access()
                .supernode(SecurityGrpc.getListCertificatesMethod(), ListCertificatesRequest.getDefaultInstance())
                .getCertificatesList();
    }

    private JoinToken token(Role role) {
        CreateTokenRequest request =
                CreateTokenRequest.newBuilder().addRoles(role.text()).build();
        return JoinToken.parse(root.access()
                .supernode(SecurityGrpc.getCreateTokenMethod(), request)
                .getToken());
    }

    private static String read(ConsoleAccount account, ConsolePage page) {
        return account.read(new PageQuery(page, new PageArguments(Map.of())));
    }

    private static PageAction pageAction(String action, String node, int minutes) {
        return new PageAction(
                ConsolePage.NODES,
                action,
                new PageArguments(Map.of("cluster", "first", "node", node, "minutes", String.valueOf(minutes))));
    }

    @Test
    void aTokenMakesAnAdministratorUntilTheLoginEnds() {
        String token = token(Role.ADMIN).text();
        try (ConsoleAccount account = login.open(token)) {
            assertTrue(read(account, ConsolePage.STATUS).contains(supernode.address()));
            assertEquals("{\"clusters\":[],\"nodes\":[]}", read(account, ConsolePage.NODES));
            PageAction pageAction = pageAction("drain", "disk1", 0);
            assertEquals(
                    "cluster first has no node named disk1",
                    assertThrows(ConsoleRefusal.class, () -> account.execute(pageAction))
                            .getMessage());
            awaitAudited(account, "nodes: drain", "first disk1", "cluster first has no node named disk1");
            assertEquals(
                    List.of(account.name() + " false"),
                    certificates().stream()
                            .map(certificate -> certificate.getName() + " " + certificate.getRevoked())
                            .toList());
        }
        assertTrue(certificates().get(0).getRevoked());
        assertThrows(ConsoleRefusal.class, () -> login.open(token));
    }

    @Test
    void snapshotsAreTakenScheduledAndDeleted() {
        try (ConsoleAccount account = login.open(token(Role.ADMIN).text());
                ConsoleAccount viewer = login.open(link(true))) {
            account.execute(onSnapshots("create", "name", "monday"));
            account.execute(onSnapshots("create", "name", "tuesday"));
            assertTrue(account.execute(onSnapshots("estimate", "names", "monday,tuesday"))
                    .contains("\"freed\":{"));
            assertThrows(ConsoleRefusal.class, () -> viewer.execute(onSnapshots("delete", "names", "tuesday")));
            assertThrows(
                    ConsoleRefusal.class, () -> account.execute(onSnapshots("delete", "names", "tuesday,unknown")));
            account.execute(onSnapshots("delete", "names", "monday"));
            account.execute(onSnapshots("schedule", "rules", "1d:7, 90m:2"));

            String page = read(viewer, ConsolePage.SNAPSHOTS);
            assertTrue(page.contains("\"tuesday\"") && !page.contains("monday"), page);
            assertTrue(
                    page.contains("[{\"interval_seconds\":5400,\"keep\":2},{\"interval_seconds\":86400,\"keep\":7}]"),
                    page);
            for (String rules : List.of("1h", "1h:0", "1s:1", "often:2", "1h:1,", "1h:1,60m:2")) {
                assertThrows(
                        ConsoleRefusal.class, () -> account.execute(onSnapshots("schedule", "rules", rules)), rules);
            }
            assertEquals(2, root.snapshots().schedule().size());
            account.execute(onSnapshots("schedule", "rules", ""));
            assertEquals(List.of(), root.snapshots().schedule());
            awaitAudited(account, "snapshots: delete", "monday", AuditLog.DONE);
        }
    }

    private static PageAction onSnapshots(String action, String argument, String value) {
        return new PageAction(ConsolePage.SNAPSHOTS, action, new PageArguments(Map.of(argument, value)));
    }

    @Test
    void nodesAreDrainedAndInMaintenance() throws IOException {
        try (MemoryCluster cluster = MemoryCluster.start(
                        "first",
                        3,
                        List.of(supernode.address()),
                        LeaderSettings.of(2, 2, 1 << 20),
                        certified(Role.NODE, "one"));
                ConsoleAccount account = login.open(token(Role.ADMIN).text())) {
            awaitNode(account, node -> !node.get("draining").getAsBoolean());
            JsonObject last = node(account).orElseThrow();
            assertNotEquals(cluster.leaderAddress(), last.get("address").getAsString());
            String name = last.get("name").getAsString();
            account.execute(pageAction("drain", name, 0));
            awaitNode(account, node -> node.get("draining").getAsBoolean());
            account.execute(pageAction("undrain", name, 0));
            awaitNode(account, node -> !node.get("draining").getAsBoolean());
            account.execute(pageAction("maintenance", name, 60));
            awaitNode(account, node -> node.get("maintenance_seconds").getAsLong() > 0);
            account.execute(pageAction("maintenance", name, 0));
            awaitNode(account, node -> node.get("maintenance_seconds").getAsLong() == 0);
            awaitAudited(account, "nodes: drain", "first " + name, AuditLog.DONE);
        }
    }

    private static void awaitAudited(ConsoleAccount account, String action, String subject, String outcome) {
        String line = "\"action\":\"%s\",\"by\":\"admin/%s\",\"subject\":\"%s\",\"outcome\":\"%s\""
                .formatted(action, account.name(), subject, outcome);
        assertTrue(
                Polling.await(() -> read(account, ConsolePage.AUDIT).contains(line), PATIENCE),
                () -> read(account, ConsolePage.AUDIT));
    }

    private static void awaitNode(ConsoleAccount account, Predicate<JsonObject> condition) {
        assertTrue(
                Polling.await(() -> node(account).filter(condition).isPresent(), PATIENCE),
                () -> read(account, ConsolePage.NODES));
    }

    /** The last node, which does not lead; empty while the cluster is not known, or does not answer. */
    private static Optional<JsonObject> node(ConsoleAccount account) {
        try {
            JsonArray nodes = JsonParser.parseString(read(account, ConsolePage.NODES))
                    .getAsJsonObject()
                    .getAsJsonArray("nodes");
            return nodes.isEmpty()
                    ? Optional.empty()
                    : Optional.of(nodes.get(nodes.size() - 1).getAsJsonObject());
        } catch (ConsoleRefusal e) {
            return Optional.empty();
        }
    }

    /** Otherwise anybody could have the supernode connect to any address. */
    @Test
    void theAddressesInATokenAreNotUsed() {
        JoinToken token = token(Role.ADMIN);
        String elsewhere =
                new JoinToken(token.authority(), token.roles(), token.secret(), List.of("127.0.0.1:1")).text();
        login.open(elsewhere).close();
    }

    @Test
    void othersAreRefused() {
        ConsoleRefusal ofNode = assertThrows(
                ConsoleRefusal.class, () -> login.open(token(Role.NODE).text()));
        assertTrue(String.valueOf(ofNode.getMessage()).startsWith("token for node at "), ofNode.getMessage());
        assertThrows(ConsoleRefusal.class, () -> login.open("-"));
        JoinToken real = token(Role.ADMIN);
        JoinToken forged = new JoinToken(real.authority(), real.roles(), "0".repeat(32), real.servers());
        assertThrows(ConsoleRefusal.class, () -> login.open(forged.text()));
    }

    private String link(boolean readOnly) {
        supernode.consoleLinks().serveAt("https://127.0.0.1:7443");
        return root.consoles().createLink(readOnly).link();
    }

    @Test
    void aLinkLogsInOnceAndNeedsNoCertificate() {
        String link = link(false);
        try (ConsoleAccount account = login.open(link)) {
            assertTrue(account.execute(new PageAction(
                            ConsolePage.TOKENS,
                            "create",
                            new PageArguments(Map.of("roles", "mount", "uses", "1", "hours", "1"))))
                    .contains("DBFS1-"));
            assertTrue(Polling.await(
                    () -> read(account, ConsolePage.AUDITS)
                            .contains("\"action\":\"tokens: create\",\"by\":\"admin/root\""),
                    PATIENCE));
            assertTrue(read(account, ConsolePage.AUDITS).contains("\"process\":\"" + supernode.address()));
        }
        assertEquals(List.of(), certificates());
        assertThrows(ConsoleRefusal.class, () -> login.open(link));
    }

    @Test
    void aReadOnlyLinkChangesNothingAndCannotJoin() {
        String link = link(true);
        JoinToken real = token(Role.ADMIN);
        JoinToken converted =
                new JoinToken(real.authority(), real.roles(), link.substring(link.length() - 32), real.servers());
        assertThrows(
                CommandFailure.class,
                () -> TokenExchange.certifyConsoleSession(converted, "x", Certificates.newKeys(), PATIENCE));
        try (ConsoleAccount account = login.open(link)) {
            assertTrue(read(account, ConsolePage.STATUS).contains(supernode.address()));
            for (ConsolePage page : ConsolePage.values()) {
                PageAction pageAction = new PageAction(page, "create", new PageArguments(Map.of()));
                assertEquals(
                        Refused.FORBIDDEN,
                        assertThrows(ConsoleRefusal.class, () -> account.execute(pageAction))
                                .status());
            }
            assertEquals(
                    Refused.FORBIDDEN,
                    assertThrows(ConsoleRefusal.class, () -> account.writeFile("t", 0, new byte[1], true))
                            .status());
        }
    }

    @Test
    void revokingItsCreatorEndsTheSessionOfALink() throws IOException {
        Credentials creator = authority.certify(Role.ADMIN, "other");
        Credentials own = authority.certify(Role.SUPERNODE, "one");
        AtomicReference<Credentials> current = new AtomicReference<>(own);
        supernode.consoleLinks().serveAt("https://127.0.0.1:7443");
        try (AdminClient other =
                        new AdminClient(List.of(supernode.address()), PATIENCE, TransportSecurity.on(() -> creator));
                TokenLogin watching = new TokenLogin(
                        List.of(supernode.address()),
                        TransportSecurity.on(current::get),
                        directory,
                        supernode.consoleLinks(),
                        TIMEOUTS);
                ConsoleAccount account =
                        watching.open(other.consoles().createLink(false).link())) {
            String unused = other.consoles().createLink(false).link();
            current.set(new Credentials(
                    own.key(),
                    own.chain(),
                    own.authorities(),
                    Set.of(creator.certificate().getSerialNumber()),
                    false));
            assertTrue(account.isRevoked());
            assertThrows(ConsoleRefusal.class, () -> read(account, ConsolePage.STATUS));
            assertThrows(ConsoleRefusal.class, () -> watching.open(unused));
        }
    }

    @Test
    void theCertificateOfATokenLoginIsShortLivedAndARetryGetsItAgain() throws IOException {
        JoinToken token = token(Role.ADMIN);
        KeyPair keys = Certificates.newKeys();
        X509Certificate first = TokenExchange.certifyConsoleSession(token, "console-1", keys, PATIENCE)
                .certificate();
        assertEquals(
                first.getSerialNumber(),
                TokenExchange.certifyConsoleSession(token, "console-1", keys, PATIENCE)
                        .certificate()
                        .getSerialNumber());
        CertificateInfo listed = certificates().get(0);
        assertEquals(listed.getExpires(), first.getNotAfter().toInstant().getEpochSecond());
        assertTrue(listed.getExpires() - listed.getIssued() < Duration.ofDays(1).toSeconds(), listed::toString);
    }
}
