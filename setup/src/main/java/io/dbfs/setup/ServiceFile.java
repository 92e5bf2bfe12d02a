package io.dbfs.setup;

import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.config.Schema;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.daemon.MountSettings;
import io.dbfs.host.FileUsers;
import io.dbfs.host.ServerUnit;
import io.dbfs.host.Stopper;
import io.dbfs.host.UnitUser;
import io.dbfs.server.NodeSettings;
import io.dbfs.server.Servers;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The configuration file of a service. */
record ServiceFile(String role, Path path) {
    /**
     * Returns the service files in a directory, sorted by name.
     *
     * @throws io.dbfs.common.config.ConfigException if one is not valid
     */
    static List<ServiceFile> find(Path config) throws IOException {
        List<ServiceFile> found = new ArrayList<>();
        if (Files.isDirectory(config)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(config, "*.yaml")) {
                for (Path file : files) {
                    Schema.roleOf(file)
                            .map(role -> new ServiceFile(role, file))
                            .filter(service -> service.schema().isPresent())
                            .ifPresent(found::add);
                }
            }
        }
        found.sort(Comparator.comparing(ServiceFile::path));
        return found;
    }

    private Optional<Schema> schema() {
        return Stream.concat(Servers.schemas().stream(), Stream.of(MountSettings.SCHEMA))
                .filter(schema -> schema.role().equals(role))
                .findFirst();
    }

    boolean isOf(Role other) {
        return role.equals(other.text());
    }

    /** The certificates that it uses; empty without security. */
    Optional<Path> certificates() {
        return schema().orElseThrow().read(path).get(SecurityDirectory.SETTING);
    }

    /** Returns the data directory, or empty if the service stores no data. */
    Optional<Path> data() {
        return isOf(Role.SUPERNODE) || isOf(Role.NODE) ? Optional.of(Servers.data(role, path)) : Optional.empty();
    }

    /** Returns the further disks of a storage process. */
    List<DiskConfig> disks() {
        return isOf(Role.NODE) ? NodeSettings.disks(path) : List.of();
    }

    /** Returns the data directory and those of the further disks. */
    List<Path> directories() {
        return Stream.concat(data().stream(), disks().stream().map(DiskConfig::path))
                .toList();
    }

    /** Returns the names of the nodes of a storage process. */
    List<String> nodeNames() {
        return Stream.concat(
                        Stream.of(NodeSettings.read(path).self().name()),
                        disks().stream().map(DiskConfig::name))
                .toList();
    }

    /** The systemd unit that runs it; empty if there is none on this host. */
    Optional<ServerUnit> unit() {
        return ServerUnit.CONFIGURATION.equals(path.getParent())
                ? Optional.of(ServerUnit.of(role, path)).filter(ServerUnit::isInstalled)
                : Optional.empty();
    }

    /** Lets the unit's user read the certificates that it needs. */
    void giveCertificates(SecurityDirectory certificates) throws IOException {
        for (Role needed : List.of(Role.SUPERNODE, Role.NODE, Role.GATEWAY)) {
            // A storage node serves files as a gateway.
            if (certificates.has(needed) && (isOf(needed) || (isOf(Role.NODE) && needed == Role.GATEWAY))) {
                UnitUser.give(certificates.of(needed));
            }
        }
    }

    /** Stops the service's process, whether it was started by systemd or manually. */
    void stop() throws IOException {
        Optional<ServerUnit> unit = unit();
        if (unit.isPresent()) {
            unit.get().disable();
        }
        processes().forEach(process -> Stopper.end(process, ""));
    }

    /** Returns the processes that use its data directory. */
    List<ProcessHandle> processes() {
        return directories().stream()
                .map(directory -> FileUsers.find(directory.resolve(DataDirectory.LOCK_FILE)))
                .filter(users -> !users.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** Matches the keys that match an expression, with the further lines of their values. */
    static Pattern entries(String keys) {
        return Pattern.compile("(?m)^[\"']?(" + keys + ")[\"']? *:.*\\R?(?:(?:#.*\\R|\\R)*[ \t-].*\\R?)*");
    }
}
