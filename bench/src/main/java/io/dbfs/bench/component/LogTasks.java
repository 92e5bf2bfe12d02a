package io.dbfs.bench.component;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import io.dbfs.common.metrics.LatencyHistogram;
import io.dbfs.raft.jraft.storage.StorageFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** The Raft log beside JRaft's own, which is in RocksDB. Both are durable when an append returns. */
final class LogTasks implements Part {
    /** Of a command that creates a file. */
    private static final int SMALL_BYTES = 300;
    /** Of a command with the contents of a small file. */
    private static final int LARGE_BYTES = 32 << 10;
    /** Commands that arrive during a sync, with that many callers. */
    private static final int BATCH = 16;

    private static final int REOPENED_ENTRIES = 50_000;

    private final ExecutorService background = Executors.newSingleThreadExecutor();
    private final Path directory;
    private final LogAppender ours;
    private final LogAppender library;

    LogTasks(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        ours = new LogAppender(ours("log"));
        library = new LogAppender(library("log"));
        ours.age();
        library.age();
        for (Supplier<LogStorage> reopened : List.of(ours("reopened"), library("reopened"))) {
            try (LogAppender filled = new LogAppender(reopened)) {
                for (int i = 0; i < REOPENED_ENTRIES; i += BATCH) {
                    filled.append(BATCH, SMALL_BYTES);
                }
            }
        }
    }

    private Supplier<LogStorage> ours(String name) {
        String path = directory.resolve("segments-" + name).toString();
        return () -> new StorageFactory(
                        background, new LatencyHistogram(), new LocalSnapshotStorage(path, "", new RaftOptions()))
                .createLogStorage(path, new RaftOptions());
    }

    /** With JRaft's default options, among them a sync of each batch. */
    private Supplier<LogStorage> library(String name) {
        String path = directory.resolve("rocksdb-" + name).toString();
        return () -> new RocksDBLogStorage(path, new RaftOptions());
    }

    @Override
    public List<PairedTask> tasks() {
        return List.of(
                appending("append 1 entry of 300 B", 1, SMALL_BYTES),
                appending("append 16 entries of 300 B", BATCH, SMALL_BYTES),
                appending("append 1 entry of 32 KiB", 1, LARGE_BYTES),
                new PairedTask("read an entry", 1, ours::read, library::read),
                new PairedTask(
                        "open a log of 50 000 entries",
                        1,
                        () -> LogAppender.open(ours("reopened")).shutdown(),
                        () -> LogAppender.open(library("reopened")).shutdown()));
    }

    private PairedTask appending(String title, int entries, int bytes) {
        return new PairedTask(title, 1, () -> ours.append(entries, bytes), () -> library.append(entries, bytes));
    }

    @Override
    public void close() {
        ours.close();
        library.close();
        background.shutdown();
    }
}
