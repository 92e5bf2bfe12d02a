package io.dbfs.test.thrasher;

import com.google.gson.JsonObject;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.node.ClusterNode;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Role;
import io.dbfs.proto.ClusterStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Adds and removes servers. */
record MemberActions(Thrasher run, Dice dice) {
    private static final Set<Round.Event> MAINTENANCE = Set.of(Round.Event.MAINTENANCE);

    void drainNode() {
        ensureSpareNode();
        Site.Server node = dice.oneOf(run.site().group(Site.MAIN));
        String disk = dice.oneOf(run.site().nodes(node));
        run.round(Action.DRAIN_NODE.label(), Site.MAIN, MAINTENANCE, round -> {
            run.admin().run("node drain " + disk + (dice.oneIn(3) ? "" : " --wait"));
            dice.idle(0, 3_000);
            run.admin().run("node undrain " + disk);
        });
    }

    /** Removes a node, either after a drain or after the loss of its disk. */
    void replaceNode() {
        ensureSpareNode();
        Site.Server node = dice.oneOf(run.site().group(Site.MAIN));
        boolean isLost = dice.oneIn(2) && run.site().shape().replicasMin() > 1;
        run.journal().print(node.name() + (isLost ? " loses its disk" : " is drained and removed"));
        if (isLost) {
            run.site().stop(node);
        }
        run.round(
                Action.REPLACE_NODE.label(), Site.MAIN, isLost ? Set.of(Round.Event.DISK_LOSS) : MAINTENANCE, round -> {
                    if (!isLost) {
                        run.site().nodes(node).forEach(disk -> run.admin().run("node drain " + disk + " --wait"));
                    }
                    if (run.site().shape().replicasMin() == 1) {
                        round.record(Round.Event.UNCOMMITTED_LOSS);
                    }
                    run.site().expectRemoval(node);
                    run.site().nodes(node).forEach(disk -> remove(node, disk));
                    run.tasks().await(node.name() + " has left", () -> listed("node", node));
                    run.site().discard(node);
                });
    }

    private void remove(Site.Server process, String disk) {
        run.admin().runUntil("node remove " + disk, result -> result.status() == 0 || !serves(process, disk));
    }

    private boolean serves(Site.Server process, String disk) {
        return listed("node", process).stream()
                .anyMatch(member -> Admin.text(member, "name").equals(disk));
    }

    /** Performs the steps of {@code dbfs node merge}, because the command itself would stop a process that the faults restart. */
    void merge() {
        Site.Server first = dice.oneOf(run.site().group(Site.MAIN));
        Site.Server second = run.site().joinBeside(first);
        // While other hosts are unreachable, this one can get all replicas of a new chunk.
        Set<Round.Event> events = Set.of(Round.Event.MAINTENANCE, Round.Event.UNCOMMITTED_LOSS);
        awaitNodes(List.of(second));
        run.round(Action.MERGE.label(), Site.MAIN, events, round -> {
            dice.idle(2_000, 8_000);
            run.tasks().await(second.name() + " has left the Raft group", () -> retire(second));
            run.site().expectRemoval(second);
            run.site().listDisks(first, List.of(second));
            run.site().discard(second);
            run.tasks()
                    .await(
                            "the disk is merged",
                            () -> serves(first, second.name()) ? List.of() : List.of(second.name()));
        });
        run.round("remove-disk", Site.MAIN, events, round -> {
            run.admin().run("node drain " + second.name() + " --wait");
            remove(first, second.name());
            run.tasks()
                    .await(
                            "the disk has left",
                            () -> serves(first, second.name()) ? List.of(second.name()) : List.of());
            run.site().listDisks(first, List.of());
        });
    }

    /** Returns why the replica of a process is not retired yet. */
    private static List<String> retire(Site.Server process) {
        try (AdminClient admin = new AdminClient(
                List.of(Site.SUPERNODES.split(",")),
                Duration.ofSeconds(10),
                process.host().security().open(Role.NODE))) {
            ClusterStatus cluster = admin.replicaCounts().cluster(process.group());
            return admin.nodes().in(cluster).stream()
                            .filter(node -> node.getRecord().getName().equals(process.name()))
                            .anyMatch(node -> admin.nodes().retireReplica(new ClusterNode(cluster, node)))
                    ? List.of()
                    : List.of("it is still a member");
        } catch (FsException | CommandFailure e) {
            return List.of(e.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void ensureSpareNode() {
        if (run.site().group(Site.MAIN).size() < run.site().serverHosts().size()) {
            run.round(
                    "add-node",
                    Site.MAIN,
                    MAINTENANCE,
                    round -> awaitNodes(List.of(run.site().join(Site.MAIN))));
        }
    }

    void replaceSupernode() {
        Site.Server old = dice.oneOf(run.site().group(Site.SUPERNODE));
        run.round(Action.REPLACE_SUPERNODE.label(), Site.SUPERNODE, MAINTENANCE, round -> {
            if (dice.oneIn(2)) {
                run.site().stop(old);
            }
            run.admin().run("supernode add " + run.site().join(Site.SUPERNODE).address());
            run.site().expectRemoval(old);
            run.admin()
                    .runUntil(
                            "supernode remove " + old.address(),
                            result -> result.status() == 0
                                    || listed("supernode", old).isEmpty());
            run.tasks().await(old.name() + " has left", () -> listed("supernode", old));
            run.site().discard(old);
        });
    }

    /** Adds the second cluster, or aims faults at it if it exists. */
    void addCluster() {
        run.round(Action.SECOND_CLUSTER.label(), Site.SECOND, MAINTENANCE, round -> {
            if (run.site().group(Site.SECOND).isEmpty()) {
                run.site()
                        .createGroup(Site.SECOND, run.site().smallClusterHosts())
                        .forEach(run.site()::start);
            }
            awaitNodes(run.site().group(Site.SECOND));
        });
    }

    private void awaitNodes(List<Site.Server> nodes) {
        run.tasks()
                .await(
                        "the new nodes have joined",
                        () -> nodes.stream()
                                .filter(node -> listed("node", node).size()
                                        < run.site().nodes(node).size())
                                .map(Site.Server::name)
                                .toList());
    }

    private List<JsonObject> listed(String role, Site.Server server) {
        return run.admin().list(role + " list").stream()
                .filter(member -> Admin.text(member, "address").equals(server.address()))
                .toList();
    }
}
