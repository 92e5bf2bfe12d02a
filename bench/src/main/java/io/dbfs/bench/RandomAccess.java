package io.dbfs.bench;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** Requests of 4 KiB at aligned random offsets of a file. Each call uses the same offsets. */
final class RandomAccess {
    private static final int REQUEST_BYTES = 4096;
    private static final long SEED = 20261122;
    /** A slow filesystem gets fewer requests, so that it does not delay the run. */
    private static final double LIMIT_SECONDS = 15;

    private final FileChannel channel;
    private final SplittableRandom random;
    private final ByteBuffer buffer = Transfer.noise(REQUEST_BYTES);
    private final long blocks;

    private RandomAccess(FileChannel channel, int thread) throws IOException {
        random = new SplittableRandom(SEED + thread);
        this.channel = channel;
        blocks = channel.size() / REQUEST_BYTES;
    }

    /** Reads; returns requests per second. */
    static double read(Path file, int requests) throws IOException {
        try (FileChannel channel = FileChannel.open(file, READ)) {
            RandomAccess access = new RandomAccess(channel, 0);
            return Pace.atMost(requests, LIMIT_SECONDS, i -> access.readOne());
        }
    }

    /** Writes and fsyncs once at the end; returns requests per second. */
    static double write(Path file, int requests) throws IOException {
        try (FileChannel channel = FileChannel.open(file, WRITE)) {
            RandomAccess access = new RandomAccess(channel, 0);
            return Pace.all(requests, i -> {
                access.writeOne();
                if (i == requests - 1) {
                    channel.force(true);
                }
            });
        }
    }

    /** Writes and fsyncs after each request; returns requests per second. */
    static double overwriteAndSync(Path file, int requests) throws IOException {
        return overwriteAndSync(file, requests, 0);
    }

    /** Each thread number has its own sequence of offsets. */
    static double overwriteAndSync(Path file, int requests, int thread) throws IOException {
        return overwriteWithin(file, requests, thread, LIMIT_SECONDS);
    }

    /** Has no time limit, for callers that divide by the number of requests. */
    static double overwriteAndSyncAll(Path file, int requests) throws IOException {
        return overwriteWithin(file, requests, 0, Double.POSITIVE_INFINITY);
    }

    private static double overwriteWithin(Path file, int requests, int thread, double limitSeconds) throws IOException {
        try (FileChannel channel = FileChannel.open(file, WRITE)) {
            RandomAccess access = new RandomAccess(channel, thread);
            return Pace.atMost(requests, limitSeconds, i -> {
                access.writeOne();
                channel.force(false);
            });
        }
    }

    private void readOne() throws IOException {
        buffer.clear();
        if (channel.read(buffer, nextOffset()) != REQUEST_BYTES) {
            throw new IOException("short read");
        }
    }

    private void writeOne() throws IOException {
        buffer.clear();
        if (channel.write(buffer, nextOffset()) != REQUEST_BYTES) {
            throw new IOException("short write");
        }
    }

    private long nextOffset() {
        return random.nextLong(blocks) * REQUEST_BYTES;
    }
}
