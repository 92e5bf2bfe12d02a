package io.dbfs.test.bench;

import io.dbfs.test.bench.report.BenchProgress;
import io.dbfs.test.bench.report.Report;
import io.dbfs.test.bench.side.Deployment;
import io.dbfs.test.bench.side.Scraper;
import io.dbfs.test.bench.workload.SmallFiles;
import io.dbfs.test.bench.workload.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** What metrics cost: the same work on two systems in turn, one whose processes are all scraped, one without metrics. */
final class MetricsExperiment {
    private static final String SUITE = "with metrics and without";
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Deployment scraped;
    private final Deployment plain;
    private final Report report;
    private final BenchProgress progress;
    private final int rounds;
    private final int files;

    MetricsExperiment(Deployment scraped, Deployment plain, Report report, BenchProgress progress, boolean quick) {
        this.scraped = scraped;
        this.plain = plain;
        this.report = report;
        this.progress = progress;
        // The difference is small.
        this.rounds = quick ? 3 : 15;
        this.files = quick ? 2_000 : 20_000;
    }

    void run() throws IOException {
        report.nameColumns(SUITE, "metrics", "none");
        SystemPair pair = new SystemPair(SUITE, scraped, plain, rounds, report, progress);
        try (Scraper scraper = Scraper.start(scraped.metrics(), INTERVAL)) {
            pair.compare("create", "create files of 4 KiB", "files", files, false, this::create);
            for (Deployment system : List.of(scraped, plain)) {
                double unused = SmallFiles.write(Files.createDirectory(small(system.directory())), files);
            }
            pair.compare("read", "read files of 4 KiB, cold", "files", files, true, this::read);
            scraper.requireScrapes();
        }
    }

    private double create(Path parent) throws IOException {
        Path directory = Files.createDirectory(parent.resolve("created"));
        double rate = SmallFiles.write(directory, files);
        Trees.empty(directory);
        Files.delete(directory);
        return rate;
    }

    private double read(Path parent) throws IOException {
        return SmallFiles.read(small(parent), files);
    }

    private static Path small(Path parent) {
        return parent.resolve("small");
    }
}
