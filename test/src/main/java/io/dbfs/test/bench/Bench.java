package io.dbfs.test.bench;

import io.dbfs.rpc.host.FreePorts;
import io.dbfs.test.bench.files.FileCopies;
import io.dbfs.test.bench.files.LoadProcess;
import io.dbfs.test.bench.report.BenchProgress;
import io.dbfs.test.bench.report.Report;
import io.dbfs.test.bench.report.ReportJson;
import io.dbfs.test.bench.report.ReportText;
import io.dbfs.test.bench.side.Clients;
import io.dbfs.test.bench.side.Deployment;
import io.dbfs.test.bench.side.HostMemory;
import io.dbfs.test.bench.side.PageCache;
import io.dbfs.test.bench.side.PlainSide;
import io.dbfs.test.bench.side.Side;
import io.dbfs.test.bench.side.WarmUp;
import io.dbfs.test.bench.side.Workspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The benchmark's main program. */
final class Bench {
    private static final int FAILED = 1;
    private static final int WRONG_USAGE = 2;
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
    private static final Duration WORK_LIMIT = Duration.ofMinutes(15);
    private static final Duration SERVICES_LIMIT = Duration.ofMinutes(90);

    private final BenchOptions options;
    private final BenchProgress progress;
    private final PageCache pageCache;
    private final HostMemory memory;
    private final Map<String, Experiment> experiments;
    private final Report report = new Report();

    private Bench(BenchOptions options, BenchProgress progress) {
        this.options = options;
        this.progress = progress;
        pageCache = new PageCache(progress);
        memory = new HostMemory(JAVA);
        experiments = Experiments.of(options.quick(), new Clients(JAVA, System.getProperty("java.class.path")));
    }

    /** Arguments: the launcher, whether standard error is a terminal, then the user's. */
    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments)));
    }

    private static int run(List<String> arguments) {
        List<String> own = arguments.subList(2, arguments.size());
        if (own.contains("-h") || own.contains("--help")) {
            System.out.print(BenchOptions.USAGE);
            return 0;
        }
        BenchOptions options;
        try {
            options = BenchOptions.parse(Path.of(arguments.get(0)), own);
        } catch (IllegalArgumentException e) {
            System.err.println("bench: " + e.getMessage());
            return WRONG_USAGE;
        }
        BenchProgress progress =
                new BenchProgress(System.err, Boolean.parseBoolean(arguments.get(1)), System::nanoTime);
        try {
            new Bench(options, progress).measureAll();
            return 0;
        } catch (IOException | UncheckedIOException | AssertionError e) {
            // The harness reports a process that fails with an AssertionError.
            progress.end();
            System.err.println("bench: " + e.getMessage());
            return FAILED;
        }
    }

    private void measureAll() throws IOException {
        try (Workspace workspace = Workspace.create(options.data(), options.mounted())) {
            if (options.mounted().isPresent()) {
                Side side = new PlainSide(workspace.mounted(), pageCache);
                measure(options.mounted().get().toString(), side, workspace, experiments);
            } else {
                measureDeployments(workspace);
            }
        } finally {
            progress.end();
            System.out.print(ReportText.of(report));
        }
        if (options.json().isPresent()) {
            Files.writeString(options.json().get(), ReportJson.of(report));
        }
    }

    private void measureDeployments(Workspace workspace) throws IOException {
        FreePorts ports = new FreePorts(new SecureRandom());
        if (experiments.keySet().stream().anyMatch(options::wants)) {
            deployAndMeasure("two copies", 2, ports, workspace, experiments);
        }
        if (options.wants(Experiments.ONE_COPY)) {
            Map<String, Experiment> transfers = Map.of(Experiments.ONE_COPY, new TransferExperiment(options.quick()));
            deployAndMeasure("one copy", 1, ports, workspace, transfers);
        }
        if (options.wants(Experiments.COHERENCE)) {
            measureTwoMounts(ports, workspace);
        }
        if (options.wants(Experiments.SERVICES)) {
            measureServices(1, ports, workspace, ServicesExperiment::runOneCopy);
            measureServices(2, ports, workspace, ServicesExperiment::run);
        }
        if (options.wants(Experiments.TLS)) {
            measurePair(
                    Experiments.TLS,
                    Deployment::startSecured,
                    ports,
                    workspace,
                    (encrypted, plain) -> new TlsExperiment(encrypted, plain, report, progress, options.quick()).run());
        }
        if (options.wants(Experiments.METRICS)) {
            measurePair(
                    Experiments.METRICS,
                    Deployment::startWithMetrics,
                    ports,
                    workspace,
                    (scraped, plain) -> new MetricsExperiment(scraped, plain, report, progress, options.quick()).run());
        }
    }

    private void measureTwoMounts(FreePorts ports, Workspace workspace) throws IOException {
        String suite = "two mounts: seen on the other after";
        progress.step("starting a supernode, three nodes and two mounts");
        Path home = workspace.home().resolve("coherence");
        try (Deployment deployment = Deployment.start(options.launcher(), home, 2, pageCache, ports);
                Watchdog watchdog = new Watchdog(WORK_LIMIT)) {
            workspace.closeFirst(deployment);
            Path second = deployment.mountAgain("second");
            progress.step(suite);
            watchdog.within(suite, () -> {
                new CoherenceExperiment(suite, deployment.directory(), second, options.quick(), report).run();
                return true;
            });
            progress.step("two mounts in one directory");
            List<Path> leasing = List.of(deployment.mountAgain("ping"), deployment.mountAgain("pong"));
            List<Path> plain = List.of(
                    deployment.mountAgain("plain-ping", "leases=false"),
                    deployment.mountAgain("plain-pong", "leases=false"));
            watchdog.within(suite, () -> {
                PingPongExperiment.run(leasing, plain, options.quick(), report);
                return true;
            });
        }
    }

    /** Starts a system that has what is to be measured. */
    private interface SpecialStart {
        Deployment start(Path launcher, Path home, PageCache pageCache, FreePorts ports) throws IOException;
    }

    /** What is done with it and one without. */
    private interface PairRun {
        void run(Deployment special, Deployment plain) throws IOException;
    }

    private void measurePair(String name, SpecialStart start, FreePorts ports, Workspace workspace, PairRun run)
            throws IOException {
        progress.step(name + ": starting two systems of a supernode, three nodes and a mount");
        Path home = workspace.home().resolve(name);
        try (Deployment special = start.start(options.launcher(), home.resolve("with"), pageCache, ports);
                Deployment plain = Deployment.start(options.launcher(), home.resolve("without"), 2, pageCache, ports);
                Watchdog watchdog = new Watchdog(SERVICES_LIMIT)) {
            workspace.closeFirst(special);
            workspace.closeFirst(plain);
            watchdog.within(name, () -> {
                WarmUp.run(special.directory());
                WarmUp.run(plain.directory());
                run.run(special, plain);
                return true;
            });
        }
    }

    /** What is done with a system of its own. */
    private interface ServicesRun {
        void run(ServicesExperiment experiment) throws IOException;
    }

    private void measureServices(int replicas, FreePorts ports, Workspace workspace, ServicesRun run)
            throws IOException {
        progress.step("services: starting a supernode, three nodes and a mount");
        Path home = workspace.home().resolve("services-" + replicas);
        try (Deployment deployment = Deployment.start(options.launcher(), home, replicas, pageCache, ports);
                LoadProcess load = LoadProcess.start(JAVA, System.getProperty("java.class.path"));
                Watchdog watchdog = new Watchdog(SERVICES_LIMIT)) {
            workspace.closeFirst(deployment);
            Side local = new PlainSide(workspace.local(), pageCache);
            FileCopies copies = new FileCopies(deployment, local, load, progress);
            watchdog.within("services", () -> {
                run.run(new ServicesExperiment(deployment, workspace.local(), copies, report, options.quick()));
                return true;
            });
        }
    }

    private void deployAndMeasure(
            String suite, int copies, FreePorts ports, Workspace workspace, Map<String, Experiment> wanted)
            throws IOException {
        progress.step(suite + ": starting a supernode, three nodes and a mount");
        Path home = workspace.home().resolve("copies-" + copies);
        try (Deployment deployment = Deployment.start(options.launcher(), home, copies, pageCache, ports)) {
            workspace.closeFirst(deployment);
            measure(suite, deployment, workspace, wanted);
            deployment.reportMemory(suite, report);
        }
    }

    private void measure(String suite, Side dbfs, Workspace workspace, Map<String, Experiment> wanted)
            throws IOException {
        Side local = new PlainSide(workspace.local(), pageCache);
        try (Watchdog watchdog = new Watchdog(WORK_LIMIT)) {
            Comparison comparison = new Comparison(suite, dbfs, local, report, progress, watchdog, memory);
            comparison.unmeasured("warming up", WarmUp::run);
            for (Map.Entry<String, Experiment> experiment : wanted.entrySet()) {
                if (options.wants(experiment.getKey())) {
                    experiment.getValue().run(comparison);
                }
            }
        }
    }
}
