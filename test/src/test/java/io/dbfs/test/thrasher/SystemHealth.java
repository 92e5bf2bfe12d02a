package io.dbfs.test.thrasher;

import com.google.gson.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waits until the system has recovered without an operator. */
final class SystemHealth {
    /** These findings describe the test setup or its history, and not a failure to recover. */
    private static final Set<String> EXPECTED = Set.of(
            "MOUNT_RESTARTED",
            "CLUSTER_FAILED_OVER",
            "DISK_SLOW",
            "NODE_SLOW",
            "DAMAGE_FOUND",
            "SNAPSHOTS_EXPIRED_EARLY");

    private final Site site;
    private final Admin admin;
    private volatile boolean isDamageExpected;

    SystemHealth(Site site, Admin admin) {
        this.site = site;
        this.admin = admin;
    }

    void expectDamage() {
        isDamageExpected = true;
    }

    /** Waits until all servers run and all groups have leaders. */
    void awaitServers() {
        admin.tasks().await("all servers are healthy", () -> {
            JsonObject status = admin.object("status");
            List<JsonObject> members = new ArrayList<>(Admin.objects(status.get("supernodes")));
            Admin.objects(status.get("clusters"))
                    .forEach(cluster -> members.addAll(Admin.objects(cluster.get("nodes"))));
            Set<String> healthy = addresses(
                    members,
                    member -> Admin.text(member, "health").equals("healthy")
                            && Admin.text(member, "replica").equals("running"));
            Set<String> healthyNames = members.stream()
                    .filter(member ->
                            member.has("name") && Admin.text(member, "health").equals("healthy"))
                    .map(member -> Admin.text(member, "name"))
                    .collect(Collectors.toSet());
            Set<String> leaders =
                    addresses(members, member -> member.get("leads").getAsBoolean());
            return site.running().stream()
                    .filter(server -> !healthy.contains(server.address())
                            || !healthyNames.containsAll(site.furtherDisks(server))
                            || site.group(server.group()).stream()
                                    .noneMatch(member -> leaders.contains(member.address())))
                    .map(Site.Server::name)
                    .toList();
        });
    }

    private static Set<String> addresses(List<JsonObject> members, Predicate<JsonObject> filter) {
        return members.stream()
                .filter(filter)
                .map(member -> Admin.text(member, "address"))
                .collect(Collectors.toSet());
    }

    /** Also waits until all chunks have their replicas and the mirror is up to date. */
    void awaitRecovery() {
        awaitServers();
        admin.tasks()
                .await(
                        "all chunks have their replicas",
                        () -> Admin.objects(admin.object("status").get("clusters")).stream()
                                .flatMap(cluster -> Stream.of("chunks_lost", "chunks_below_copies")
                                        .filter(figure ->
                                                !Admin.text(cluster, figure).equals("0"))
                                        .map(figure ->
                                                Admin.text(cluster, "name") + " " + figure + " " + cluster.get(figure)))
                                .toList());
        awaitMirror();
    }

    /** Waits until the mirror, if there is one, is up to date. */
    void awaitMirror() {
        if (!site.group(Site.STANDBY).isEmpty()) {
            admin.runUntil(
                    "cluster list",
                    result ->
                            result.out().contains("up to date") && !result.out().contains("OUT OF SYNC"));
        }
    }

    void awaitNoFindings() {
        admin.tasks()
                .await(
                        "dbfs health has no findings",
                        () -> admin.list("health").stream()
                                .filter(finding -> !EXPECTED.contains(Admin.text(finding, "code")))
                                // The other clusters may have too few hosts for the shape of a file.
                                .filter(finding -> !Admin.text(finding, "code").equals("ERASURE_BLOCKED")
                                        || Admin.text(finding, "subject").endsWith(Site.MAIN))
                                // A cluster of two nodes has no spare voter.
                                .filter(finding -> site.shape().replicasMax() > 2
                                        || Admin.text(finding, "subject").endsWith(Site.MAIN)
                                        || !Admin.text(finding, "detail").startsWith("2 of 2 voting"))
                                .toList());
    }

    /** Scrubs all nodes. Injected damage may be found at first, but must then be repaired. */
    void scrub() {
        if (isDamageExpected) {
            admin.tasks().await("the damage is repaired", this::scrubOnce);
            awaitRecovery();
        } else {
            scrubOnce().forEach(node -> admin.journal().report("a scrub found damaged or missing replicas: " + node));
        }
        isDamageExpected = false;
    }

    private List<JsonObject> scrubOnce() {
        Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        admin.tasks().await("all nodes are scrubbed", () -> {
            List<JsonObject> waiting = scrubStatus()
                    .filter(node -> !(node.get("last") instanceof JsonObject last)
                            || Instant.parse(Admin.text(last, "began")).isBefore(start))
                    .toList();
            if (!waiting.isEmpty() && waiting.stream().noneMatch(node -> node.get("current") instanceof JsonObject)) {
                admin.run("scrub start");
            }
            return waiting;
        });
        return scrubStatus()
                .filter(node -> node.get("last") instanceof JsonObject last
                        && last.get("damaged").getAsInt()
                                        + node.get("waiting_for_repair").getAsInt()
                                        + last.get("missing").getAsInt()
                                > 0)
                .toList();
    }

    private Stream<JsonObject> scrubStatus() {
        return admin.list("scrub status").stream().flatMap(cluster -> Admin.objects(cluster.get("nodes")).stream());
    }
}
