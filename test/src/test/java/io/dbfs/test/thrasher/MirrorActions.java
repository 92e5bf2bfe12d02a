package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Mirrors the main cluster, fails over and fails back. */
final class MirrorActions {
    /** The serving side while it is not known. */
    static final String SWITCHING = "";

    private final Thrasher run;
    private volatile String servingSide = Site.MAIN;
    private int saves;

    MirrorActions(Thrasher run) {
        this.run = run;
    }

    String servingSide() {
        return servingSide;
    }

    boolean exists() {
        return !run.site().group(Site.STANDBY).isEmpty();
    }

    /** Creates the mirror, or interrupts it and changes its mode. */
    void mirror(Dice dice) {
        String command = "cluster mirror main standby --mode " + dice.oneOf(List.of("async", "sync"));
        run.journal().print("dbfs " + command);
        if (exists()) {
            run.round(Action.MIRROR.label(), Site.STANDBY, Set.of(Round.Event.MAINTENANCE), round -> {
                run.journal().print("  stopping the existing mirror first");
                run.admin().run("cluster unmirror main");
                dice.idle(0, 5_000);
                run.admin().run(command);
            });
        } else {
            run.admin().run(command);
            run.site().createGroup(Site.STANDBY, run.site().smallClusterHosts());
            firstCopy(Action.MIRROR.label(), Site.STANDBY);
        }
    }

    /** Starts empty nodes with little bandwidth, and restarts them in the middle of their first copy. */
    private void firstCopy(String name, String cluster) {
        Site site = run.site();
        Dice dice = run.dice();
        int copied = dice.between(1, 20);
        site.group(cluster).forEach(node -> site.configure(node, "background_bandwidth", "1MiB"));
        site.group(cluster).forEach(site::start);
        // Faults can hide the progress until the copy is complete, so some restarts precede them.
        boolean restartsFirst = dice.oneIn(2);
        if (restartsFirst) {
            restartAfter(copied, cluster);
        }
        run.round(name, cluster, Set.of(Round.Event.MAINTENANCE), round -> {
            if (!restartsFirst) {
                restartAfter(copied, cluster);
            }
            run.health().awaitServers();
        });
    }

    private void restartAfter(int copied, String cluster) {
        Site site = run.site();
        run.tasks().await(cluster + " has copied " + copied + " files", () -> {
            List<JsonObject> clusters = run.admin().list("cluster list");
            return clusters.stream()
                            .anyMatch(one -> Admin.text(one, "name").equals(cluster)
                                    && one.has("lag_files")
                                    && one.get("files").getAsInt()
                                            >= Math.min(copied, filesOfPartner(clusters, cluster)))
                    ? List.of()
                    : clusters;
        });
        site.group(cluster).forEach(site::stop);
        site.group(cluster).forEach(node -> site.configure(node, "background_bandwidth", "64MiB"));
        site.group(cluster).forEach(site::start);
    }

    private static int filesOfPartner(List<JsonObject> clusters, String cluster) {
        String partner = cluster.equals(Site.MAIN) ? Site.STANDBY : Site.MAIN;
        return clusters.stream()
                .filter(one -> Admin.text(one, "name").equals(partner)
                        && !Admin.text(one, "files").isEmpty())
                .mapToInt(one -> one.get("files").getAsInt())
                .findFirst()
                .orElse(Integer.MAX_VALUE);
    }

    void failOverAndBack(Dice dice) throws IOException {
        if (!exists()) {
            mirror(dice.split());
        }
        List<Site.Server> main = run.site().group(Site.MAIN);
        // A cluster that is still running must be fenced.
        boolean isLost = !dice.oneIn(4);
        run.thrash(Action.FAILOVER.label(), Site.STANDBY, Set.of(Round.Event.SWITCH), round -> {
            dice.idle(2_000, 6_000);
            if (isLost) {
                main.forEach(run.site()::stop);
                dice.idle(0, 2_000);
            }
            failOver(round);
        });
        Map<Workspace, Expectation> synced = run.workspaces().stream()
                .collect(Collectors.toMap(workspace -> workspace, workspace -> workspace.now(Workspace.Loss.UNSYNCED)));
        run.locks().forget();
        run.feed().failedOver();
        run.checks().contents();
        if (isLost && dice.oneIn(3)) {
            run.journal().print("main returns with empty disks");
            run.snapshots().abandon(snapshot -> snapshot.side().equals(Site.MAIN));
            run.snapshots().deleteScheduled();
            run.snapshots().tidy();
            run.feed().stop();
            run.site().erase(Site.MAIN);
            run.site().confirmErased(Site.MAIN);
            run.checks().touchEmptyFiles();
            firstCopy("rebuild", Site.MAIN);
        } else {
            run.journal().print("main returns with its data");
            main.forEach(run.site()::start);
            run.disturb("return", Site.MAIN);
            run.health().awaitRecovery();
            requireRetained(synced);
            run.checks().touchEmptyFiles();
            discardRetained();
        }
        run.round("failback", dice.oneOf(List.of(Site.MAIN, Site.STANDBY)), Set.of(Round.Event.SWITCH), round -> {
            dice.idle(2_000, 8_000);
            servingSide = SWITCHING;
            run.admin().run("cluster recover main");
            servingSide = Site.MAIN;
        });
    }

    private void failOver(Round round) {
        servingSide = SWITCHING;
        round.record(Round.Event.FAILOVER);
        String report = run.admin().run("cluster fail main");
        run.journal().print("  " + report.strip().replace("\n", "; "));
        servingSide = Site.STANDBY;
        run.workspaces()
                .forEach(workspace -> workspace.allow(
                        report.contains("nothing is missing") ? Workspace.Loss.UNSYNCED : Workspace.Loss.UNMIRRORED));
    }

    /** Checks that the operator can get back every synced version that the failover has lost. */
    private void requireRetained(Map<Workspace, Expectation> synced) throws IOException {
        Path saved = run.site().file("retained" + ++saves);
        run.admin().require("retained save " + saved);
        List<ByteString> versions = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Files.createDirectories(saved))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                versions.add(ByteString.copyFrom(Files.readAllBytes(file)));
            }
        }
        synced.forEach((workspace, expected) -> {
            Tree tree = workspace.current();
            for (String path : tree.files()) {
                if (!expected.acceptsContents(tree.id(path), tree.read(path))) {
                    assertTrue(
                            versions.stream().anyMatch(version -> expected.acceptsContents(tree.id(path), version)),
                            "the synced version of " + workspace.path() + "/" + path + " was not retained");
                    run.journal().countStep("retained versions verified");
                }
            }
        });
    }

    void discardRetained() {
        if (exists()) {
            run.admin().run("retained discard --yes");
        }
    }
}
