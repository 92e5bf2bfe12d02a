package io.dbfs.bench;

import static io.dbfs.bench.DataSize.mebibytes;
import static io.dbfs.bench.DataSize.megabytes;

import io.dbfs.common.FileTrees;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.stream.Stream;

/** The workloads that run on any filesystem. Each method is one round, and starts in empty directories. */
final class FileWorkloads {
    private static final String OPS = "ops/s";
    private static final String FILES = "files/s";
    private static final int BLOCK_BYTES = 4096;
    private static final int LOCK_SECONDS_MAX = 5;
    private static final int APPEND_SECONDS_MAX = 5;
    private static final int TREE_DIRECTORIES = 180;
    private static final int FILES_PER_CLIENT = 100;

    private final Comparison comparison;
    private final BenchOptions options;
    private final int files;
    private final int operations;

    FileWorkloads(Comparison comparison, BenchOptions options) {
        this.comparison = comparison;
        this.options = options;
        files = options.files(1_000, 5_000);
        operations = options.operations(2_000, 10_000);
    }

    /** A JVM that has just started is ten times slower. The peers have none, so they need no warm-up. */
    void warmUp() throws IOException {
        comparison.repeat(
                1,
                () -> comparison.onEach("warming up", side -> {
                    if (!(side instanceof Peer)) {
                        warmUp(side);
                    }
                }));
    }

    private void warmUp(Side side) throws IOException {
        Path directory = side.directory();
        int count = Math.min(3_000, options.operations(3_000, 3_000));
        Transfer.upload(
                large(directory), options.size(mebibytes(256), mebibytes(256)).bytes());
        RandomAccess.overwriteAndSync(large(directory), count);
        SmallFiles.write(directory, count);
        side.evict();
        RandomAccess.read(large(directory), count);
        Transfer.read(large(directory), Transfer.LARGE_REQUEST_BYTES);
        SmallFiles.read(directory, count);
        SmallFiles.rename(directory, count);
        SmallFiles.create(directory, count);
        SmallFiles.stat(directory, count);
    }

    void headline() throws IOException {
        DataSize size = options.size(megabytes(100), megabytes(500));
        comparison.measureTransfer(
                "headline-write",
                "Sequential write of a " + size.label() + " file, with fsync",
                size.bytes(),
                directory -> Transfer.upload(large(directory), size.bytes()));
        comparison.emptyCaches();
        comparison.measureTransfer(
                "headline-read",
                "Sequential read of a " + size.label() + " file",
                size.bytes(),
                directory -> Transfer.download(large(directory), size.bytes()));
        comparison.emptyCaches();
        comparison.measure("headline-random-read", "Random 4 KiB reads", "IOPS", this::readRandomly);
        comparison.measure(
                "headline-overwrite",
                "4 KiB overwrites, each with fsync",
                "IOPS",
                directory -> RandomAccess.overwriteAndSync(large(directory), options.operations(500, 2_000)));
        comparison.measure(
                "headline-create",
                "File creation",
                FILES,
                directory -> SmallFiles.create(Files.createDirectory(directory.resolve("created")), files));
    }

    void transfer() throws IOException {
        List<DataSize> sizes = options.sizes(
                List.of(megabytes(10), megabytes(100), DataSize.GIBIBYTE),
                List.of(megabytes(10), megabytes(100), megabytes(500), DataSize.GIBIBYTE, DataSize.LARGEST));
        for (DataSize size : sizes) {
            comparison.measureTransfer(
                    "upload-" + size.id(),
                    "upload " + size.label() + ", fsync",
                    size.bytes(),
                    directory -> Transfer.upload(directory.resolve(size.id()), size.bytes()));
        }
        comparison.emptyCaches();
        for (DataSize size : sizes) {
            comparison.measureTransfer(
                    "download-" + size.id(),
                    "download " + size.label() + ", cold",
                    size.bytes(),
                    directory -> Transfer.download(directory.resolve(size.id()), size.bytes()));
        }
    }

    void access() throws IOException {
        long bytes = options.size(mebibytes(64), mebibytes(256)).bytes();
        comparison.measure(
                "sequential-write-4KiB",
                "write in sequence, 4 KiB requests, fsync",
                "MB/s",
                directory -> Transfer.upload(large(directory), bytes, BLOCK_BYTES));
        comparison.measure("overwrite-fsync", "overwrite 4 KiB at random, fsync each", OPS, this::overwrite);
        comparison.measure(
                "random-write-4KiB",
                "write 4 KiB at random, fsync at the end",
                OPS,
                directory -> RandomAccess.write(large(directory), operations));
        comparison.emptyCaches();
        comparison.measure("random-read-4KiB-cold", "read 4 KiB at random, cold", OPS, this::readRandomly);
        comparison.measure(
                "sequential-read-4KiB",
                "read in sequence, 4 KiB requests",
                "MB/s",
                directory -> Transfer.read(large(directory), BLOCK_BYTES));
        comparison.measure("random-read-4KiB-warm", "read 4 KiB at random, read before", OPS, this::readRandomly);
    }

    void smallFiles() throws IOException {
        comparison.measure(
                "small-files",
                "create, write, close files of 4 KiB",
                FILES,
                directory -> SmallFiles.write(directory, files));
        comparison.emptyCaches();
        comparison.measure(
                "small-files-read",
                "open, read, close files of 4 KiB, cold",
                FILES,
                directory -> SmallFiles.read(directory, files));
    }

    void mediumFiles() throws IOException {
        List<MediumFiles> sets = Stream.of(64, 256, 1024)
                .flatMap(size -> Stream.of(1, 4)
                        .map(threads -> new MediumFiles(size, threads, Math.max(1, options.files(100, 400) / threads))))
                .toList();
        for (MediumFiles set : sets) {
            comparison.measure("medium-write-" + set.id(), "write " + set.label(), FILES, set::write);
        }
        comparison.emptyCaches();
        for (MediumFiles set : sets) {
            comparison.measure("medium-read-" + set.id(), "read " + set.label() + ", cold", FILES, set::readInOrder);
        }
        comparison.emptyCaches();
        for (MediumFiles set : sets) {
            comparison.measure(
                    "medium-shuffled-" + set.id(),
                    "read " + set.label() + ", cold, shuffled",
                    FILES,
                    set::readShuffled);
        }
    }

    void locks() throws IOException {
        comparison.measure("lock-unlock", "lock and unlock a file", OPS, directory -> {
            try (FileChannel file =
                    FileChannel.open(Files.createFile(directory.resolve("locked")), StandardOpenOption.WRITE)) {
                return Pace.atMost(
                        operations, LOCK_SECONDS_MAX, i -> file.lock().release());
            }
        });
    }

    void append() throws IOException {
        String line = "x".repeat(79) + "\n";
        comparison.measure("append", "open, append a line, close", OPS, directory -> {
            // A log is usually stored already, whereas a new file can still be in the memory of the mount.
            Path log = directory.resolve("log");
            Transfer.upload(log, BLOCK_BYTES, BLOCK_BYTES);
            return Pace.atMost(
                    operations, APPEND_SECONDS_MAX, i -> Files.writeString(log, line, StandardOpenOption.APPEND));
        });
    }

    void metadata() throws IOException {
        comparison.measure("create", "create empty files", OPS, directory -> SmallFiles.create(directory, files));
        comparison.emptyCaches();
        comparison.measure("list-long", "ls -l, cold", "entries/s", directory -> files / seconds(directory, "ls -l"));
        comparison.emptyCaches();
        comparison.measure("stat-cold", "stat, cold", OPS, directory -> SmallFiles.stat(directory, files));
        comparison.measure("stat-warm", "stat, again", OPS, directory -> SmallFiles.stat(directory, files));
        comparison.measure("list", "list the directory", "entries/s", SmallFiles::list);
        comparison.measure("rename", "rename", OPS, directory -> SmallFiles.rename(directory, files));
        comparison.measure("unlink", "unlink", OPS, directory -> SmallFiles.unlinkRenamed(directory, files));
        comparison.measure(
                "mkdir",
                "mkdir",
                OPS,
                directory -> Pace.all(files, i -> Files.createDirectory(directory.resolve("d" + i))));
        comparison.measure(
                "rmdir", "rmdir", OPS, directory -> Pace.all(files, i -> Files.delete(directory.resolve("d" + i))));
    }

    void synced() throws IOException {
        long bytes = options.size(mebibytes(64), mebibytes(64)).bytes();
        comparison.onEach("preparing a file", side -> Transfer.upload(large(side.directory()), bytes));
        for (int threads : List.of(1, 4)) {
            String suffix = threads == 1 ? ", 1 thread" : ", " + threads + " threads";
            int each = Math.max(1, options.operations(500, 2_000) / threads);
            comparison.measure(
                    "synced-overwrite-" + threads, "overwrite 4 KiB of one file, fsync" + suffix, OPS, directory -> {
                        DoubleAdder rate = new DoubleAdder();
                        BenchSteps.inParallel(
                                threads,
                                thread -> rate.add(RandomAccess.overwriteAndSync(large(directory), each, thread)));
                        return rate.sum();
                    });
            comparison.measure(
                    "synced-create-" + threads,
                    "write a new file, fsync" + suffix,
                    FILES,
                    directory -> threads
                            * each
                            / BenchSteps.inParallel(
                                    threads,
                                    thread -> SmallFiles.writeAndSync(
                                            Files.createTempDirectory(directory, "synced"), each)));
        }
    }

    void tree() throws IOException {
        int count = options.files(1_000, 3_000);
        Path source = Files.createTempDirectory(options.data, "dbfs-bench-");
        try {
            for (int i = 0; i < count; i++) {
                BenchSteps.checkInterrupt();
                Path parent = Files.createDirectories(source.resolve("tree/d" + i % TREE_DIRECTORIES));
                Files.write(parent.resolve("f" + i), new byte[BLOCK_BYTES]);
            }
            BenchHost.run("tar", "-cf", source + "/tree.tar", "-C", source.toString(), "tree");
            comparison.measure(
                    "tree-extract",
                    "tar -x of a tree",
                    FILES,
                    directory -> count
                            / Pace.seconds(() ->
                                    BenchHost.run("tar", "-xf", source + "/tree.tar", "-C", directory.toString())));
        } finally {
            FileTrees.delete(source);
        }
        comparison.emptyCaches();
        comparison.measure(
                "tree-find", "find in the tree, cold", FILES, directory -> count / seconds(directory, "find tree"));
        comparison.measure(
                "tree-remove", "rm -rf of the tree", FILES, directory -> count / seconds(directory, "rm -rf tree"));
    }

    void largeClients() throws IOException {
        DataSize size = options.size(megabytes(50), megabytes(500));
        for (int count : List.of(1, 10)) {
            comparison.measure(
                    "clients-upload-" + count,
                    "upload " + size.label() + " each, " + clients(count),
                    "MB/s",
                    directory ->
                            count * size.bytes() / 1e6 / LoadClient.UPLOAD.seconds(count, directory, size.bytes()));
        }
    }

    void smallClients() throws IOException {
        for (int count : List.of(1, 10)) {
            comparison.measure(
                    "clients-small-" + count,
                    FILES_PER_CLIENT + " files of 4 KiB each, " + clients(count),
                    FILES,
                    directory -> count
                            * FILES_PER_CLIENT
                            / LoadClient.SMALL_FILES.seconds(count, directory, FILES_PER_CLIENT));
        }
    }

    private static String clients(int count) {
        return count == 1 ? "1 client" : count + " clients, together";
    }

    private double readRandomly(Path directory) throws IOException {
        return RandomAccess.read(large(directory), operations);
    }

    private double overwrite(Path directory) throws IOException {
        return RandomAccess.overwriteAndSync(large(directory), operations);
    }

    private static double seconds(Path directory, String command) throws IOException {
        return Pace.seconds(
                () -> BenchHost.run("bash", "-c", "cd \"$0\" && " + command + " >/dev/null", directory.toString()));
    }

    static Path large(Path directory) {
        return directory.resolve("large");
    }
}
