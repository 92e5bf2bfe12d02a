package io.dbfs.commands;

import io.dbfs.common.Progress;
import io.dbfs.common.concurrent.DaemonThreads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Reads files once, so that they are in the caches of this host. Used once. */
public final class CacheWarmer {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int QUEUE_MAX = 1000;

    private final ThreadLocal<ByteBuffer> buffers =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BUFFER_BYTES));
    private final Progress.Step step;
    private final ThreadPoolExecutor readers;
    private final AtomicLong files = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();

    public CacheWarmer(int threads, Progress.Step step) {
        this.step = step;
        readers = new ThreadPoolExecutor(
                threads,
                threads,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(QUEUE_MAX),
                DaemonThreads.factory("warmup"),
                // If the queue is full, the scanning thread reads the file itself.
                new ThreadPoolExecutor.CallerRunsPolicy());
    }

    /** The files and bytes that were read, and the number of files and directories that could not be read. */
    public record Result(long files, long bytes, long failed) {}

    /** Bytes of all files in a tree. Reads their names and attributes, and so warms the caches of these. */
    public static long size(Path top) throws IOException {
        long[] sum = new long[1];
        Files.walkFileTree(top, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                sum[0] += attributes.isRegularFile() ? attributes.size() : 0;
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                return FileVisitResult.CONTINUE;
            }
        });
        return sum[0];
    }

    /** Reads a file, or all files in a directory and below. Symbolic links are not followed. */
    public Result run(Path top) throws IOException {
        try {
            Files.walkFileTree(top, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (attributes.isRegularFile()) {
                        readers.execute(() -> read(file));
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) {
                    failed.incrementAndGet();
                    return FileVisitResult.CONTINUE;
                }
            });
            readers.shutdown();
            // There is no deadline, because the tree may be large and the user can interrupt the command.
            while (!readers.awaitTermination(1, TimeUnit.MINUTES)) {
                step.add(0);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            readers.shutdownNow();
        }
        return new Result(files.get(), bytes.get(), failed.get());
    }

    private void read(Path file) {
        ByteBuffer buffer = buffers.get();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            for (int count = channel.read(buffer.clear()); count > 0; count = channel.read(buffer.clear())) {
                bytes.addAndGet(count);
                step.add(count);
            }
            files.incrementAndGet();
        } catch (IOException e) {
            failed.incrementAndGet();
        }
    }
}
