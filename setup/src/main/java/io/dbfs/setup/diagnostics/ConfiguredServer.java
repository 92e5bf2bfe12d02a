package io.dbfs.setup.diagnostics;

import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.common.config.ConfigException;
import io.dbfs.common.config.Schema;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.server.NodeSettings;
import io.dbfs.server.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A supernode process or node that this host has a configuration file for.
 *
 * @param name of the file, or of what it would be
 * @param address where it listens
 */
record ConfiguredServer(String name, ServerAddress address, Path data, List<Path> furtherDisks) {
    private static final String EVERYWHERE = "0.0.0.0:";

    /** The servers that {@code dbfs init} would create on a new host. */
    static final List<ConfiguredServer> USUAL = List.of(
            new ConfiguredServer(
                    "a supernode",
                    new ServerAddress(EVERYWHERE + 7400, EVERYWHERE + 7401),
                    Path.of("/var/lib/dbfs/supernode"),
                    List.of()),
            new ConfiguredServer(
                    "a node",
                    new ServerAddress(EVERYWHERE + 7500, EVERYWHERE + 7501),
                    Path.of("/var/lib/dbfs/disk1"),
                    List.of()));

    /**
     * The servers in a directory's files. Files of mounts and gateways are skipped.
     *
     * @param wrong receives a diagnosis for each file that cannot be used
     */
    static List<ConfiguredServer> in(Path directory, List<Diagnosis> wrong) throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        List<ConfiguredServer> servers = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".yaml"))
                    .sorted()
                    .toList()) {
                try {
                    String role = Schema.roleOf(file).orElse("");
                    if (role.equals("supernode") || role.equals("node")) {
                        servers.add(new ConfiguredServer(
                                file.toString(),
                                Servers.listening(role, file),
                                Servers.data(role, file),
                                role.equals("node")
                                        ? NodeSettings.disks(file).stream()
                                                .map(DiskConfig::path)
                                                .toList()
                                        : List.of()));
                    }
                } catch (ConfigException e) {
                    wrong.add(Diagnosis.problem(file.toString(), String.valueOf(e.getMessage()), "correct the file"));
                }
            }
        }
        return List.copyOf(servers);
    }
}
