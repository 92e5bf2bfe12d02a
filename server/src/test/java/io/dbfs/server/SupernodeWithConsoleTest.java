package io.dbfs.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.config.ConfigException;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.supernode.authority.NewSystem;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The key {@code console} of a supernode's file. */
@Timeout(300)
final class SupernodeWithConsoleTest {

    @TempDir
    private Path directory;

    private Path file(String... lines) throws IOException {
        return Files.writeString(
                directory.resolve("supernode.yaml"),
                "role: supernode\naddress: " + TestPorts.nextLoopback() + "/" + TestPorts.next() + "\ndata: "
                        + directory.resolve("data") + "\n" + String.join("\n", lines) + "\n");
    }

    @Test
    void theConsoleServesWithTheSupernode() throws Exception {
        SecurityDirectory security = new SecurityDirectory(directory.resolve("security"));
        certify(security, "one");
        String address = TestPorts.nextLoopback();
        Servers.Server server = SupernodeWithConsole.start(file("security: " + security.path(), "console: " + address));
        try (AutoCloseable running = server.handle()) {
            assertEquals(200, status(address, security.open(Role.SUPERNODE)), running::toString);
        }
        assertThrows(IOException.class, () -> status(address, security.open(Role.SUPERNODE)));
    }

    @Test
    void browsersGetACertificateOfTheirOwnAuthority() throws Exception {
        SecurityDirectory security = new SecurityDirectory(directory.resolve("security"));
        certify(security, "one");
        SecurityDirectory elsewhere = new SecurityDirectory(directory.resolve("elsewhere"));
        certify(elsewhere, "browsers");
        Path console = Files.createDirectory(security.path().resolve("console"));
        for (String file : new String[] {Credentials.KEY_FILE, Credentials.CHAIN_FILE}) {
            Files.copy(elsewhere.of(Role.SUPERNODE).resolve(file), console.resolve(file));
        }
        String address = TestPorts.nextLoopback();
        Servers.Server server = SupernodeWithConsole.start(file("security: " + security.path(), "console: " + address));
        try (AutoCloseable running = server.handle()) {
            assertEquals(200, status(address, elsewhere.open(Role.SUPERNODE)), running::toString);
            assertThrows(IOException.class, () -> status(address, security.open(Role.SUPERNODE)));
        }
    }

    private static int status(String address, TransportSecurity client) throws IOException {
        HttpsURLConnection page = (HttpsURLConnection)
                URI.create("https://" + address + "/").toURL().openConnection();
        page.setSSLSocketFactory(client.httpServer().orElseThrow().getSocketFactory());
        // Certificates name no hosts.
        page.setHostnameVerifier((host, session) -> true);
        page.connect();
        assertEquals("TLS_CHACHA20_POLY1305_SHA256", page.getCipherSuite(), "AES makes uploads slow");
        return page.getResponseCode();
    }

    @Test
    void thereIsNoConsoleWithoutCertificates() throws IOException {
        Path file = file("console: " + TestPorts.nextLoopback());
        String refusal = String.valueOf(assertThrows(ConfigException.class, () -> SupernodeWithConsole.start(file))
                .getMessage());
        assertTrue(
                refusal.endsWith("(expected: no console without `security`, because logins use certificates)"),
                refusal);
    }

    private static void certify(SecurityDirectory directory, String name) throws IOException {
        NewSystem.found(List.of(new NewSystem.Host(directory, name, List.of(Role.SUPERNODE))), Instant.now());
    }

    @Test
    @Tag("slow")
    void theDefaultConsoleYieldsATakenPortAndAConfiguredOneDoesNot() throws Exception {
        SecurityDirectory security = new SecurityDirectory(directory.resolve("security"));
        certify(security, "one");
        int port = TestPorts.next();
        String address = "127.0.0.1:" + port;
        Path file = file("security: " + security.path());
        try (AutoCloseable running = SupernodeWithConsole.start(file, port).handle()) {
            assertEquals(200, status(address, security.open(Role.SUPERNODE)), running::toString);
        }
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            SupernodeWithConsole.start(file, taken.getLocalPort()).handle().close();
            Files.writeString(file, "console: " + address, StandardOpenOption.APPEND);
            String refusal =
                    String.valueOf(assertThrows(IOException.class, () -> SupernodeWithConsole.start(file, port))
                            .getMessage());
            assertTrue(refusal.startsWith("console: " + address), refusal);
        }
    }

    @Test
    void offAndAnEmptyValueDisableTheConsole() throws IOException {
        for (String line : new String[] {"console: off", "console: false", "console: \"\"", "console:"}) {
            assertEquals(
                    RunningConsole.OFF,
                    SupernodeSettings.SCHEMA.read(file(line)).get(SupernodeSettings.CONSOLE),
                    line);
        }
    }
}
