package io.dbfs.setup.diagnostics;

import io.dbfs.common.buffer.DirectIo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** Measures one directory, in files of its own that it deletes. Not thread-safe. */
final class BenchWorkloads {
    static final String WRITE = "write, MiB/s";
    static final String READ = "read, MiB/s";
    static final String CREATE = "small files written, 1/s";
    static final String OPEN = "small files read, 1/s";
    static final String SYNC = "4 KiB with fsync, ms";

    private static final int BLOCK_BYTES = 1 << 20;
    private static final int SMALL_BYTES = 4096;
    private static final int SYNCS = 50;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double NANOS_PER_MILLI = 1e6;

    private final Path directory;
    private final int blocks;
    private final int smallFiles;
    private final LongSupplier nanoTime;
    private final ByteBuffer block = DirectIo.allocate(BLOCK_BYTES, 1).get(0);

    /** A piece of work. */
    private interface Work {
        void run() throws IOException;
    }

    /**
     * @param directory new, for these files alone
     * @param blocks MiB of the large file
     */
    BenchWorkloads(Path directory, int blocks, int smallFiles, RandomGenerator random, LongSupplier nanoTime) {
        this.directory = directory;
        this.blocks = blocks;
        this.smallFiles = smallFiles;
        this.nanoTime = nanoTime;
        // Random bytes: a disk that compresses would look fast.
        byte[] bytes = new byte[BLOCK_BYTES];
        random.nextBytes(bytes);
        block.put(bytes);
    }

    /** All figures, by name. */
    Map<String, Double> measure() throws IOException {
        Map<String, Double> figures = new LinkedHashMap<>();
        Path large = directory.resolve("large");
        figures.put(WRITE, blocks / seconds(() -> write(large)));
        figures.put(READ, blocks / seconds(() -> read(large)));
        Files.delete(large);
        figures.put(CREATE, smallFiles / seconds(this::create));
        figures.put(OPEN, smallFiles / seconds(this::open));
        for (int file = 0; file < smallFiles; file++) {
            Files.delete(small(file));
        }
        figures.put(SYNC, seconds(this::sync) * NANOS_PER_SECOND / NANOS_PER_MILLI / SYNCS);
        return figures;
    }

    private double seconds(Work work) throws IOException {
        long started = nanoTime.getAsLong();
        work.run();
        return Math.max(1, nanoTime.getAsLong() - started) / NANOS_PER_SECOND;
    }

    private static void writeAll(FileChannel file, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
    }

    private void write(Path large) throws IOException {
        try (FileChannel file = FileChannel.open(large, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int written = 0; written < blocks; written++) {
                writeAll(file, block.duplicate().clear());
            }
            file.force(false);
        }
    }

    /** Reads the file, bypassing the page cache if the filesystem allows it. */
    private void read(Path large) throws IOException {
        FileChannel direct = DirectIo.open(large, StandardOpenOption.READ).orElse(null);
        try (FileChannel file = direct == null ? FileChannel.open(large, StandardOpenOption.READ) : direct) {
            ByteBuffer target = DirectIo.allocate(BLOCK_BYTES, 1).get(0);
            while (file.read(target.clear()) > 0) {
                // The data is not needed.
            }
        }
    }

    private Path small(int number) {
        return directory.resolve("small-" + number);
    }

    private void create() throws IOException {
        for (int number = 0; number < smallFiles; number++) {
            try (FileChannel file =
                    FileChannel.open(small(number), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                writeAll(file, block.duplicate().clear().limit(SMALL_BYTES));
            }
        }
    }

    private void open() throws IOException {
        for (int number = 0; number < smallFiles; number++) {
            Files.readAllBytes(small(number));
        }
    }

    private void sync() throws IOException {
        Path log = directory.resolve("synced");
        try (FileChannel file = FileChannel.open(log, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int record = 0; record < SYNCS; record++) {
                writeAll(file, block.duplicate().clear().limit(SMALL_BYTES));
                file.force(false);
            }
        }
        Files.delete(log);
    }
}
