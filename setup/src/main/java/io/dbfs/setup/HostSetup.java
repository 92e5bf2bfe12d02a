package io.dbfs.setup;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.SharedDirectory;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.Role;
import io.dbfs.host.HostCertificate;
import io.dbfs.host.Launcher;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.server.NodeSettings;
import io.dbfs.server.SupernodeSettings;
import io.dbfs.server.encryption.ServerStorage;
import io.dbfs.setup.Enrollment.SupernodeOffer;
import io.dbfs.supernode.authority.NewSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates a system on this host, or adds this host to one. Existing files are kept, so both can be repeated. */
public final class HostSetup {
    /** The roles of the first host. */
    static final List<Role> FOUNDER_ROLES = List.of(Role.SUPERNODE, Role.NODE, Role.GATEWAY, Role.MOUNT, Role.ADMIN);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** Hosts run {@code dbfs join} again at startup, when the supernode may be waiting for them. */
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(HostSetup.class);

    private final InstantSource clock = InstantSource.system();
    private final HostPlan plan;
    private final SupernodeKeyChoice key;
    private final boolean starts;
    private final @Nullable Path mountPoint;
    private final PrintWriter out;
    private final HostFiles files;
    private final EncryptionSetup encryption;
    private final HostServices services;
    private final ServiceFile supernode;
    private final ServiceFile node;

    /**
     * Changes nothing yet.
     *
     * @param starts whether the services are started after their files are written
     * @param mountPoint where the filesystem is mounted now and at every boot, or null
     * @param out receives a line for each step
     * @throws CommandFailure if this host cannot have a persistent mount
     */
    public HostSetup(HostPlan plan, SupernodeKeyChoice key, boolean starts, @Nullable Path mountPoint, PrintWriter out)
            throws IOException {
        this.plan = plan;
        this.key = key;
        this.starts = starts;
        this.mountPoint = mountPoint;
        this.out = out;
        files = new HostFiles(out);
        encryption = new EncryptionSetup(plan, out);
        services = new HostServices(plan.security(), plan.data().resolve("log"), out);
        supernode = new ServiceFile(Role.SUPERNODE.text(), plan.supernodeFile());
        node = new ServiceFile(Role.NODE.text(), plan.nodeFile());
        if (mountPoint != null) {
            PersistentMountSetup.requirePossible(mountPoint);
        }
    }

    /** Creates a certificate authority, a supernode and a cluster with this number of replicas, or the default if it is null. */
    public void init(@Nullable Integer replicas, boolean encrypt) throws IOException {
        if (replicas != null && Files.exists(plan.nodeFile()) && NodeSettings.replicas(plan.nodeFile()) != replicas) {
            throw CommandFailure.usage(
                    "--replicas: " + replicas + " (expected: " + NodeSettings.replicas(plan.nodeFile()) + ", as in "
                            + plan.nodeFile() + "; to change it, use dbfs cluster set)");
        }
        requireUsableData();
        boolean beginsEncryption = encrypt && !encryption.isOn();
        if (beginsEncryption) {
            encryption.requirePossible();
            for (DiskArgument disk : plan.disks()) {
                ServerStorage.requireSuitable(disk.path());
            }
            key.prepare(supernode);
        } else if (!encrypt && key.isGiven()) {
            throw CommandFailure.usage("--key-file and --key-command need --encrypt");
        }
        SharedDirectory.create(plan.security().path());
        if (plan.security().has(Role.ADMIN) && !NewSystem.wasInterrupted(plan.security())) {
            out.println("kept     " + plan.security().path());
        } else if (Files.exists(plan.clientFile())) {
            throw CommandFailure.failed("this host already belongs to a system: " + plan.clientFile());
        } else {
            NewSystem.found(List.of(new NewSystem.Host(plan.security(), plan.name(), FOUNDER_ROLES)), clock.instant());
            out.println(
                    "written  " + plan.security().path() + ": a certificate authority, and this host's certificates");
        }
        if (beginsEncryption) {
            encryption.begin();
        }
        List<String> supernodes = List.of(plan.supernode());
        write(supernode, plan.firstSupernodeText() + key.yaml());
        encryption.warnOfExposedKey();
        write(
                node,
                plan.firstNodeText(
                        supernodes, Objects.requireNonNullElse(replicas, LeaderSettings.DEFAULTS.replicas())));
        List<DiskConfig> disks = configureDisks();
        files.write(plan.clientFile(), plan.clientText(supernodes));
        if (!starts) {
            out.println("No snapshots are scheduled. When the servers run, see: " + Launcher.command()
                    + " snapshot schedule --help");
            return;
        }
        services.start(supernode);
        startNode(disks);
        try (AdminClient admin =
                HostCertificate.select(plan.security(), supernodes).connect(TIMEOUT, null)) {
            mount();
            SetupSummary summary = new SetupSummary(admin, out);
            summary.printResilience(Optional.of(nodeAddress()));
            summary.scheduleSnapshots();
            summary.printBackupAdvice();
            summary.printConsole();
            summary.printJoinCommands(Objects.toString(mountPoint, ""));
        }
        printMountHint();
    }

    /** Obtains the certificates and sets up the services for the roles that a token grants. */
    public void join(JoinToken token, ClusterChoice cluster) throws IOException {
        boolean stores = token.roles().contains(Role.NODE);
        requireApplicableOptions(token, cluster);
        if (stores || token.roles().contains(Role.SUPERNODE)) {
            requireUsableData();
        }
        SharedDirectory.create(plan.security().path());
        Enrollment.enrollMissing(
                token, plan.security(), plan.name(), SupernodeOffer.ACCEPT, encryption.obstacle(token.roles()), out);
        boolean runsSupernode = token.roles().contains(Role.SUPERNODE)
                || (stores && plan.security().has(Role.SUPERNODE));
        if (runsSupernode && Files.notExists(plan.supernodeFile())) {
            encryption.requireSuitable(Role.SUPERNODE);
            key.prepare(supernode);
        }
        if (stores && Files.notExists(plan.nodeFile())) {
            encryption.requireSuitable(Role.NODE);
        }
        List<String> supernodes = Enrollment.currentSupernodes(token, plan.security());
        if (!plan.disks().isEmpty() && Files.notExists(plan.nodeFile())) {
            requireAcceptableDisks(supernodes);
        }
        // A supernode host must be able to administer the system when the other hosts are gone.
        List<String> known = Stream.concat(
                        supernodes.stream(), Stream.of(plan.supernode()).filter(own -> runsSupernode))
                .distinct()
                .toList();
        String nodeText = stores && Files.notExists(plan.nodeFile()) ? nodeText(cluster, supernodes, known) : "";
        files.write(plan.clientFile(), plan.clientText(known));
        if (runsSupernode) {
            write(supernode, plan.joiningSupernodeText() + key.yaml());
            encryption.warnOfExposedKey();
            if (starts) {
                services.start(supernode);
                addSupernode(supernodes);
            }
        }
        if (stores) {
            write(node, nodeText);
            List<DiskConfig> disks = configureDisks();
            if (starts) {
                startNode(disks);
            }
        }
        mount();
        if (starts && (stores || runsSupernode)) {
            try (AdminClient admin =
                    new AdminClient(known, TIMEOUT, plan.security().open(stores ? Role.NODE : Role.SUPERNODE))) {
                GetStatusReply status = new SetupSummary(admin, out)
                        .printResilience(stores ? Optional.of(nodeAddress()) : Optional.empty());
                out.println(SetupSummary.nextStep(status));
            }
        }
        if (token.roles().contains(Role.MOUNT)) {
            printMountHint();
        }
    }

    private void requireApplicableOptions(JoinToken token, ClusterChoice cluster) {
        if (mountPoint != null && !token.roles().contains(Role.MOUNT)) {
            throw CommandFailure.usage(
                    "--mount: the token does not grant the role mount (expected: a token from dbfs token create --role mount)");
        }
        if (!token.roles().contains(Role.NODE)
                && (cluster.isGiven() || !plan.disks().isEmpty())) {
            throw CommandFailure.usage(
                    (cluster.isGiven() ? cluster.option() : "--disk")
                            + ": the token does not grant the role node (expected: a token from dbfs token create --role node,mount)");
        }
        if (cluster.isGiven() && Files.exists(plan.nodeFile())) {
            String current = NodeSettings.read(plan.nodeFile()).self().cluster();
            if (!current.equals(cluster.name())) {
                throw CommandFailure.usage(cluster.option() + ": this host already belongs to cluster " + current
                        + "; to move it, run dbfs leave first");
            }
        }
    }

    private void requireAcceptableDisks(List<String> supernodes) throws IOException {
        try (AdminClient admin =
                new AdminClient(supernodes, TIMEOUT, plan.security().open(Role.NODE))) {
            GetStatusReply status = admin.statusFromLeader();
            if (!HostDisks.supportsFurtherDisks(status)) {
                throw CommandFailure.failed(
                        "--disk requires a finalized upgrade; run `dbfs upgrade finalize`, and repeat the command");
            }
            HostDisks.requireSameSystem(plan.disks(), status.getSystemId());
        }
    }

    private void requireUsableData() throws IOException {
        if (Files.notExists(plan.supernodeFile())) {
            HostServices.requireUsable(supernode, plan.data().resolve("supernode"));
        }
        if (Files.notExists(plan.nodeFile())) {
            HostServices.requireUsable(node, plan.nodeData());
            DiskArgument.requireUsable(
                    plan.disks(), node, List.of(plan.nodeData(), plan.data().resolve("supernode")));
        }
    }

    private void write(ServiceFile service, String text) throws IOException {
        files.write(service.path(), text);
        services.prepare(service);
    }

    private List<DiskConfig> configureDisks() throws IOException {
        Path data = node.data().orElseThrow();
        if (!plan.disks().isEmpty()
                && node.disks().isEmpty()
                && Files.notExists(data.resolve(DataDirectory.LOCK_FILE))) {
            HostDisks.mark(data);
        }
        return plan.disks().isEmpty()
                ? List.of()
                : new HostDisks(plan.config(), out)
                        .configure(new StorageProcess(node, out), plan.disks(), null, List.of());
    }

    private void startNode(List<DiskConfig> disks) throws IOException {
        services.start(node);
        if (!disks.isEmpty()) {
            StorageProcess process = new StorageProcess(node, out);
            try (AdminClient admin = process.connect()) {
                process.awaitInService(admin, disks);
            }
        }
    }

    private String nodeAddress() {
        return NodeSettings.read(plan.nodeFile()).self().address().api();
    }

    /** Returns the configuration of a new node, after checking its cluster against those of the system. */
    private String nodeText(ClusterChoice cluster, List<String> supernodes, List<String> known) throws IOException {
        int replicas = LeaderSettings.DEFAULTS.replicas();
        try (AdminClient admin =
                new AdminClient(supernodes, QUERY_TIMEOUT, plan.security().open(Role.NODE))) {
            // A new leader does not know the number of replicas until the nodes have reported.
            if (cluster.isGiven()
                    && !Polling.await(() -> !admin.statusFromLeader().getPartial(), TIMEOUT)) {
                throw CommandFailure.unavailable("not all nodes have reported to the supernode; repeat the command");
            }
            List<ClusterStatus> clusters = admin.clusters();
            cluster.requirePossible(clusters);
            replicas = cluster.replicas(clusters);
        } catch (CommandFailure failure) {
            if (cluster.isGiven()) {
                throw failure;
            }
            LOG.warn("assuming {} replicas, because the status is not available: {}", replicas, failure.getMessage());
        }
        return plan.nodeText(cluster, known, replicas);
    }

    /**
     * Uses the certificate of the new process, which permits this call, because the host may have no administrator
     * certificate.
     */
    private void addSupernode(List<String> supernodes) throws IOException {
        String address = SupernodeSettings.read(plan.supernodeFile()).self().apiAddress();
        try (AdminClient admin =
                new AdminClient(supernodes, TIMEOUT, plan.security().open(Role.SUPERNODE))) {
            admin.supernodes().add(address);
        }
        out.println("added    " + address + " to the supernode; see: " + Launcher.command() + " supernode list");
    }

    private void mount() throws IOException {
        Path directory = mountPoint;
        if (directory != null) {
            SharedDirectory.create(Objects.requireNonNullElse(directory.getParent(), directory));
            new PersistentMountSetup(directory, out)
                    .run(Optional.empty(), List.of(), (source, options) -> HostMounts.plan(source, directory, options));
        }
    }

    private void printMountHint() {
        if (mountPoint == null) {
            out.println(
                    "To mount the filesystem on this host: " + Launcher.command() + " mount /mnt/dbfs --persistent");
        }
    }
}
