package io.dbfs.setup;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.node.ClusterNode;
import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.cluster.node.NodeConfig;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.DiskFaults;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.common.text.Quoting;
import io.dbfs.common.text.UserText;
import io.dbfs.daemon.process.User;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Health;
import io.dbfs.server.DiskList;
import io.dbfs.server.NodeSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Changes the further disks in the configuration file of a storage process, which applies them while it runs. */
record StorageProcess(ServiceFile file, PrintWriter out) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern DISKS_KEY = ServiceFile.entries("disks");

    /** Returns the storage processes of this host, in the order of their files. */
    static List<StorageProcess> find(Path config, PrintWriter out) throws IOException {
        if (!User.isRoot()) {
            throw CommandFailure.failed("only root can change the disks of a host; run the command with sudo");
        }
        List<StorageProcess> found = ServiceFile.find(config).stream()
                .filter(service -> service.isOf(Role.NODE))
                .map(service -> new StorageProcess(service, out))
                .toList();
        if (found.isEmpty()) {
            throw CommandFailure.failed("no storage node is configured in " + config
                    + "; join this host with a token from: dbfs token create --role node,mount");
        }
        return found;
    }

    NodeConfig config() {
        return NodeSettings.read(file.path());
    }

    AdminClient connect() throws IOException {
        Optional<Path> certificates = file.certificates();
        return new AdminClient(
                config().self().supernodes(),
                TIMEOUT,
                certificates.isPresent()
                        ? new SecurityDirectory(certificates.get()).open(Role.NODE)
                        : TransportSecurity.off());
    }

    HostServices services() {
        return new HostServices(
                new SecurityDirectory(file.certificates().orElse(file.path().resolveSibling("security"))),
                file.data().orElseThrow().resolveSibling("log"),
                out);
    }

    /** Returns a node of this process's cluster, if that lists it. */
    Optional<ClusterNode> listed(AdminClient admin, String name) {
        ClusterStatus cluster = cluster(admin);
        return admin.nodes().in(cluster).stream()
                .filter(node -> node.getRecord().getName().equals(name))
                .map(node -> new ClusterNode(cluster, node))
                .findFirst();
    }

    ClusterStatus cluster(AdminClient admin) {
        return admin.replicaCounts().cluster(config().self().cluster());
    }

    static void requireListable(DiskConfig disk) {
        if (!DiskList.canHold(disk)) {
            throw CommandFailure.usage(
                    Quoting.name(disk.name() + "=" + disk.path())
                            + " cannot be written to `disks` (expected: a name of up to 63 characters, and a path without commas or line breaks)");
        }
    }

    /** Replaces the list atomically, and keeps the rest of the file. */
    void setDisks(List<DiskConfig> disks) throws IOException {
        disks.forEach(StorageProcess::requireListable);
        Path path = file.path().toRealPath();
        String rest = DISKS_KEY.matcher(UserText.read(path)).replaceAll("").stripTrailing();
        String items =
                disks.stream().map(disk -> "  - " + DiskList.yaml(disk) + "\n").collect(Collectors.joining());
        Path next = path.resolveSibling(path.getFileName() + ".new");
        try {
            Files.copy(path, next, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            Files.writeString(next, rest + "\n" + (disks.isEmpty() ? "" : "disks:\n" + items));
            List<DiskConfig> checked = NodeSettings.disks(next);
            if (file.unit().isPresent()) {
                DataPreparation.prepareDisks(file.unit().get(), file.data().orElseThrow(), checked);
            }
            DurableFiles.sync(next);
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            DurableFiles.delete(next);
        }
        out.println("changed  " + file.path());
    }

    /** Waits until the running process serves these disks, and fails with the cause if it does not. */
    void awaitInService(AdminClient admin, List<DiskConfig> disks) {
        String address = config().self().address().api();
        for (DiskConfig disk : disks) {
            if (Files.notExists(disk.path().resolve(DataDirectory.LOCK_FILE))) {
                throw CommandFailure.failed(
                        disk.path() + " is not mounted, or is a new disk; mount it, or first remove and detach node "
                                + disk.name());
            }
            if (!Polling.await(
                    () -> cluster(admin).getNodesList().stream()
                                    .anyMatch(node -> node.getName().equals(disk.name())
                                            && node.getAddress().equals(address)
                                            && node.getHealth() == Health.HEALTHY)
                            && listed(admin, disk.name())
                                    .filter(node -> node.listed()
                                            .getRecord()
                                            .getAddress()
                                            .equals(address))
                                    .isPresent(),
                    TIMEOUT)) {
                throw CommandFailure.failed("disk " + disk.name() + " is not in service: "
                        + DiskFaults.of(cluster(admin)).getOrDefault(disk.name(), "see the log of its process")
                        + "; correct this, and repeat the command");
            }
            out.println("serving  " + disk.path() + " as node " + disk.name()
                    + disk.diskClass()
                            .map(given -> " with the class " + DiskClasses.text(given))
                            .orElse(""));
        }
    }
}
