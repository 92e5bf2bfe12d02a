package io.dbfs.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.client.ClientAccess;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Snapshots in the console's file browser, with a system and a gateway in memory. */
@Tag("slow")
@Timeout(300)
final class SnapshotFilesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static SupernodeServer supernode;
    private static MemoryCluster cluster;
    private static Gateway gateway;
    private static AdminClient admin;
    private static FilesAccount root;

    @BeforeAll
    static void start() throws IOException {
        supernode = MemorySupernode.start("127.0.0.1:0");
        List<String> supernodes = List.of(supernode.address());
        cluster = MemoryCluster.start("local", 3, supernodes);
        gateway = Gateway.start(GatewayConfig.of("127.0.0.1:0", supernodes, "localhost"));
        admin = new AdminClient(supernodes, TIMEOUT, TransportSecurity.off());
        root = account("0:0");
        assertTrue(Polling.await(SnapshotFilesTest::isServed, TIMEOUT));
    }

    private static FilesAccount account(String user) {
        return new FilesAccount(
                user,
                ClientAccess.of(user, TransportSecurity.off()),
                () -> List.of("127.0.0.1:" + gateway.port()),
                () -> new OwnerNames(Map.of(), Map.of()),
                admin.snapshots()::snapshots,
                TIMEOUT);
    }

    private static boolean isServed() {
        try {
            write("/ready/a", "ready");
            return true;
        } catch (ConsoleRefusal e) {
            return false;
        }
    }

    @AfterAll
    static void stop() throws Exception {
        root.close();
        admin.close();
        gateway.close();
        cluster.close();
        supernode.close();
    }

    private static JsonElement read(ConsolePage page, String path) {
        return JsonParser.parseString(root.read(new PageQuery(page, new PageArguments(Map.of("path", path)))));
    }

    private static JsonElement field(ConsolePage page, String path, String name) {
        return read(page, path).getAsJsonObject().get(name);
    }

    @CanIgnoreReturnValue
    private static JsonObject execute(FilesAccount account, String action, Map<String, String> arguments) {
        return JsonParser.parseString(
                        account.execute(new PageAction(ConsolePage.FILES, action, new PageArguments(arguments))))
                .getAsJsonObject();
    }

    private static void write(String path, String text) {
        execute(root, "make_directory", Map.of("path", path.substring(0, path.lastIndexOf('/'))));
        Map<String, String> upload = Map.of(
                "path", path, "size", String.valueOf(text.length()), "modified_millis", "1000", "replace", "true");
        root.writeFile(
                execute(root, "upload", upload).get("transfer").getAsString(),
                0,
                text.getBytes(StandardCharsets.UTF_8),
                true);
    }

    private static String text(String path) {
        return new String(root.readFile(path, 0, 100).bytes(), StandardCharsets.UTF_8);
    }

    private static void snapshot(String name) {
        assertEquals(name, admin.snapshots().create(Optional.of(name)).name());
    }

    /** Waits for a restore, and returns "done" or the reason for its failure. */
    private static String restore(FilesAccount account, Map<String, String> arguments) {
        try {
            execute(account, "restore", arguments);
        } catch (ConsoleRefusal refusal) {
            return String.valueOf(refusal.getMessage());
        }
        PageQuery query = new PageQuery(ConsolePage.RESTORES, new PageArguments(Map.of()));
        assertTrue(Polling.await(() -> !account.read(query).contains("\"running\""), TIMEOUT));
        JsonArray all = JsonParser.parseString(account.read(query)).getAsJsonArray();
        JsonObject last = all.get(all.size() - 1).getAsJsonObject();
        return last.get(last.get("error").isJsonNull() ? "state" : "error").getAsString();
    }

    private static void assertContains(String expected, String actual) {
        assertTrue(actual.contains(expected), actual);
    }

    @Test
    void aDirectoryIsBrowsedInTheSnapshotsThatContainIt() {
        snapshot("without");
        write("/browsed/%FF/a", "old");
        assertEquals(
                "[]", field(ConsolePage.FILE_SNAPSHOTS, "/browsed", "snapshots").toString());
        snapshot("first");
        snapshot("second:+");
        write("/browsed/%FF/a", "new");

        assertEquals(
                List.of("second:+", "first"),
                field(ConsolePage.FILE_SNAPSHOTS, "/browsed", "snapshots").getAsJsonArray().asList().stream()
                        .map(snapshot -> snapshot.getAsJsonObject().get("name").getAsString())
                        .toList());
        JsonObject where = field(ConsolePage.FILES, "/browsed/.snapshots/second%3A%2B/%FF", "snapshot")
                .getAsJsonObject();
        assertEquals("second:+", where.get("name").getAsString());
        assertEquals("/browsed", where.get("encoded_directory").getAsString());
        assertEquals("/browsed/%FF", where.get("encoded_live_path").getAsString());
        assertEquals("old", text("/browsed/.snapshots/first/%FF/a"));
        assertTrue(field(ConsolePage.FILES, "/browsed", "snapshot").isJsonNull());
    }

    @Test
    void aRealDirectoryWithTheNameIsNoSnapshot() {
        write("/real/.snapshots/real/a", "live");
        execute(root, "make_directory", Map.of("path", "/empty/.snapshots"));
        snapshot("real");

        assertTrue(
                field(ConsolePage.FILE, "/real/.snapshots/real/a", "snapshot").isJsonNull());
        assertTrue(field(ConsolePage.FILES, "/empty/.snapshots", "snapshot").isJsonNull());
        assertEquals(
                "[]", field(ConsolePage.FILE_SNAPSHOTS, "/real", "snapshots").toString());
        assertContains("expected: a path in a snapshot", restore(root, Map.of("path", "/real/.snapshots/real/a")));
    }

    @Test
    void aVersionReplacesTheFileOnlyOnRequest() {
        write("/versions/a", "one");
        snapshot("one");
        write("/versions/a", "two");
        JsonArray versions =
                field(ConsolePage.VERSIONS, "/versions/a", "versions").getAsJsonArray();
        assertEquals(2, versions.size());
        assertTrue(versions.get(0).getAsJsonObject().get("current").getAsBoolean());
        String old = versions.get(1)
                .getAsJsonObject()
                .getAsJsonObject("file")
                .get("encoded_path")
                .getAsString();

        assertContains("exists", restore(root, Map.of("path", old)));
        assertContains("expected: refuse", restore(root, Map.of("path", old, "existing", "yes")));
        assertEquals("done", restore(root, Map.of("path", old, "to", "/versions/b")));
        assertEquals("two one", text("/versions/a") + " " + text("/versions/b"));
        assertEquals("done", restore(root, Map.of("path", old, "existing", "replace")));
        assertEquals("one", text("/versions/a"));
    }

    @Test
    void deletedFilesAreRestoredWithTheUsersPermissions() {
        write("/tree/kept", "old");
        write("/tree/sub/lost", "lost");
        snapshot("tree");
        write("/tree/kept", "new");
        execute(root, "delete", Map.of("path", "/tree/sub", "recursive", "true"));
        Map<String, String> arguments = Map.of("path", "/tree/.snapshots/tree", "existing", "complete");

        try (FilesAccount user = account("1000:1000")) {
            assertContains("ermission", restore(user, arguments));
        }
        assertEquals(
                1, field(ConsolePage.FILES, "/tree", "entries").getAsJsonArray().size());
        assertEquals("done", restore(root, arguments));
        assertEquals("new lost", text("/tree/kept") + " " + text("/tree/sub/lost"));
    }

    @Test
    void aRenamedDirectoryIsNotConfusedWithTheOneThatHadItsPath() {
        write("/blue/a", "blue");
        write("/green/a", "green");
        snapshot("colors");
        execute(root, "delete", Map.of("path", "/blue", "recursive", "true"));
        execute(root, "rename", Map.of("path", "/green", "to", "/blue"));

        assertContains("had another path", restore(root, Map.of("path", "/blue/.snapshots/colors/a", "to", "/color")));
        assertEquals("done", restore(root, Map.of("path", "/.snapshots/colors/green/a", "to", "/color")));
        assertEquals("green", text("/color"));
    }
}
