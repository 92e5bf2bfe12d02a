package io.dbfs.test.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.files.UpdateRequest;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.client.FilesClient;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Python client's own tests, at two gateways of an in-memory system. One is closed in the middle of an upload. */
final class PythonClientIT {
    private static final Path CLIENT = Path.of("../sdk/python").toAbsolutePath().normalize();

    /** The distribution's, which has its packages. */
    private static final String PYTHON = "/usr/bin/python3";

    @TempDir
    Path directory;

    private final List<AutoCloseable> system = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : system) {
            one.close();
        }
    }

    @Test
    @Timeout(300)
    void thePythonClientPassesItsTests() throws Exception {
        SupernodeServer supernode = MemorySupernode.start("127.0.0.1:0");
        system.add(0, supernode);
        system.add(0, MemoryCluster.start("local", 3, List.of(supernode.address())));
        Gateway first = startGateway(supernode);
        String gateways = "127.0.0.1:" + first.port() + ",127.0.0.1:"
                + startGateway(supernode).port();
        allowEverybodyToWrite(gateways);
        Path errors = directory.resolve("errors");

        Process tests = startTests(gateways, errors);
        try (BufferedReader said = tests.inputReader();
                Writer answers = tests.outputWriter()) {
            assertEquals("close a gateway", said.readLine(), () -> read(errors));
            first.close();
            answers.write("closed\n");
            answers.flush();
            assertEquals(0, tests.waitFor(), () -> read(errors));
        } finally {
            tests.destroyForcibly();
        }
    }

    private Gateway startGateway(SupernodeServer supernode) throws IOException {
        Gateway started = Gateway.start(GatewayConfig.of("127.0.0.1:0", List.of(supernode.address()), "localhost"));
        system.add(0, started);
        return started;
    }

    private Process startTests(String gateways, Path errors) throws IOException {
        ProcessBuilder tests = new ProcessBuilder(PYTHON, "test_dbfs_files.py")
                .directory(CLIENT.toFile())
                .redirectError(errors.toFile());
        tests.environment().put("DBFS_GATEWAYS", gateways);
        tests.environment().put("DBFS_STUBS", directory.resolve("stubs").toString());
        tests.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        return tests.start();
    }

    private static void allowEverybodyToWrite(String gateways) {
        try (FilesClient root = new FilesClient(List.of(gateways.split(",", -1)), "0:0", Duration.ofMinutes(1))) {
            root.update(UpdateRequest.newBuilder()
                    .setPath(ByteString.copyFromUtf8("/"))
                    .setMode(01777)
                    .build());
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
