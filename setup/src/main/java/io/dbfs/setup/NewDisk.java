package io.dbfs.setup;

import io.dbfs.cluster.node.NodeDescription;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.config.YamlAddresses;
import io.dbfs.common.security.Role;
import io.dbfs.common.text.UserText;
import io.dbfs.host.Launcher;
import io.dbfs.rpc.HostPort;
import io.dbfs.server.NodeSettings;
import io.dbfs.support.host.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds a separate storage process for a further disk to a host that already runs one. It can be repeated. */
record NewDisk(Path config, PrintWriter out) {
    /** The first line of the files that this class writes, by which {@code dbfs leave} recognizes them. */
    static final String HEADER = "# Written by \"dbfs node add\".\n";

    private static final int PORT_STEP = 10;
    private static final int PORT_MAX = 65_534;
    /** Matches the keys that differ between the processes of a host. */
    private static final Pattern OWN_KEYS =
            ServiceFile.entries("name|address|listen|data|disks|chunks|disk_class|members|metrics|s3");

    /**
     * Writes the configuration of the new node, which copies the settings of an existing one, and starts it.
     *
     * @param name null for the name of the existing node with a suffix, such as {@code -disk2}
     * @param port null for the first free one above that of the existing node
     */
    void add(DiskArgument disk, @Nullable String name, @Nullable Integer port, boolean starts) throws IOException {
        Path data = disk.path();
        List<ServiceFile> nodes = StorageProcess.find(config, out).stream()
                .map(StorageProcess::file)
                .toList();
        ServiceFile added = nodes.stream()
                .filter(node -> node.data().equals(Optional.of(data)))
                .findFirst()
                .orElse(null);
        if (added == null) {
            new HostDisks(config, out).requireUsable(List.of(disk), nodes.get(0));
            added = write(nodes, disk, name, port);
        } else if (disk.diskClass().isPresent()
                && !disk.diskClass()
                        .equals(NodeSettings.read(added.path()).disk().diskClass())) {
            throw CommandFailure.usage(
                    data + " is the data directory of a process; to change its class, set `disk_class` in "
                            + added.path() + ", and restart the process");
        } else {
            out.println("kept     " + added.path());
        }
        HostServices host = new StorageProcess(nodes.get(0), out).services();
        host.prepare(added);
        if (starts) {
            host.start(added);
            out.println("The disk is the node "
                    + NodeSettings.read(added.path()).self().name() + ". Chunks are rebalanced automatically; see: "
                    + Launcher.command() + " node list");
        }
    }

    private ServiceFile write(List<ServiceFile> nodes, DiskArgument disk, @Nullable String name, @Nullable Integer port)
            throws IOException {
        List<String> names =
                nodes.stream().flatMap(node -> node.nodeNames().stream()).toList();
        int number = 2;
        while (names.contains(HostDisks.defaultName(names.get(0), number))
                || Files.exists(config.resolve("disk" + number + ".yaml"))) {
            number++;
        }
        ServiceFile added = new ServiceFile(Role.NODE.text(), config.resolve("disk" + number + ".yaml"));

        List<NodeDescription> existing = nodes.stream()
                .map(node -> NodeSettings.read(node.path()).self())
                .toList();
        NodeDescription first = existing.get(0);
        String called = Objects.requireNonNullElse(name, HostDisks.defaultName(first.name(), number));
        if (names.contains(called)) {
            throw CommandFailure.usage(
                    "a node of this host is already named " + called + " (expected: another --name)");
        }
        int api = choosePort(existing, port);
        String shared = OWN_KEYS.matcher(UserText.read(nodes.get(0).path()).replace(HEADER, ""))
                .replaceAll("")
                .stripTrailing();
        String own = """
                name: %s
                address: %s
                listen: %s
                data: %s
                """.formatted(
                                called,
                                withPort(first.address().api(), api),
                                withPort(first.bindAddress(), api),
                                yaml(disk.path()))
                + disk.diskClass()
                        .map(given -> "disk_class: " + DiskClasses.text(given) + "\n")
                        .orElse("");
        new HostFiles(out).write(added.path(), HEADER + shared + "\n" + own);
        return added;
    }

    private static String withPort(String address, int port) {
        return YamlAddresses.value(new HostPort(HostPort.parse(address).host(), port).toString());
    }

    /** Quotes a path, which may contain any character. */
    static String yaml(Path path) {
        return path.toString().matches("[\\w/.-]+")
                ? path.toString()
                : "'" + path.toString().replace("'", "''") + "'";
    }

    private static int choosePort(List<NodeDescription> existing, @Nullable Integer wanted) {
        Set<Integer> taken = existing.stream()
                .flatMap(node -> Stream.of(node.address().api(), node.address().raft()))
                .map(address -> HostPort.parse(address).port())
                .collect(Collectors.toSet());
        IntPredicate isFree =
                port -> IntStream.of(port, port + 1).allMatch(one -> !taken.contains(one) && FreePorts.isFree(one));
        if (wanted != null) {
            if (!isFree.test(wanted)) {
                throw CommandFailure.usage(
                        "--port: " + wanted + " (expected: a free port whose next port is free too)");
            }
            return wanted;
        }
        return IntStream.iterate(Collections.min(taken), port -> port <= PORT_MAX, port -> port + PORT_STEP)
                .filter(isFree)
                .findFirst()
                .orElseThrow(() -> CommandFailure.failed("no free port was found (expected: --port PORT)"));
    }
}
