package io.dbfs.test.bench.files;

import io.dbfs.test.bench.files.LoadRequest.Action;
import io.dbfs.test.bench.report.BenchProgress;
import io.dbfs.test.bench.report.SecondsTable;
import io.dbfs.test.bench.side.ProcessFigures;
import io.dbfs.test.bench.side.Side;
import io.dbfs.test.bench.side.Watched;
import io.dbfs.test.bench.workload.Transfer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Times copies of whole files into and out of several storages, which take turns. */
public final class FileCopies {
    private static final double GIBIBYTE = 1 << 30;
    /** Processor time is counted in ticks of 10 ms, in which less would drown. */
    private static final double GIBIBYTES_MIN = 0.1;

    private final Side dbfs;
    private final Side local;
    private final LoadProcess load;
    private final BenchProgress progress;

    /**
     * @param dbfs whose processes' time is counted
     * @param local where sources and copies lie; the host's cached pages are dropped before each download
     */
    public FileCopies(Side dbfs, Side local, LoadProcess load, BenchProgress progress) {
        this.dbfs = dbfs;
        this.local = local;
        this.load = load;
        this.progress = progress;
    }

    /**
     * What is transferred.
     *
     * @param bytes of each file
     * @param clients that work at the same time
     * @param files of each client
     */
    public record Amount(String label, long bytes, int clients, int files, int rounds) {
        /** Of one round. */
        double gibibytes() {
            return bytes * clients * files / GIBIBYTE;
        }
    }

    /** One copy of an amount; returns seconds. */
    private interface Copy {
        double run(Way way, Amount amount) throws IOException;
    }

    private interface Preparation {
        void run(Amount amount) throws IOException;
    }

    /** What one way took so far. */
    private static final class Cost {
        private final List<Double> medians = new ArrayList<>();
        private List<Double> seconds = new ArrayList<>();
        private double cpuSeconds;
        private double gibibytes;
    }

    /** Copies local files into each storage, and removes them there. */
    public SecondsTable upload(String title, List<Way> ways, List<Amount> amounts) throws IOException {
        return measure(title, ways, amounts, this::makeSource, this::put, amount -> Files.delete(source(amount)));
    }

    /**
     * Copies files out of each storage.
     *
     * @param origins the ways by which the files get there
     */
    public SecondsTable download(String title, List<Way> ways, List<Way> origins, List<Amount> amounts)
            throws IOException {
        return measure(
                title,
                ways,
                amounts,
                amount -> {
                    makeSource(amount);
                    for (Way origin : origins) {
                        seconds(Action.PUT, origin, amount, source(amount));
                    }
                    for (Way way : ways) {
                        if (way.isCached() && way.measures(amount)) {
                            progress.step(title + ": " + amount.label() + ", filling the cache");
                            double unused = get(way, amount);
                        }
                    }
                },
                this::get,
                amount -> {
                    for (Way origin : origins) {
                        seconds(Action.REMOVE, origin, amount, source(amount));
                    }
                    Files.delete(source(amount));
                });
    }

    private SecondsTable measure(
            String title, List<Way> ways, List<Amount> amounts, Preparation before, Copy copy, Preparation after)
            throws IOException {
        List<Cost> costs = ways.stream().map(way -> new Cost()).toList();
        for (Amount amount : amounts) {
            before.run(amount);
            for (int turn = 0; turn < amount.rounds() * ways.size(); turn++) {
                // What one leaves to the disk slows the next, which is another one in each round.
                int at = (turn + turn / ways.size()) % ways.size();
                Way way = ways.get(at);
                if (!way.measures(amount)) {
                    costs.get(at).seconds.add(Double.NaN);
                    continue;
                }
                progress.step(title + ": " + amount.label() + ", " + way.label());
                double cpuBefore = cpuSeconds();
                costs.get(at).seconds.add(copy.run(way, amount));
                costs.get(at).cpuSeconds += cpuSeconds() - cpuBefore;
                costs.get(at).gibibytes += amount.gibibytes();
            }
            after.run(amount);
            costs.forEach(FileCopies::endColumn);
        }
        List<SecondsTable.Line> lines = new ArrayList<>();
        for (int i = 0; i < ways.size(); i++) {
            Way way = ways.get(i);
            Cost cost = costs.get(i);
            Optional<Double> cpuSeconds =
                    cost.gibibytes < GIBIBYTES_MIN ? Optional.empty() : Optional.of(cost.cpuSeconds / cost.gibibytes);
            lines.add(new SecondsTable.Line(way.label(), cost.medians, way.reported(), cpuSeconds));
        }
        return new SecondsTable(title, amounts.stream().map(Amount::label).toList(), lines);
    }

    private static void endColumn(Cost cost) {
        Collections.sort(cost.seconds);
        cost.medians.add(cost.seconds.get(cost.seconds.size() / 2));
        cost.seconds = new ArrayList<>();
    }

    private Path source(Amount amount) {
        return local.directory().resolve("source-" + amount.bytes());
    }

    private void makeSource(Amount amount) throws IOException {
        double unused = Transfer.upload(
                source(amount), amount.bytes(), (int) Math.min(amount.bytes(), Transfer.LARGE_REQUEST_BYTES));
    }

    private double put(Way way, Amount amount) throws IOException {
        double seconds = seconds(Action.PUT, way, amount, source(amount));
        seconds(Action.REMOVE, way, amount, source(amount));
        return seconds;
    }

    private double get(Way way, Amount amount) throws IOException {
        local.goCold();
        Path copy = local.directory().resolve("copy");
        double seconds = seconds(Action.GET, way, amount, copy);
        // What is fast because it is wrong must not win.
        if (Files.mismatch(source(amount), copy) >= 0) {
            throw new IOException(way.label() + ": other bytes than were stored");
        }
        Files.delete(copy);
        return seconds;
    }

    private double seconds(Action action, Way way, Amount amount, Path file) throws IOException {
        return load.seconds(new LoadRequest(
                action, way.storage(), file, "copied-" + amount.bytes(), amount.clients(), amount.files()));
    }

    /** Of DBFS and of the client. */
    private double cpuSeconds() throws IOException {
        double seconds = ProcessFigures.cpuSeconds(load.pid());
        for (Watched process : dbfs.processes()) {
            seconds += ProcessFigures.cpuSeconds(process.pid());
        }
        return seconds;
    }
}
