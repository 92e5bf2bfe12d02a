package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.natives.ProcessUser;
import io.dbfs.natives.UserDatabase;
import io.dbfs.proto.CreateConsoleLinkRequest;
import io.dbfs.proto.DescribeRequest;
import io.dbfs.proto.WebConsoleGrpc;
import io.dbfs.proto.WireGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireKind;
import io.dbfs.server.LocalSystem;
import io.dbfs.services.client.FilesClient;
import io.dbfs.support.http.MetricsEndpoint;
import io.dbfs.test.harness.Shell;
import io.dbfs.testing.TestPorts;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The ports of {@code dbfs up} as different local users see them. A relay process gives a connection another owner. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LocalUsersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int ROOT = 0;

    /** The user {@code daemon}, which exists on every distribution. */
    private static final int OTHER = 1;

    private static final String RELAY = """
            import select, socket, sys, threading
            def relay(client):
                with client, socket.create_connection(("127.0.0.1", int(sys.argv[1]))) as server:
                    while True:
                        source = select.select([client, server], [], [])[0][0]
                        data = source.recv(65536)
                        if not data:
                            return
                        (server if source is client else client).sendall(data)
            listener = socket.create_server(("127.0.0.1", 0))
            print(listener.getsockname()[1], flush=True)
            while True:
                threading.Thread(target=relay, args=(listener.accept()[0],)).start()
            """;

    private final List<Process> relays = new ArrayList<>();
    private LocalSystem system;

    /** The API address and the address of the framed protocol, for the supernode and each node. */
    private List<String[]> servers;

    @BeforeAll
    void start(@TempDir Path data) throws IOException, InterruptedException {
        assumeTrue(ProcessUser.id() == ROOT, "only root can run processes as other users");
        system = LocalSystem.start(data);
        system.awaitCertificates();
        servers = Files.readAllLines(data.resolve("addresses")).stream()
                .map(line -> line.substring(line.indexOf(' ') + 1)
                        .replace("/", "/127.0.0.1:")
                        .split("/", -1))
                .toList();
    }

    @AfterAll
    void stop() throws IOException {
        relays.forEach(Process::destroyForcibly);
        if (system != null) {
            system.close();
        }
    }

    @Test
    void onlyRootCanNameAnotherUser() throws IOException {
        String gateway = servers.get(1)[0];
        ByteString path = ByteString.copyFromUtf8("/made");
        try (FilesClient other = new FilesClient(List.of(as(OTHER, gateway)), "0:0", TIMEOUT);
                FilesClient rootAsOther = new FilesClient(List.of(gateway), "7:7", TIMEOUT);
                FilesClient root = new FilesClient(List.of(gateway), "0:0", TIMEOUT)) {
            assertDenied(() -> other.makeDirectory(path));
            assertDenied(() -> rootAsOther.makeDirectory(path));
            assertEquals(
                    root.makeDirectory(path).getPath(), other.stat(path, true).getPath());
        }
    }

    @Test
    void groupsComeFromTheUserDatabase() throws IOException {
        List<Integer> expected = Stream.of(
                        Shell.run(Path.of("/"), "id -G " + OTHER).strip().split(" ", -1))
                .map(Integer::valueOf)
                .toList();

        assertEquals(expected, UserDatabase.groups(OTHER));
        assertEquals(List.of(), UserDatabase.groups(1_999_999_999));
    }

    @Test
    void internalCallsAreRefusedToOtherUsers() throws IOException {
        try (Channels channels = new Channels()) {
            for (String[] server : servers) {
                assertEquals(HostPort.parse(server[1]).port(), describe(channels, server[0]));
                String relay = as(OTHER, server[0]);
                assertDenied(() -> describe(channels, relay));
            }
        }
    }

    @Test
    void theFramedProtocolIsClosedToOtherUsers() throws IOException {
        for (String[] server : servers) {
            InetSocketAddress relay = HostPort.parse(as(OTHER, server[1])).resolve();
            try (Socket socket = new Socket(relay.getAddress(), relay.getPort())) {
                // An admitted peer would have 10 s to complete the preface.
                socket.setSoTimeout(5000);
                socket.getOutputStream().write("D".getBytes(StandardCharsets.US_ASCII));
                assertEquals(-1, socket.getInputStream().read());
            }
        }
    }

    @Test
    void theSystemDoesNotTalkToAServerOfAnotherUser() throws IOException {
        String impostor = as(OTHER, system.supernode());
        try (Channels channels = new Channels(system.mountSecurity())) {
            Status refusal = assertThrows(StatusRuntimeException.class, () -> describe(channels, impostor))
                    .getStatus();
            assertTrue(String.valueOf(refusal.getDescription()).contains("is not run by root"), refusal::toString);
        }
        IOException refusal = assertThrows(
                IOException.class,
                () -> WireConnection.connect(
                        HostPort.parse(impostor).resolve(), WireKind.RAFT, system.mountSecurity()));
        assertTrue(refusal.toString().contains("is not run by root"), refusal::toString);
    }

    @Test
    void onlyTheOwnerGetsAConsoleLink() throws IOException {
        String url = system.startConsole("127.0.0.1:" + TestPorts.next()).orElseThrow();
        try (Channels channels = new Channels()) {
            CreateConsoleLinkRequest request = CreateConsoleLinkRequest.getDefaultInstance();
            assertTrue(WebConsoleGrpc.newBlockingStub(channels.control(system.supernode()))
                    .createConsoleLink(request)
                    .getLink()
                    .startsWith(url + "/#login="));
            String relay = as(OTHER, system.supernode());
            assertDenied(() ->
                    WebConsoleGrpc.newBlockingStub(channels.control(relay)).createConsoleLink(request));
        }
    }

    @Test
    void metricsOnLoopbackAreRefusedToOtherUsers() throws IOException {
        try (MetricsEndpoint endpoint = MetricsEndpoint.start("127.0.0.1:0", system.mountSecurity(), new Metrics())) {
            String address = "127.0.0.1:" + endpoint.port();
            assertEquals(HttpURLConnection.HTTP_OK, scrape(address));
            assertEquals(HttpURLConnection.HTTP_FORBIDDEN, scrape(as(OTHER, address)));
        }
    }

    private static void assertDenied(Executable call) {
        Status refusal = assertThrows(StatusRuntimeException.class, call).getStatus();
        assertEquals(Status.Code.PERMISSION_DENIED, refusal.getCode(), refusal::toString);
    }

    private static int scrape(String address) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://" + address + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    private static int describe(Channels channels, String address) {
        return WireGrpc.newBlockingStub(channels.control(address))
                .describe(DescribeRequest.getDefaultInstance())
                .getPort();
    }

    /** Starts a relay of this user to a loopback address, and returns the relay's address. */
    private String as(int uid, String target) throws IOException {
        String port = String.valueOf(HostPort.parse(target).port());
        Process relay = new ProcessBuilder(
                        "setpriv",
                        "--reuid=" + uid,
                        "--regid=" + uid,
                        "--clear-groups",
                        "/usr/bin/python3",
                        "-Ic",
                        RELAY,
                        port)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        relays.add(relay);
        return "127.0.0.1:" + relay.inputReader(StandardCharsets.US_ASCII).readLine();
    }
}
