package io.dbfs.console;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.admin.connection.Polling;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.client.ClientAccess;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Files at the console, with a system and a gateway in memory. */
@Timeout(300)
final class FilesAccountTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static SupernodeServer supernode;
    private static MemoryCluster cluster;
    private static Gateway gateway;
    private static FilesAccount account;

    @BeforeAll
    static void start() throws IOException {
        supernode = MemorySupernode.start("127.0.0.1:0");
        List<String> supernodes = List.of(supernode.address());
        cluster = MemoryCluster.start("local", 3, supernodes);
        gateway = Gateway.start(GatewayConfig.of("127.0.0.1:0", supernodes, "localhost"));
        account = new FilesAccount(
                "root",
                ClientAccess.of("0:0", TransportSecurity.off()),
                () -> List.of("127.0.0.1:" + gateway.port()),
                () -> new OwnerNames(Map.of(0L, "root"), Map.of(0L, "wheel")),
                List::of,
                TIMEOUT);
        assertTrue(Polling.await(FilesAccountTest::isServed, TIMEOUT));
    }

    private static boolean isServed() {
        try {
            account.check();
            return true;
        } catch (ConsoleRefusal e) {
            return false;
        }
    }

    @AfterAll
    static void stop() throws Exception {
        account.close();
        gateway.close();
        cluster.close();
        supernode.close();
    }

    private static PageArguments arguments(String... namesAndValues) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return new PageArguments(values);
    }

    private static JsonObject read(ConsolePage page, String... arguments) {
        return JsonParser.parseString(account.read(new PageQuery(page, arguments(arguments))))
                .getAsJsonObject();
    }

    private static JsonObject pageAction(String action, String... arguments) {
        return JsonParser.parseString(account.execute(new PageAction(ConsolePage.FILES, action, arguments(arguments))))
                .getAsJsonObject();
    }

    private static List<String> names(String directory) {
        return read(ConsolePage.FILES, "path", directory).getAsJsonArray("entries").asList().stream()
                .map(entry -> entry.getAsJsonObject().get("encoded_path").getAsString())
                .toList();
    }

    @Test
    void namesAreBytes() {
        pageAction("make_directory", "path", "/bytes/%FF%0A%20");
        assertEquals(List.of("/bytes/%FF%0A%20"), names("/bytes"));
        pageAction("rename", "path", "/bytes/%FF%0A%20", "to", "/bytes/%22%2525");
        assertEquals(List.of("/bytes/%22%2525"), names("/bytes"));
        assertEquals(
                2,
                pageAction("delete", "path", "/bytes", "recursive", "true")
                        .get("deleted")
                        .getAsInt());
        assertThrows(ConsoleRefusal.class, () -> names("/bytes"));
    }

    @Test
    void aListingEndsAtANumberOfBytes() {
        // Each of these bytes takes nine characters of an entry.
        String directory = "/long" + ("/" + "%01".repeat(250)).repeat(15);
        for (int i = 0; i < 230; i++) {
            pageAction("make_directory", "path", directory + "/" + i + "%C3%A9");
        }

        String text = account.read(new PageQuery(ConsolePage.FILES, arguments("path", directory)));
        JsonObject page = JsonParser.parseString(text).getAsJsonObject();

        assertTrue(text.length() < 7_400_000, text.length() + " bytes");
        assertTrue(page.get("more").getAsBoolean());
        assertTrue(page.getAsJsonArray("entries")
                .get(0)
                .getAsJsonObject()
                .get("path")
                .getAsString()
                .endsWith("/0é"));
    }

    @Test
    void aFileIsWrittenAndReadInParts() {
        byte[] content = new byte[3_000_000];
        new SplittableRandom(1).nextBytes(content);
        String transfer = pageAction("upload", "path", "/parts", "size", "3000000", "modified_millis", "1000")
                .get("transfer")
                .getAsString();
        account.writeFile(transfer, 0, Arrays.copyOf(content, 1_000_000), false);
        // The reply was lost.
        account.writeFile(transfer, 0, Arrays.copyOf(content, 1_000_000), false);
        JsonArray transfers = JsonParser.parseString(account.read(new PageQuery(ConsolePage.TRANSFERS, arguments())))
                .getAsJsonArray();
        assertEquals(
                1_000_000,
                transfers.get(0).getAsJsonObject().get("committed_bytes").getAsLong());
        assertThrows(ConsoleRefusal.class, () -> account.writeFile(transfer, 2_000_000, new byte[1], false));
        account.writeFile(transfer, 1_000_000, Arrays.copyOfRange(content, 1_000_000, 3_000_000), true);

        FilePart middle = account.readFile("/parts", 2_000_000, 500_000);
        assertArrayEquals(Arrays.copyOfRange(content, 2_000_000, 2_500_000), middle.bytes());
        assertEquals(3_000_000, middle.size());
        assertEquals(500_000, account.readFile("/parts", 2_500_000, 1_000_000).bytes().length);
        assertEquals(middle.version(), account.readFile("/parts", 0, 1).version());
        String changed = pageAction("upload", "path", "/parts", "size", "0", "modified_millis", "0", "replace", "true")
                .get("transfer")
                .getAsString();
        account.writeFile(changed, 0, new byte[0], true);
        assertNotEquals(middle.version(), account.readFile("/parts", 0, 1).version());
    }

    @Test
    void changesComeSinceTheLastOnes() {
        String cursor = read(ConsolePage.CHANGES, "path", "/", "seconds", "0")
                .get("cursor")
                .getAsString();
        pageAction("make_directory", "path", "/changed");
        JsonObject news = read(ConsolePage.CHANGES, "path", "/", "cursor", cursor);
        assertTrue(news.getAsJsonArray("changes").toString().contains("\"path\":\"/changed\""), news::toString);
        JsonObject none = read(
                ConsolePage.CHANGES,
                "path",
                "/changed",
                "cursor",
                news.get("cursor").getAsString());
        assertEquals(0, none.getAsJsonArray("changes").size());
    }

    @Test
    void filesAreTaggedAndFound() {
        pageAction("make_directory", "path", "/found/Report");
        pageAction("tag", "path", "/found/Report", "name", "status", "value", "final");
        assertEquals(
                "final",
                read(ConsolePage.FILE, "path", "/found/Report")
                        .getAsJsonObject("tags")
                        .get("status")
                        .getAsString());
        assertTrue(Polling.await(
                () -> read(ConsolePage.SEARCH, "path", "/", "text", "repo")
                                .getAsJsonArray("found")
                                .size()
                        == 1,
                TIMEOUT));
    }

    @Test
    void pagesAboutTheSystemAreRefused() {
        assertEquals(
                "status is available to administrators only",
                assertThrows(ConsoleRefusal.class, () -> read(ConsolePage.STATUS))
                        .getMessage());
        assertThrows(
                ConsoleRefusal.class,
                () -> account.execute(new PageAction(ConsolePage.NODES, "drain", arguments("node", "a"))));
    }
}
