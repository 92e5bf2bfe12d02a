package io.dbfs.cli.server;

import io.dbfs.admin.node.ClusterNode;
import io.dbfs.admin.node.NodeAdmin;
import io.dbfs.admin.node.NodeJson;
import io.dbfs.admin.node.NodePromotion;
import io.dbfs.admin.node.NodeText;
import io.dbfs.admin.status.Verdict;
import io.dbfs.admin.tree.ErasureForecast;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.Colours;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.Terminal;
import io.dbfs.cli.base.TerminalLine;
import io.dbfs.cli.storage.LossText;
import io.dbfs.common.DiskFaults;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.MaintenanceLimits;
import io.dbfs.common.TimeSource;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.NodeState;
import io.dbfs.server.Servers;
import io.dbfs.setup.DiskArgument;
import io.dbfs.setup.HostDisks;
import io.dbfs.setup.HostMerge;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs node}. */
@Command(
        name = "node",
        description = {
            "Runs a storage node, or adds, lists, drains, removes and promotes nodes.",
            "With -c, runs a storage node in the foreground."
        },
        footer = {"dbfs node -c /etc/dbfs/disk1.yaml", "dbfs node list"})
final class NodeCommand extends BaseCommand {
    private static final int PORT_MAX = 65_534;

    @Mixin
    private ServerOptions server;

    @Override
    protected void run() throws IOException {
        server.serve(Servers::node, verbose(), spec().commandLine());
    }

    @Command(
            name = "list",
            description = {
                "Lists nodes with their host, state, Raft role and stored data.",
                "If nodes share a filesystem, each shows an equal part of its free space. `dbfs status` shows all of it."
            },
            footer = "dbfs node list")
    void list(@Mixin ClusterOptions system, @Mixin Output.Lines output) {
        for (ClusterStatus cluster : system.admin().clusters()) {
            List<ListedNode> nodes = system.admin().nodes().in(cluster);
            output.print(
                    nodes.stream().map(node -> NodeJson.of(cluster, node)).toList(),
                    "Cluster " + cluster.getName() + "\n" + table(cluster, nodes) + NodeText.faults(cluster));
        }
    }

    @Command(
            name = "add",
            description = {
                "Adds disks of this host as further storage nodes.",
                "The running storage process serves them, without a restart or new ports. It is safe to run the command again."
            },
            footer = "dbfs node add /srv/disk2 /srv/disk3")
    void add(
            @Parameters(
                            paramLabel = "DIR",
                            arity = "1..*",
                            description =
                                    "An empty or new directory on a disk. Use `ssd:DIR` or `hdd:DIR` to override the detected class.")
                    List<String> disks,
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            description =
                                    "The name of the node (default: that of the first node with a suffix, such as `-disk2`).")
                    @Nullable
                    String name,
            @Option(
                            names = "--port",
                            paramLabel = "PORT",
                            description = "Run the node as a separate process on this port and the next one.")
                    @Nullable
                    Integer port,
            @Mixin ConfigDirectory config,
            @Option(names = "--no-start", description = "Write the file of a separate process, but do not start it.")
                    boolean noStart)
            throws IOException {
        if (name != null) {
            ArgumentChecks.requireName("--name", name);
        }
        if (port != null) {
            ArgumentChecks.requireRange("--port", port, 1, PORT_MAX);
        }
        new HostDisks(config.path(), out())
                .add(disks.stream().map(DiskArgument::parse).toList(), name, port, !noStart);
    }

    @Command(
            name = "detach",
            description = {
                "Removes a disk from the storage process of this host.",
                "Remove its node from the cluster first. The process keeps running, and the files on the disk stay."
            },
            footer = "dbfs node detach host2-disk3")
    void detach(
            @Parameters(paramLabel = "NAME", description = "The node name of the disk.") String name,
            @Option(
                            names = {"-f", "--force"},
                            description =
                                    "Detach a disk that still belongs to the cluster. Its node is then unreachable.")
                    boolean force,
            @Mixin ConfigDirectory config)
            throws IOException {
        new HostDisks(config.path(), out()).detach(name, force);
    }

    @Command(
            name = "merge",
            description = {
                "Moves the disks of this host into one storage process.",
                "No chunks are copied, and the nodes keep their names. Each disk is offline for a few seconds. If the command is interrupted, run it again."
            },
            footer = "dbfs node merge")
    void merge(
            @Option(
                            names = {"-f", "--force"},
                            description = "Merge even if only one replica of the metadata remains.")
                    boolean force,
            @Mixin ConfigDirectory config)
            throws IOException {
        new HostMerge(config.path(), force, out()).run();
    }

    /** The option of the commands that change this host's files. */
    static final class ConfigDirectory {
        @Option(
                names = "--config",
                paramLabel = "DIR",
                defaultValue = "/etc/dbfs",
                description = "The directory of the configuration files (default: ${DEFAULT-VALUE}).")
        private Path directory;

        Path path() {
            return directory.toAbsolutePath().normalize();
        }
    }

    static AlignedTable table(ClusterStatus cluster, List<ListedNode> nodes) {
        Set<String> failed = DiskFaults.of(cluster).keySet();
        AlignedTable table = new AlignedTable(
                "NODE", "NAME", "ADDRESS", "HOST", "STATE", "ROLE", "DISK FREE", "STORED", "CLASS", "PATH");
        for (ListedNode node : NodeText.byHost(nodes, ListedNode::getHost)) {
            table.row(
                    node.getRecord().getNodeId(),
                    node.getRecord().getName(),
                    node.getRecord().getAddress(),
                    NodeText.place(node),
                    failed.contains(node.getRecord().getName())
                            ? Colours.paint(Verdict.PROBLEM, NodeText.stateWithFailedDisk(node), Terminal.colours())
                            : Colours.paint(NodeText.verdict(node), NodeText.stateInDetail(node), Terminal.colours()),
                    NodeText.role(node),
                    Quantities.describeBytes(node.getUsableFreeBytes()),
                    Quantities.describeBytes(node.getChunkBytes()),
                    NodeText.disk(node.getRecord().getDisk()),
                    Quoting.line(node.getRecord().getDisk().getPath()));
        }
        return table;
    }

    @Command(
            name = "drain",
            description = {
                "Moves all chunks of a node to the other nodes.",
                "The node remains in the cluster, empty, so that you can work on its disk or host. The"
                        + " command returns immediately unless you use --wait, and `dbfs node undrain` cancels the"
                        + " drain at any time.",
                "Fails if the other nodes cannot hold the chunks or would not have a quorum."
            },
            footer = "dbfs node drain host2 --wait")
    void drain(
            @Mixin ClusterOptions system,
            @Parameters(index = "0", paramLabel = "NAME", description = "The node name, as shown by `dbfs node list`.")
                    String name,
            @Option(
                            names = "--wait",
                            description =
                                    "Wait until the drain is complete, and show its progress. The drain continues if you"
                                            + " interrupt the command.")
                    boolean wait,
            @Mixin DiskSelection disks) {
        NodeAdmin nodes = system.admin().nodes();
        List<ClusterNode> selected = disks.of(nodes, name, err());
        for (ClusterNode node : selected) {
            nodes.drain(node);
            if (!wait) {
                out().println("node " + node.name() + " is " + NodeText.state(nodes.current(node))
                        + " (to follow it: dbfs node list; to undo it: dbfs node undrain " + node.name() + ")");
            }
        }
        ClusterStatus cluster = selected.get(0).cluster();
        for (ErasureShape shape : ErasureForecast.unplaceable(cluster, () -> nodes.in(cluster))) {
            err().println(
                            "warning: the remaining disks cannot hold the shape " + shape
                                    + ", so its data is converted to replicas, which may take more space and survive fewer failures; to stop this, add a disk or cancel the drain");
        }
        if (wait) {
            for (ClusterNode node : selected) {
                new DrainProgress(TerminalLine.onStandardError(err()), TimeSource.SYSTEM).follow(nodes, node);
                out().println("node " + node.name() + " is " + NodeText.state(nodes.current(node)));
            }
        }
    }

    /** The option of the commands that apply to one node or to all nodes of its process. */
    static final class DiskSelection {
        @Option(names = "--all-disks", description = "Include all other disks of the same storage process.")
        private boolean all;

        List<ClusterNode> of(NodeAdmin nodes, String name, PrintWriter warnings) {
            ClusterNode node = nodes.named(name);
            List<ClusterNode> ofProcess = nodes.ofProcess(node);
            if (!all
                    && ofProcess.size() > 1
                    && !node.listed().getRecord().getDisk().getChunksOnly()) {
                warnings.println(
                        "dbfs: the process of node " + name + " has other disks; to include them, use --all-disks");
            }
            return all ? ofProcess : List.of(node);
        }
    }

    @Command(
            name = "undrain",
            description = "Cancels a drain or removal, so that the node stores chunks again.",
            footer = "dbfs node undrain host2")
    void undrain(
            @Mixin ClusterOptions system,
            @Parameters(index = "0", paramLabel = "NAME", description = "The node name, as shown by `dbfs node list`.")
                    String name,
            @Mixin DiskSelection disks) {
        NodeAdmin nodes = system.admin().nodes();
        for (ClusterNode node : disks.of(nodes, name, err())) {
            nodes.undrain(node);
            out().println("node " + node.name() + afterUndrain(node.listed()));
        }
    }

    static String afterUndrain(ListedNode node) {
        if (node.getRecord().getState() != NodeState.LEAVING) {
            return " was not being drained or removed";
        }
        if (NodeText.isUnreachable(node)) {
            return " is unreachable; it returns to service when it responds again";
        }
        return node.getRecord().getDisk().getMetadataOnly() ? " is in service again" : " stores chunks again";
    }

    @Command(
            name = "maintenance",
            description = {
                "Starts or ends a maintenance window for a node.",
                "During the window, the chunks of the node are not re-replicated if it is unreachable. Use"
                        + " this for short work on its host, such as a reboot.",
                "While the node is down, its chunks have one replica fewer. To see which files depend on it,"
                        + " run `dbfs whatif --lose NAME` first."
            },
            footer = {"dbfs node maintenance host2 --for 2h", "dbfs node maintenance host2 --end"})
    void maintenance(
            @Mixin ClusterOptions system,
            @Parameters(index = "0", paramLabel = "NAME", description = "The node name, as shown by `dbfs node list`.")
                    String name,
            @ArgGroup(multiplicity = "1") Window period,
            @Mixin DiskSelection disks) {
        Duration duration = period.end
                ? Duration.ZERO
                : ArgumentChecks.duration(
                        "--for",
                        period.length,
                        Duration.ofMillis(1),
                        MaintenanceLimits.WINDOW_MAX,
                        "a time from 1ms to " + MaintenanceLimits.WINDOW_DAYS_MAX + "d, such as 1h");
        NodeAdmin nodes = system.admin().nodes();
        for (ClusterNode one : disks.of(nodes, name, err())) {
            nodes.maintain(one, duration);
            out().println("node " + one.name() + " is " + NodeText.stateInDetail(nodes.current(one)));
        }
    }

    /** One of the two is given. */
    static final class Window {
        @Option(
                names = "--for",
                paramLabel = "TIME",
                description = "The length of the window, starting now, such as 30m or 2h. The maximum is "
                        + MaintenanceLimits.WINDOW_DAYS_MAX + "d.")
        private String length;

        @Option(names = "--end", description = "End the maintenance window now.")
        private boolean end;
    }

    @Command(
            name = "remove",
            description = {
                "Removes a drained or dead node from its cluster.",
                "Drain a running node first. A dead node does not need to be drained, because its chunks are"
                        + " re-replicated from the remaining replicas. The command returns immediately.",
                "Fails if the node holds chunks and is not declared dead, if it holds the last replica of a chunk, or if"
                        + " the other nodes would not have a quorum. A node in maintenance is not declared dead."
            },
            footer = "dbfs node remove host2")
    void remove(
            @Mixin ClusterOptions system,
            @Parameters(index = "0", paramLabel = "NAME", description = "The node name, as shown by `dbfs node list`.")
                    String name,
            @Option(
                            names = {"-f", "--force"},
                            description =
                                    "Remove the node even if it is not drained or dead, or holds the last replica of some chunks."
                                            + " Lists the files that are lost unless a dead node returns.")
                    boolean force) {
        NodeAdmin nodes = system.admin().nodes();
        ClusterNode node = nodes.named(name);
        String next = NodeRemovalText.nextStep(node, nodes.ofProcess(node), NodeRemovalText.localDaemons(err()));
        if (force) {
            out().println("Cluster " + node.cluster().getName() + " without " + name);
            LossText.lostFiles(system.admin().replicas().forecastRemoval(node, progress()))
                    .forEach(out()::println);
            nodes.forceRemove(node);
        } else {
            nodes.removeEmpty(node);
        }
        out().println("node " + name + " is being removed from cluster "
                + node.cluster().getName()
                + next);
    }

    @Command(
            name = "promote",
            description = {
                "Recovers a cluster from one node after quorum is permanently lost.",
                "The node must be running and may be a learner. Changes that it has not received are lost. Other running nodes stay in the cluster, so start all survivors first.",
                "Nodes that do not respond are removed; never start them with their old metadata again. The command fails if the cluster can elect a leader, or if another survivor has newer metadata."
            },
            footer = "dbfs node promote host2")
    void promote(
            @Mixin ClusterOptions system,
            @Mixin Output.Document output,
            @Parameters(index = "0", paramLabel = "NAME", description = "The node name, as shown by `dbfs status`.")
                    String name) {
        NodePromotion promotion = system.admin().nodes().promotion(name);
        output.print(PromotedNode.of(promotion.cluster().getName(), name, promotion.run()), PromotedNode::print);
    }
}
