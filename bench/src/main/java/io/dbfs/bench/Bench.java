package io.dbfs.bench;

import com.google.common.util.concurrent.Uninterruptibles;
import io.dbfs.bench.MeasuredSystem.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Starts the systems that the selected experiments need, runs the experiments, and prints the report. */
final class Bench {
    private static final int FAILED = 1;
    private static final int WRONG_USAGE = 2;
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(5);

    private final Path scripts;
    private final BenchOptions options;
    private final Workspace workspace;
    private final Report report;
    private final Layout layout;
    private volatile boolean interrupted;

    private Bench(Path scripts, BenchOptions options, Workspace workspace, Report report) {
        this.scripts = scripts;
        this.options = options;
        this.workspace = workspace;
        this.report = report;
        layout = Layout.of(options);
    }

    /** The first argument is the directory {@code scripts} of the checkout, and the others are the user's. */
    public static void main(String[] arguments) {
        System.exit(run(Path.of(arguments[0]), List.of(arguments).subList(1, arguments.length)));
    }

    private static int run(Path scripts, List<String> arguments) {
        if (arguments.contains("-h") || arguments.contains("--help")) {
            System.out.print(BenchOptions.usage());
            return 0;
        }
        BenchOptions options;
        try {
            options = new BenchOptions(arguments);
        } catch (IllegalArgumentException e) {
            System.err.println("bench: " + e.getMessage());
            return WRONG_USAGE;
        }
        return new Bench(scripts, options, new Workspace(options.data), new Report()).runUntilInterrupted();
    }

    /** A signal only cancels the wait for the experiments, so every run reports and cleans up in the same way. */
    private int runUntilInterrupted() {
        FutureTask<Boolean> experiments = new FutureTask<>(() -> {
            measure();
            return true;
        });
        CountDownLatch finished = new CountDownLatch(1);
        Runnable onSignal = () -> {
            interrupted = true;
            experiments.cancel(false);
            if (!Uninterruptibles.awaitUninterruptibly(finished, CLEANUP_TIMEOUT)) {
                ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
                System.err.printf("bench: the cleanup timed out; unmount and remove %s/dbfs-bench-*%n", options.data);
            }
        };
        Runtime.getRuntime().addShutdownHook(new Thread(onSignal, "bench-signal"));
        try (workspace) {
            BenchSteps.execute(experiments);
            awaitAndReport(experiments);
            return 0;
        } catch (IOException | ExecutionException | CancellationException e) {
            Throwable cause = e instanceof ExecutionException ? Objects.requireNonNull(e.getCause()) : e;
            // Ctrl-C also reaches the child processes, whose failure can arrive before the signal.
            System.err.println("bench: " + (interrupted ? "interrupted" : BenchSteps.describe(cause)));
            return FAILED;
        } finally {
            finished.countDown();
        }
    }

    private void awaitAndReport(Future<Boolean> experiments) throws IOException, ExecutionException {
        boolean complete = false;
        try {
            Uninterruptibles.getUninterruptibly(experiments);
            complete = true;
        } finally {
            workspace.freeze();
            BenchSteps.stopAll();
            if (!complete) {
                report.note("The run is incomplete: figures may be missing or have fewer rounds.");
            }
            System.out.print(ReportText.of(report));
            if (options.json.isPresent()) {
                Files.writeString(options.json.get(), ReportJson.of(report));
            }
        }
    }

    private void measure() throws IOException {
        if (!BenchHost.canDropCaches()) {
            report.note("Cold reads may come from memory, because only root can drop the page cache.");
        }
        if (options.mounted.isPresent()) {
            report.note("Cold workloads may use the caches of the existing mount, which are not emptied.");
        }
        if (options.delayMillis.isPresent()) {
            String link = System.getenv("DBFS_BENCH_LINK");
            if (link == null) {
                throw new IOException("--delay: the network is not delayed; start the driver with scripts/bench");
            }
            report.note("Network delay: %d ms in each direction. DBFS: %s", options.delayMillis.get(), link);
        }
        if (!options.mountOptions.isEmpty()) {
            report.note("Options of the DBFS mounts: %s", String.join(",", options.mountOptions));
        }
        if (options.experiments.stream().anyMatch(Experiment::sharesSystems)) {
            measureSharedSystems();
        }
        for (Experiment experiment : options.experiments) {
            if (!experiment.sharesSystems()) {
                workspace.clear();
                BenchSteps.run(experiment.id(), BenchSteps.EXPERIMENT_TIMEOUT, () -> measureOwnSystem(experiment));
            }
        }
    }

    private void measureSharedSystems() throws IOException {
        // The peers start first, because missing privileges or packages should fail the run at once.
        List<Side> sides = new ArrayList<>();
        for (Peer.Kind kind : options.peers) {
            Path home = workspace.newDirectory();
            Peer peer = workspace.own(new Peer(kind, scripts.resolve("lib/bench-peer"), home, options.delayMillis));
            BenchSteps.run("starting " + peer.name(), () -> report.note("%s", peer.awaitMounted()));
            sides.add(peer);
        }
        if (options.baselineLauncher.isPresent()) {
            sides.add(0, start("baseline", options.baselineLauncher.get(), layout));
        }
        sides.add(
                0,
                options.mounted.isPresent()
                        ? new Side.Existing("DBFS", workspace.newDirectoryIn(options.mounted.get()))
                        : start("DBFS", layout));
        sides.add(local());

        compare(options.mounted.map(Path::toString).orElse("two copies"), sides, options.experiments);
        if (options.experiments.contains(Experiment.PROGRAMS)) {
            BenchSteps.run("programs", BenchSteps.EXPERIMENT_TIMEOUT, () -> measurePrograms(sides));
        }
        if (options.experiments.contains(Experiment.LOCK_TURNS)) {
            LockTurnsExperiment.run(sides, options, report);
        }
        // This comes last, because restarted processes are slow until their JVMs have warmed up.
        if (options.experiments.contains(Experiment.FAILOVER)) {
            List<MeasuredSystem> systems = sides.stream()
                    .filter(MeasuredSystem.class::isInstance)
                    .map(MeasuredSystem.class::cast)
                    .toList();
            FailoverExperiment.run(systems, options.kills(), report);
        }
    }

    private void compare(String suite, List<Side> sides, Set<Experiment> experiments) throws IOException {
        Comparison comparison = new Comparison(suite, sides, report);
        FileWorkloads workloads = new FileWorkloads(comparison, options);
        workloads.warmUp();
        for (Experiment experiment : experiments) {
            Experiment.Workload workload = experiment.workload;
            if (workload != null) {
                comparison.repeat(options.rounds(), () -> workload.run(workloads));
            }
        }
        for (Map.Entry<String, Long> process : sides.get(0).processes().entrySet()) {
            long pid = process.getValue();
            report.memory.add(new Report.Memory(
                    suite, process.getKey(), BenchHost.residentMebibytes(pid), BenchHost.peakMebibytes(pid)));
        }
    }

    private void measurePrograms(List<Side> sides) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(scripts + "/benchmarks/workloads", "--rounds", Integer.toString(options.rounds())));
        sides.forEach(side -> command.add(side.name() + "=" + side.directory()));
        report.note("%s", BenchHost.run(BenchHost.onHostNetwork(command.toArray(String[]::new))));
    }

    private void measureOwnSystem(Experiment experiment) throws IOException {
        switch (experiment) {
            case ONECOPY ->
                compare(
                        "one copy",
                        List.of(start("DBFS", layout.withOneReplica()), local()),
                        Set.of(Experiment.TRANSFER));
            case COHERENCE -> CoherenceExperiment.run(start("DBFS", layout), options, report);
            case SERVICES -> {
                services(layout.withOneReplica()).runWithOneReplica();
                workspace.clear();
                services(layout).run();
            }
            case TLS ->
                new OverheadExperiment(
                                start("TLS", layout.withTls(true)),
                                start("plain", layout.withTls(false)),
                                options,
                                report)
                        .tls();
            case METRICS ->
                new OverheadExperiment(start("metrics", layout.withMetrics()), start("none", layout), options, report)
                        .metrics();
            case KEEPER -> KeeperExperiment.run(start("DBFS", layout), options, report);
            case MANY_DISKS -> disks().many();
            case SLOW_DISKS -> disks().slow(scripts.resolve("lib/slow-disk"));
            case BACKUP_RATES -> new BackupExperiment(start("DBFS", layout), options, report).rates();
            case BACKUP_INCREMENTAL -> new BackupExperiment(start("DBFS", layout), options, report).incremental();
            case QUOTA_RATES -> quotas().rates(options.rounds(1, 5));
            case QUOTA_OVERSHOOT -> quotas().overshoot();
            case QUOTA_INDEX -> quotas().index(options.files(10_000, 200_000));
            case SNAPSHOT_PAUSE -> {
                snapshots(layout).pause("1 cluster");
                workspace.clear();
                snapshots(layout.withSingleNodeClusters(8)).pause("8 clusters of one node");
            }
            case SNAPSHOT_RATES -> snapshots(layout).rates(options.rounds(1, 5));
            case SNAPSHOT_LISTING -> snapshots(layout).listing();
            case SNAPSHOT_COMMITS -> snapshots(layout).commits(options.files(10_000, 1_000_000));
            default -> throw new IllegalStateException(experiment.id() + " has no system of its own");
        }
    }

    /** The Java client can choose the size of its messages only without TLS. */
    private ServicesExperiment services(Layout wanted) throws IOException {
        return new ServicesExperiment(start("DBFS", wanted.withTls(false)), workspace, options, report);
    }

    private DisksExperiment disks() {
        return new DisksExperiment((name, disks) -> start(name, layout.withDisks(disks)), workspace, options, report);
    }

    private QuotaExperiment quotas() throws IOException {
        return new QuotaExperiment(start("DBFS", layout.withMetrics()), report);
    }

    private SnapshotExperiment snapshots(Layout wanted) throws IOException {
        return new SnapshotExperiment(start("DBFS", wanted.withMetrics()), report);
    }

    private Side local() throws IOException {
        return new Side.Existing("local", workspace.newDirectory());
    }

    private MeasuredSystem start(String name, Layout wanted) throws IOException {
        return start(name, scripts.resolve("dbfs"), wanted);
    }

    private MeasuredSystem start(String name, Path launcher, Layout wanted) throws IOException {
        Path home = workspace.newDirectory();
        MeasuredSystem system = workspace.own(new MeasuredSystem(name, launcher, home, wanted, options.mountOptions));
        BenchSteps.run("starting " + name, system::start);
        return system;
    }
}
