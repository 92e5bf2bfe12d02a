package io.dbfs.cli.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.server.Servers;
import io.dbfs.server.Servers.Server;
import io.dbfs.testing.Await;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a server counts as ready for a rolling restart. All servers run in this process. */
final class RejoinIT {
    @TempDir
    Path directory;

    private final Deque<Server> running = new ArrayDeque<>();

    @AfterEach
    void stopAll() throws Exception {
        for (Server server : running) {
            server.handle().close();
        }
    }

    @Test
    void aSupernodeProcessNeedsAQuorumThatItBelongsTo() throws Exception {
        String first = address();
        String second = address();
        String members = "members: [%s, %s, %s]".formatted(first, second, address());

        Server alone = supernode("first", first, members);
        assertFalse(alone.rejoined().getAsBoolean());
        Server empty = supernode("empty", address(), "join: true");

        Server other = supernode("second", second, members);
        Await.until("the first process", alone.rejoined());
        Await.until("the second process", other.rejoined());
        assertFalse(empty.rejoined().getAsBoolean());
    }

    @Test
    void aStorageProcessWaitsForItsDisksButNotIndefinitelyForAFailedOne() throws Exception {
        String supernode = address();
        String node = address();
        supernode("supernode", supernode, "members: [" + supernode + "]");
        Await.until("the supernode", running.getFirst().rejoined());
        String settings =
                """
                role: node
                cluster: main
                name: n
                replicas: 1
                min_replicas: 1
                supernodes: [%s]
                members: [%s]
                disks: [d=%s]
                """.formatted(supernode.substring(0, supernode.indexOf('/')), node, directory.resolve("disk"));
        Path file = configure("node", node, settings);
        Path disk = Files.createDirectory(directory.resolve("disk"));
        Files.createFile(disk.resolve("LOCK"));
        Files.createFile(Files.createDirectory(directory.resolve("node")).resolve("LOCK"));

        running.push(Servers.node(file));
        Await.until("the process and its disk", running.getFirst().rejoined());
        assertTrue(Files.isDirectory(disk.resolve("chunks")));

        running.pop().handle().close();
        Files.move(disk, directory.resolve("unmounted"));
        running.push(Servers.node(file));
        AtomicReference<String> status = new AtomicReference<>("");
        running.getFirst().status().accept(status::set);
        Await.until("the process serves", () -> "serving".equals(status.get()));
        assertFalse(running.getFirst().rejoined().getAsBoolean());
        Await.until("the process without its disk", running.getFirst().rejoined());
    }

    private Server supernode(String name, String address, String settings) throws IOException {
        running.push(Servers.supernode(configure(name, address, "role: supernode\n" + settings + "\n")));
        return running.getFirst();
    }

    private Path configure(String name, String address, String settings) throws IOException {
        return Files.writeString(
                directory.resolve(name + ".yaml"),
                settings + "address: " + address + "\ndata: " + directory.resolve(name) + "\n");
    }

    private static String address() throws IOException {
        return TestPorts.nextLoopback() + "/" + TestPorts.next();
    }
}
