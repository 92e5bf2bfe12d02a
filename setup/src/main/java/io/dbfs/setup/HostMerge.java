package io.dbfs.setup;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.node.ClusterNode;
import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.cluster.node.NodeConfig;
import io.dbfs.cluster.node.NodeDescription;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.config.Schema;
import io.dbfs.host.Launcher;
import io.dbfs.host.Stopper;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Moves the disks of this host's storage processes into the first process of their cluster, one at a time and without copying chunks.
 * The file of a process is renamed last, so a repeated command continues an interrupted one.
 */
public record HostMerge(Path config, boolean force, PrintWriter out) {
    /** Another node may have to copy the metadata before it can vote. */
    private static final Duration RETIREMENT_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration RETIREMENT_POLL = Duration.ofSeconds(2);

    public void run() throws IOException {
        List<StorageProcess> processes = StorageProcess.find(config, out);
        boolean merged = false;
        for (StorageProcess process : processes) {
            StorageProcess first = processes.stream()
                    .filter(other -> Files.exists(other.file().path()) && belongTogether(other, process))
                    .findFirst()
                    .orElseThrow();
            if (!first.equals(process)) {
                merge(process, first);
                merged = true;
            }
        }
        out.println(
                merged
                        ? "Metadata backups name the former processes. After merging all hosts, run: "
                                + Launcher.command() + " backup create"
                        : "This host has no storage processes to merge.");
    }

    private static boolean belongTogether(StorageProcess one, StorageProcess other) {
        NodeDescription first = one.config().self();
        NodeDescription second = other.config().self();
        return first.cluster().equals(second.cluster())
                && first.domain().equals(second.domain())
                && !Collections.disjoint(first.supernodes(), second.supernodes());
    }

    private void merge(StorageProcess process, StorageProcess first) throws IOException {
        NodeConfig node = process.config();
        DiskConfig disk = new DiskConfig(
                node.self().name(), node.dataDirectory(), node.disk().diskClass());
        Path file = process.file().path();
        StorageProcess.requireListable(disk);
        if (!process.file().disks().isEmpty()
                || !node.disk().storesChunks()
                || !Schema.textsOf(file).getOrDefault("s3", "").matches("|off")) {
            throw CommandFailure.failed(
                    file + " sets `disks`, `chunks` or `s3`, which a merge would discard; move these keys to "
                            + first.file().path());
        }
        if (first.file().processes().isEmpty()) {
            throw CommandFailure.failed(
                    "the process of " + first.file().path() + " is not running; start it, and repeat the command");
        }
        DataDirectory.requireMounted(disk.path());
        try (AdminClient admin = first.connect()) {
            if (!force
                    && first.cluster(admin).getNodesList().stream()
                                    .filter(other -> other.getHealth() == Health.HEALTHY
                                            && !other.getDisk().getChunksOnly())
                                    .map(NodeStatus::getHost)
                                    .distinct()
                                    .count()
                            == 1) {
                throw CommandFailure.failed(
                        "the cluster has its metadata on a single running host, so a merge would leave one replica of it; start or add another host first, or use --force");
            }
            retire(
                    admin,
                    first.listed(admin, disk.name())
                            .orElseThrow(() -> CommandFailure.failed("node " + disk.name()
                                    + " does not belong to its cluster; start it, or delete " + file)));
            // The first process opens the disk as soon as the other one releases its lock.
            if (!first.file().nodeNames().contains(disk.name())) {
                first.setDisks(Stream.concat(first.file().disks().stream(), Stream.of(disk))
                        .toList());
            }
            if (process.file().unit().isPresent()) {
                process.file().unit().get().disable();
            }
            process.file().processes().stream()
                    .filter(user -> !first.file().processes().contains(user))
                    .forEach(user -> Stopper.end(user, ""));
            out.println("stopped  the process of " + file);
            first.awaitInService(admin, List.of(disk));
        }
        Path renamed =
                Files.move(file, file.resolveSibling(file.getFileName() + ".merged"), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(config);
        out.println("renamed  " + file + " to " + renamed.getFileName());
    }

    /** The process keeps running until then, because the quorum may need its vote. */
    private void retire(AdminClient admin, ClusterNode node) {
        for (long polls = RETIREMENT_TIMEOUT.dividedBy(RETIREMENT_POLL);
                !admin.nodes().retireReplica(node);
                polls--) {
            if (polls == 0 || !Polling.pause(RETIREMENT_POLL)) {
                throw CommandFailure.failed("the cluster still needs the vote of node " + node.name()
                        + "; start the other nodes, and repeat the command");
            }
        }
        out.println("retired  the metadata replica of node " + node.name());
    }
}
