package io.dbfs.setup;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.node.ClusterNode;
import io.dbfs.admin.node.NodeAdmin;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.Errno;
import io.dbfs.common.FileTrees;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.daemon.PersistentMountRecord;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.host.CommandError;
import io.dbfs.host.HostSettings;
import io.dbfs.host.Stopper;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.server.NodeSettings;
import io.dbfs.server.SupernodeSettings;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Removes a host from its system. Steps that can be refused run first, and the file that records the membership is
 * deleted last, so an interrupted run can be repeated.
 */
public final class HostDeparture {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);

    private final Path config;
    private final Path clientFile;
    private final SecurityDirectory certificates;
    private final boolean force;
    private final Duration drainTimeout;
    private final BiConsumer<String, String> steps;

    /** API addresses of the supernode's processes; those on other hosts, once they are known. */
    private List<String> supernodes = List.of();

    /**
     * @param force whether refusals of the system are ignored
     * @param drainTimeout how long the other nodes may take to copy the host's data
     * @param steps receives each completed step as an action, such as {@code stopped}, and its subject
     */
    public HostDeparture(Path config, boolean force, Duration drainTimeout, BiConsumer<String, String> steps) {
        this.config = config;
        this.clientFile = config.resolve("client.yaml");
        this.certificates = new SecurityDirectory(config.resolve("security"));
        this.force = force;
        this.drainTimeout = drainTimeout;
        this.steps = steps;
    }

    /** Does everything that is left to do. */
    public void run() throws IOException {
        List<ServiceFile> services = ServiceFile.find(config).stream()
                .filter(service -> service.certificates().equals(Optional.of(certificates.path())))
                .toList();
        if (services.isEmpty() && Files.notExists(clientFile)) {
            return;
        }
        supernodes = HostSettings.of(List.of(clientFile)).supernodes();
        List<Run> mounts = mounts();
        for (Run mount : force ? List.<Run>of() : mounts) {
            Stopper.requireUnused(mount.mountPoint());
            Stopper.requireSynced(mount.mountPoint(), warning -> steps.accept("synced", warning));
        }
        boolean isOut = leaveSupernode(services);
        leaveClusters(services);
        for (Run mount : mounts) {
            if (!force) {
                Stopper.requireUnused(mount.mountPoint());
            }
            // Not synced again: the last servers may have left.
            Stopper.stop(mount.mountPoint(), Run.MOUNT, Stopper.Mode.FORCED, new PrintWriter(Writer.nullWriter()));
            steps.accept("stopped", "the mount " + mount.mountPoint());
            if (PersistentMountRecord.find(mount.mountPoint()).isPresent()) {
                StringWriter report = new StringWriter();
                PersistentMountRemoval.run(mount.mountPoint(), Stopper.Mode.FORCED, new PrintWriter(report));
                report.toString().lines().forEach(line -> steps.accept("changed", line));
            }
        }
        for (ServiceFile service : services) {
            service.stop();
            steps.accept("stopped", service.role() + " of " + service.path());
        }
        for (Role role : Role.values()) {
            if (Files.exists(certificates.of(role))) {
                revokeAndDelete(role, isOut);
            }
        }
        new JoiningKey(certificates).delete();
        if (isOut) {
            DurableFiles.delete(certificates.path());
        }
        deleteConfiguration(services);
    }

    /** Returns this host's mounts of the system that it is leaving. */
    private List<Run> mounts() throws IOException {
        return RunDirectory.ofThisUser().all().stream()
                .filter(run -> run.kind().equals(Run.MOUNT) && !Collections.disjoint(run.supernodes(), supernodes))
                .toList();
    }

    private AdminClient connect(Role role) throws IOException {
        return new AdminClient(supernodes, ANSWER_TIMEOUT, certificates.open(role));
    }

    private interface Step {
        void run() throws IOException;
    }

    /** Returns whether the system has agreed; if it has not, the host leaves only by force. */
    private boolean agreed(Step step) throws IOException {
        try {
            step.run();
            return true;
        } catch (FsException | CommandFailure refused) {
            CommandError error = CommandError.about(refused);
            if (!force) {
                throw CommandFailure.of(error.exitCode(), error.line() + "; use --force to leave anyway");
            }
            steps.accept("ignored", error.line());
            return false;
        }
    }

    /** Takes the host's process out of the supernode; false if it still belongs to it. */
    private boolean leaveSupernode(List<ServiceFile> services) throws IOException {
        Optional<ServiceFile> supernode = services.stream()
                .filter(service -> service.isOf(Role.SUPERNODE))
                .findFirst();
        if (supernode.isEmpty() || !certificates.has(Role.SUPERNODE)) {
            return true;
        }
        String address = SupernodeSettings.read(supernode.get().path()).self().apiAddress();
        return agreed(() -> {
            try (AdminClient admin = connect(Role.SUPERNODE)) {
                List<String> others = admin.statusFromLeader().getSupernodesList().stream()
                        .map(SupernodeStatus::getAddress)
                        .filter(other -> !other.equals(address))
                        .toList();
                if (!admin.supernodes().awaitRemoved(address)) {
                    throw CommandFailure.failed(address + " is still being removed from the supernode: run this again");
                }
                supernodes = others;
            }
            steps.accept("removed", address + " from the supernode");
        });
    }

    private void leaveClusters(List<ServiceFile> services) throws IOException {
        List<ServiceFile> nodes =
                services.stream().filter(service -> service.isOf(Role.NODE)).toList();

        if (nodes.isEmpty() || !certificates.has(Role.NODE)) {
            return;
        }
        boolean _ = agreed(() -> {
            try (AdminClient admin = connect(Role.NODE)) {
                List<ClusterNode> leaving = listed(admin, nodes);
                leaving.forEach(node -> admin.nodes().remove(node));
                leaving.forEach(node -> steps.accept("copying", "the data of node " + node.name() + " to the others"));
                if (!Polling.await(() -> listed(admin, nodes).isEmpty(), drainTimeout)) {
                    throw CommandFailure.failed(
                            "the other nodes have not copied all data of this host yet: run this again to keep waiting");
                }
                leaving.forEach(node -> steps.accept("removed", "node " + node.name() + " from its cluster"));
            }
        });
    }

    /** Returns the given nodes that are still members of their clusters. */
    private static List<ClusterNode> listed(AdminClient admin, List<ServiceFile> nodes) {
        return admin.nodes().list().stream()
                .filter(node -> nodes.stream()
                        .anyMatch(own -> own.nodeNames().contains(node.name())
                                && NodeSettings.read(own.path())
                                        .self()
                                        .cluster()
                                        .equals(node.cluster().getName())))
                .sorted(NodeAdmin.DEPARTURE_ORDER)
                .toList();
    }

    /** Revokes and deletes a certificate. */
    private void revokeAndDelete(Role role, boolean isOut) throws IOException {
        if (certificates.has(role)) {
            boolean _ = agreed(() -> {
                try (AdminClient admin = connect(role)) {
                    admin.certificates().leave();
                    steps.accept("revoked", "the " + role.text() + " certificate");
                } catch (FsException e) {
                    if (!isRevoked(e)) {
                        throw e;
                    }
                }
            });
        }
        Path directory = certificates.of(role);
        if (role == Role.SUPERNODE && !isOut) {
            steps.accept("kept", directory + ": its group.key is required to reuse the supernode's data");
            return;
        }
        FileTrees.delete(directory);
        DurableFiles.sync(directory.resolveSibling("."));
        steps.accept("deleted", directory.toString());
    }

    /** Returns whether the certificate was already revoked, by an interrupted run or by an administrator. */
    private static boolean isRevoked(FsException refusal) {
        return refusal.errno() == Errno.ENOENT
                || (refusal.getCause() instanceof StatusRuntimeException rpc
                        && rpc.getStatus().getCode() == Status.Code.PERMISSION_DENIED);
    }

    /** Deletes what {@code dbfs init} and {@code dbfs join} write. */
    private void deleteConfiguration(List<ServiceFile> services) throws IOException {
        List<Path> data = new ArrayList<>();
        services.forEach(service -> data.addAll(service.directories()));
        for (String name : List.of("supernode.yaml", "disk1.yaml", "client.yaml")) {
            Path file = config.resolve(name);
            if (DurableFiles.delete(file)) {
                steps.accept("deleted", file.toString());
            }
        }
        for (ServiceFile service : services) {
            if (Files.exists(service.path())
                    && Files.readString(service.path(), StandardCharsets.ISO_8859_1)
                            .startsWith(NewDisk.HEADER)) {
                DurableFiles.delete(service.path());
                steps.accept("deleted", service.path().toString());
            } else if (Files.exists(service.path())) {
                steps.accept("kept", service.path() + ", which was not generated by dbfs");
            }
        }
        for (Path directory : data) {
            steps.accept("kept", directory + ": delete or move it before this host joins a system again");
        }
    }
}
