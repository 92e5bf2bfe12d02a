package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.DescribeRequest;
import io.dbfs.proto.WireGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.RpcServer;
import io.dbfs.testing.Await;
import io.dbfs.testing.TestPorts;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a process of its own, because the JVM configures its cache of host names once. */
final class ChangedAddressTest {
    /** With the default caches of the JVM and of gRPC, the old address would be used for longer than this. */
    private static final Duration PATIENCE = Duration.ofSeconds(25);

    @Test
    void aServerIsFoundAfterItsNameHasGotAnotherAddress(@TempDir Path directory) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + Files.writeString(directory.resolve("hosts"), ""),
                        "-cp",
                        System.getProperty("java.class.path"),
                        ChangedAddressTest.class.getName(),
                        String.valueOf(TestPorts.next()))
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, process.waitFor(), output);
    }

    /** Starts like the command line, and calls a server at two successive addresses through one channel. */
    public static void main(String[] arguments) throws IOException {
        Dbfs.commandLineFor("version");
        String port = ":" + arguments[0];
        try (Channels channels = new Channels()) {
            for (String host : List.of("127.0.0.2", "127.0.0.3")) {
                RpcServer server = RpcServer.start(host + port, List.of(), Runnable::run);
                try (server) {
                    Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), host + " pod.test\n");
                    Await.until("a reply from " + host, PATIENCE, () -> responds(channels, "pod.test" + port));
                }
            }
        }
    }

    private static boolean responds(Channels channels, String address) {
        try {
            return WireGrpc.newBlockingStub(channels.control(address))
                            .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                            .describe(DescribeRequest.getDefaultInstance())
                            .getPort()
                    > 0;
        } catch (StatusRuntimeException unreachable) {
            return false;
        }
    }
}
