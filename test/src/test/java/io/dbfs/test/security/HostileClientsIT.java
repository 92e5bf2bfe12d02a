package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.DescribeRequest;
import io.dbfs.proto.WireGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.HostPort;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that are none, at every port of a system with certificates: it ends them, and serves the others. */
@Timeout(900)
final class HostileClientsIT {
    private static final int CONNECTIONS = 10_000;
    /** Descriptors that this process needs itself. */
    private static final int OWN_DESCRIPTORS = 2000;
    /** Of one server, for all of its strangers: some 80 KiB for each. */
    private static final long KIBIBYTES_MAX = 400 << 10;

    private static final int TIMEOUT_MILLIS = 120_000;

    @TempDir
    private static Path directory;

    private static Deployment system;
    private static TransportSecurity security;

    /** Of gRPC and of frames, at the supernode and a storage node. */
    private static List<InetSocketAddress> ports;

    @BeforeAll
    static void start() throws IOException {
        system = Deployment.start(directory, 1, 2);
        security = new SecurityDirectory(directory.resolve("security")).open(Role.MOUNT);
        ports = ports();
    }

    @AfterAll
    static void stop() {
        system.close();
    }

    @Test
    void whatIsNoClientIsCutOff() throws IOException {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        byte[] noise = new byte[2000];
        new SplittableRandom(seed).nextBytes(noise);
        byte[] half = Arrays.copyOf(hello().array(), 100);
        List<byte[]> inputs = List.of(
                noise,
                half,
                // A record of a handshake that is longer than any may be.
                new byte[] {22, 3, 1, -1, -1, 1, 0},
                // Frames of an unknown version, and HTTP, without encryption.
                new byte[] {'D', 'B', 'F', 'S', 9, 1, -1, -1, -1, -1},
                "GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
                "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        List<Socket> clients = new ArrayList<>();
        for (InetSocketAddress port : ports) {
            for (byte[] input : inputs) {
                Socket client = new Socket(port.getAddress(), port.getPort());
                clients.add(client);
                client.setSoTimeout(TIMEOUT_MILLIS);
                client.getOutputStream().write(input);
            }
        }
        for (Socket client : clients) {
            assertEnds(client);
        }
        assertServed();
        for (ServerProcess server : system.servers()) {
            assertFalse(server.log().contains("internal error"), server::log);
        }
    }

    private static void assertEnds(Socket client) throws IOException {
        try (client) {
            var _ = client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (SocketException e) {
            // Ended before the server had read everything.
            assertTrue(client.isClosed());
        }
    }

    private static void assertServed() throws IOException {
        Shell.run(system.mount(), "head -c 3000000 /dev/urandom > file && sync file && sha256sum file > sum");
        system.remount();
        Shell.run(system.mount(), "sha256sum -c sum");
    }

    /** Some say nothing, others begin a handshake and never finish it. */
    @Test
    void thousandsOfSilentOnesTakeBoundedMemory() throws IOException {
        UnixOperatingSystemMXBean limits = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        int count = (int) Math.min(CONNECTIONS, limits.getMaxFileDescriptorCount() - OWN_DESCRIPTORS);
        System.out.println("connections: " + count + ", descriptors: " + limits.getMaxFileDescriptorCount());
        List<SocketChannel> strangers = new ArrayList<>();
        try {
            ByteBuffer hello = hello();
            List<Long> before = system.servers().stream()
                    .map(HostileClientsIT::residentKibibytes)
                    .toList();
            for (int i = 0; i < count; i++) {
                SocketChannel stranger = SocketChannel.open(ports.get(i % ports.size()));
                strangers.add(stranger);
                if (i / ports.size() % 2 == 0) {
                    stranger.write(hello.duplicate());
                }
            }
            assertServed();
            for (int i = 0; i < before.size(); i++) {
                ServerProcess server = system.servers().get(i);
                long more = residentKibibytes(server) - before.get(i);
                System.out.println(server.name() + ": " + more + " KiB more");
                assertTrue(more < KIBIBYTES_MAX, () -> server.name() + " takes " + more + " KiB for strangers");
            }
        } finally {
            for (SocketChannel stranger : strangers) {
                stranger.close();
            }
        }
    }

    private static List<InetSocketAddress> ports() {
        List<InetSocketAddress> found = new ArrayList<>();
        try (Channels channels = new Channels(security)) {
            for (String api : List.of(
                    system.supernodeAddresses().get(0),
                    system.status().getClusters(0).getNodes(0).getAddress())) {
                int wire = WireGrpc.newBlockingStub(channels.control(api))
                        .describe(DescribeRequest.getDefaultInstance())
                        .getPort();
                found.add(HostPort.parse(api).resolve());
                found.add(HostPort.parse(api).withPort(wire).resolve());
            }
        }
        return found;
    }

    /** A client's first message. */
    private static ByteBuffer hello() throws IOException {
        SSLEngine engine = Objects.requireNonNull(security.connect(new InetSocketAddress(0)));
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        TransportSecurity.release(engine);
        return hello.flip();
    }

    private static long residentKibibytes(ServerProcess server) {
        try {
            return Files.readAllLines(Path.of("/proc/" + server.pid() + "/status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                    .sum();
        } catch (IOException e) {
            throw new AssertionError("no figures of " + server.name(), e);
        }
    }
}
