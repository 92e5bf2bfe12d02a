package io.dbfs.bench;

import static io.dbfs.bench.DataSize.megabytes;

import io.dbfs.services.client.FilesClient;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Copies whole files through gateways, through the mount and on the local disk. */
final class ServicesExperiment {
    private static final int MESSAGE_BYTES = 512 << 10;
    private static final int LARGE_MESSAGE_BYTES = 2 << 20;
    private static final String NAME = "copied";
    /** CPU time is counted in ticks of 10 ms, which are too coarse for less data. */
    private static final double GIBIBYTES_MIN = 0.1;

    private final MeasuredSystem system;
    private final Workspace workspace;
    private final BenchOptions options;
    private final Report report;
    private final Path source;
    private final Route mount;
    private final Route local;
    private final List<Load> sizes;

    /** A way to copy, with the seconds that another system reported for the default loads. */
    private record Route(String label, FileStorage storage, List<Double> reported) {}

    /** Each of several concurrent clients copies its files one after another. */
    private record Load(String label, long fileBytes, int clients, int files) {}

    private interface Copy {
        double seconds(FileStorage storage, Load load) throws IOException;
    }

    ServicesExperiment(MeasuredSystem system, Workspace workspace, BenchOptions options, Report report)
            throws IOException {
        this.system = system;
        this.workspace = workspace;
        this.options = options;
        this.report = report;
        source = workspace.newDirectory().resolve("source");
        mount = new Route("through the mount", new FileStorage.InDirectory(system.directory()), List.of());
        local = new Route("cp on the local disk", new FileStorage.InDirectory(workspace.newDirectory()), List.of());
        List<DataSize> all = List.of(megabytes(10), megabytes(100), megabytes(500), DataSize.LARGEST);
        sizes = options.sizes(all.subList(0, 2), all).stream()
                .map(size -> new Load(size.label(), size.bytes(), 1, 1))
                .toList();
    }

    void runWithOneReplica() throws IOException {
        FileStorage gateway = connect(system.startGateway("gateway", ""), MESSAGE_BYTES);
        List<Route> routes = List.of(route("one copy", gateway, 0.06, 3.9, 7.2, 126), mount, local);
        warmUp(routes);
        measure("one copy: upload", routes, sizes, () -> {}, this::upload);
    }

    void run() throws IOException {
        String uncached = "download_cache: 0B\n";
        String serial = uncached + "fetch_parallel: 1\n";
        String address = system.startGateway("parallel", uncached);
        FileStorage parallel = connect(address, MESSAGE_BYTES);
        FileStorage streaming = connect(system.startGateway("streaming", serial), MESSAGE_BYTES);
        FileStorage storing = connect(system.startGateway("storing", serial + "stream: false"), MESSAGE_BYTES);
        // A file may take 25 % of the cache, which is enough for the largest default size.
        FileStorage caching = connect(system.startGateway("caching", "download_cache: 8GiB", "-Xmx3g"), MESSAGE_BYTES);

        List<Route> uploads = List.of(
                route("two copies", parallel, 0.07, 6.3, 13.9, 160),
                route("two copies, without streaming", storing, 1, 7, 18.1, 280),
                route("two copies, messages of 2 MB", connect(address, LARGE_MESSAGE_BYTES), 1.2, 7.8, 22, 312),
                mount,
                local);
        warmUp(uploads);
        report.note(
                "The reported times are fixed reference values of another system and host, and are not comparable.");
        measure("upload", uploads, sizes, () -> {}, this::upload);

        List<Route> downloads = List.of(
                route("streaming", streaming, 5.6, 13, 28, 160),
                route("without streaming", storing, 8.2, 17, 140, 323),
                route("parallel fetch", parallel, 5.6, 11.2, 22, 144),
                route("cached", caching, 4.7, 11.3, 22, 124),
                mount,
                local);
        BenchSteps.Action store = () -> {
            mount.storage().put(source, storedName());
            local.storage().put(source, storedName());
            download(caching);
        };
        measure("download", downloads, sizes, store, (storage, load) -> download(storage));

        DataSize size = options.size(megabytes(20), megabytes(500));
        measureClients(size.label() + " each", route("gateway", parallel, 8.9, 9.2), size.bytes(), 1);
        measureClients("100 files of 4 KiB each", route("gateway", parallel, 27, 28), 4096, 100);
    }

    private Route route(String label, FileStorage storage, double... reported) {
        boolean hasDefaultSizes = sizes.size() > 1;
        return new Route(
                label,
                storage,
                hasDefaultSizes ? Arrays.stream(reported).boxed().toList() : List.of());
    }

    private FileStorage connect(String address, int messageBytes) throws IOException {
        return workspace.own(new FileStorage.AtGateway(
                new FilesClient(List.of(address), "0:0", Duration.ofSeconds(30), messageBytes)));
    }

    private void warmUp(List<Route> routes) throws IOException {
        Load load =
                new Load("warm-up", options.size(megabytes(100), megabytes(100)).bytes(), 1, 3);
        Transfer.upload(source, load.fileBytes());
        for (Route route : routes) {
            BenchSteps.run("warming up: " + route.label(), () -> upload(route.storage(), load));
        }
    }

    private void measureClients(String title, Route gateway, long fileBytes, int files) throws IOException {
        List<Load> loads =
                List.of(new Load("1 client", fileBytes, 1, files), new Load("10 at once", fileBytes, 10, files));
        measure(title, List.of(gateway, mount, local), loads, () -> {}, this::upload);
    }

    private void measure(String title, List<Route> routes, List<Load> loads, BenchSteps.Action prepare, Copy copy)
            throws IOException {
        List<Cost> costs = routes.stream().map(Cost::new).toList();
        for (Load load : loads) {
            Transfer.upload(source, load.fileBytes());
            prepare.run();
            for (int round = 0; round < options.rounds(3, 3); round++) {
                for (Cost cost : Comparison.order(costs, round)) {
                    BenchSteps.run(
                            title + ": " + load.label() + ", " + cost.route.label(), () -> cost.measure(copy, load));
                }
            }
        }
        costs.forEach(cost -> report.copies.add(cost.row(title + ", seconds (reported)")));
    }

    private double upload(FileStorage storage, Load load) throws IOException {
        double seconds = BenchSteps.inParallel(load.clients(), client -> {
            for (int file = 0; file < load.files(); file++) {
                storage.put(source, NAME + (client * load.files() + file));
            }
        });
        for (int file = 0; file < load.clients() * load.files(); file++) {
            storage.remove(NAME + file);
        }
        return seconds;
    }

    private String storedName() throws IOException {
        return "stored-" + Files.size(source);
    }

    private double download(FileStorage storage) throws IOException {
        BenchHost.dropCaches();
        Path copy = source.resolveSibling(NAME);
        String name = storedName();
        double seconds = BenchSteps.inParallel(1, client -> storage.get(name, copy));
        if (Files.mismatch(source, copy) >= 0) {
            throw new IOException("the downloaded file differs from the uploaded one");
        }
        Files.delete(copy);
        return seconds;
    }

    /** The measurements of one route. */
    private final class Cost {
        private final Route route;
        private final Map<String, Samples> seconds = new LinkedHashMap<>();
        private double cpuSeconds;
        private double gibibytes;

        Cost(Route route) {
            this.route = route;
        }

        void measure(Copy copy, Load load) throws IOException {
            double before = totalCpuSeconds();
            seconds.computeIfAbsent(load.label(), label -> new Samples()).add(copy.seconds(route.storage(), load));
            cpuSeconds += totalCpuSeconds() - before;
            gibibytes += (double) load.fileBytes() * load.clients() * load.files() / DataSize.GIBIBYTE.bytes();
        }

        /** Counts DBFS and the client, but not this thread, which only prepares and verifies the copies. */
        private double totalCpuSeconds() {
            double thisThread = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e9;
            return BenchHost.cpuSeconds(system)
                    + BenchHost.cpuSeconds(ProcessHandle.current().pid())
                    - thisThread;
        }

        Report.Copies row(String table) {
            return new Report.Copies(
                    table,
                    route.label(),
                    List.copyOf(seconds.keySet()),
                    seconds.values().stream().map(Samples::median).toList(),
                    route.reported(),
                    gibibytes < GIBIBYTES_MIN ? Double.NaN : cpuSeconds / gibibytes);
        }
    }
}
