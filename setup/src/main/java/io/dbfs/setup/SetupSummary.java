package io.dbfs.setup;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.status.Resilience;
import io.dbfs.admin.tree.SnapshotAdmin;
import io.dbfs.admin.tree.SnapshotViews;
import io.dbfs.common.security.Role;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.Launcher;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.SupernodeStatus;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Prints the summary of {@code dbfs init} and {@code dbfs join}: which failures the system tolerates, and how to add
 * hosts.
 */
record SetupSummary(AdminClient admin, PrintWriter out) {
    /** The number of hosts that run a supernode process without being asked to. */
    private static final int SUPERNODE_HOSTS = 3;

    private static final int HOSTS_MAX = 1000;
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(30);

    /** Prints what the system survives, once the given node has reported and new supernode processes vote. Returns that status. */
    GetStatusReply printResilience(Optional<String> nodeAddress) {
        boolean isSettled = Polling.await(() -> isSettled(admin.statusFromLeader(), nodeAddress), SETTLE_TIMEOUT);
        GetStatusReply status = admin.statusFromLeader();
        out.println();
        out.println(Resilience.of(status).text()
                + (isSettled ? "" : " Some servers are still starting; see: " + Launcher.command() + " status"));
        return status;
    }

    /** Returns what to do after a host has joined. */
    static String nextStep(GetStatusReply status) {
        String command = Launcher.command();
        Optional<SupernodeStatus> unreachable = status.getSupernodesList().stream()
                .filter(one -> one.getReplica().getState() == ReplicaState.REPLICA_UNREACHABLE)
                .findFirst();
        if (unreachable.isPresent()) {
            String address = unreachable.get().getAddress();
            return "The supernode process " + address + " is not responding. Start it or, if its host is lost, run: "
                    + command + " supernode remove " + address;
        }
        Resilience resilience = Resilience.of(status);
        return resilience.toleratedHosts() == 0 && resilience.replicas() > 1
                ? "Next, join another host."
                : "To check the system, run: " + command + " status";
    }

    private static boolean isSettled(GetStatusReply status, Optional<String> nodeAddress) {
        boolean isReported = nodeAddress.isEmpty()
                || status.getClustersList().stream()
                        .flatMap(cluster -> cluster.getNodesList().stream())
                        .anyMatch(node ->
                                node.getAddress().equals(nodeAddress.get()) && node.getHealth() == Health.HEALTHY);
        long voters = status.getSupernodesList().stream()
                .filter(SupernodeStatus::getVotes)
                .count();
        return isReported && (status.getSupernodesCount() < SUPERNODE_HOSTS || voters >= SUPERNODE_HOSTS);
    }

    /** Prints the address of the web console, if there is one. */
    void printConsole() {
        admin.consoles().urls().values().stream()
                .findFirst()
                .ifPresent(url -> out.println("The web console is at " + url + ". For a login link, run: "
                        + Launcher.command() + " console"));
    }

    /** Creates the tokens for further hosts, and prints the commands that use them. */
    void printJoinCommands(String mountPoint) {
        admin.tokens().awaitAuthority();
        GetStatusReply status = admin.statusFromLeader();
        int supernodes = status.getFeatureLevel() < FeatureLevel.RELEASE_0_3
                ? 0
                : Math.max(0, SUPERNODE_HOSTS - status.getSupernodesCount());
        out.println();
        out.println("To add hosts that store and mount files, run this on each of them within an hour:");
        out.println(joinCommand(List.of(Role.NODE, Role.GATEWAY, Role.MOUNT), supernodes, mountPoint));
        if (supernodes > 0) {
            out.println("Keep this command secret. The first " + (supernodes == 1 ? "host" : "two hosts")
                    + " to use it will also run a supernode process, which");
            out.println("makes root there an administrator of the system.");
        }
        out.println("To add hosts that only mount:");
        out.println(joinCommand(List.of(Role.MOUNT), 0, mountPoint));
        out.println("To add hosts later: " + Launcher.command() + " token create --role node,mount");
    }

    private String joinCommand(List<Role> roles, int supernodes, String mountPoint) {
        CreateTokenRequest request = CreateTokenRequest.newBuilder()
                .addAllRoles(roles.stream().map(Role::text).toList())
                .setUses(HOSTS_MAX)
                .setSupernodeUses(supernodes)
                .build();
        return "  " + Launcher.command() + " join "
                + Quoting.name(String.valueOf(admin.tokens().create(request).token()))
                + (mountPoint.isEmpty() ? "" : " --mount " + Quoting.name(mountPoint));
    }

    /** Turns on the default schedule of snapshots, unless the system has files or its schedule was ever set. */
    void scheduleSnapshots() {
        GetStatusReply status = admin.statusFromLeader();
        boolean isNew = status.getInodes() <= 1 && status.getSnapshots().getScheduledNanos() == 0;
        if (isNew && status.getFeatureLevel() >= FeatureLevel.RELEASE_0_3) {
            List<SnapshotViews.Rule> rules = admin.snapshots().setSchedule(SnapshotAdmin.DEFAULT_SCHEDULE);
            out.println("Snapshots are scheduled (" + SnapshotViews.Rule.describe(rules)
                    + "), so deleted data keeps its space for up to a week.");
            out.println("To change this, see: " + Launcher.command() + " snapshot schedule --help");
        }
    }

    void printBackupAdvice() {
        if (admin.backupTargets().list().isEmpty()) {
            out.println("File contents have no backup until you set one up; the daily backups contain only metadata.");
            out.println("To back up the contents, see: " + Launcher.command() + " backup target add --help");
        }
    }
}
