package io.dbfs.client.chunk;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.cluster.chunk.ChunkServiceOptions;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.cluster.chunk.store.MemoryChunkStore;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads chunks that have replicas on three nodes, one of which stops for most of each second, with idle replicas taking over its reads
 * and without, in turn. Run by hand.
 */
final class SharedReadsBenchmark {
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int CHUNKS = 60;
    private static final int[] READERS = {2, 24};
    private static final Duration ROUND = Duration.ofSeconds(6);

    private SharedReadsBenchmark() {}

    public static void main(String[] args) throws Exception {
        try (ChunkNodes nodes = new ChunkNodes(
                3,
                number -> new GatedChunkStore(memory(), new Disk(number == 1)::read),
                ChunkServiceOptions.defaults())) {
            write(nodes);
            for (int round = 0; round < 3; round++) {
                for (int readers : READERS) {
                    for (boolean shares : new boolean[] {false, true}) {
                        System.out.println(readers + " readers, " + (shares ? "shared:     " : "not shared: ")
                                + read(nodes, readers, shares));
                    }
                }
            }
        }
    }

    /** Serves one read after the other. */
    private static final class Disk {
        private static final long READ_NANOS = Duration.ofMillis(4).toNanos();

        private final boolean stops;

        Disk(boolean stops) {
            this.stops = stops;
        }

        synchronized void read() {
            long second = TimeUnit.SECONDS.toNanos(1);
            long into = System.nanoTime() % second;
            // It works in the last fifth of each second.
            long pause = stops ? Math.max(0, second * 4 / 5 - into) : 0;
            LockSupport.parkNanos(pause + READ_NANOS);
        }
    }

    private static ChunkStore memory() {
        return new MemoryChunkStore(InstantSource.system(), 1 << 30);
    }

    private static WireChunkTransport transport(ChunkNodes nodes, boolean shares) {
        ChunkTransportOptions usual = ChunkTransportOptions.defaults(Set.of(), false);
        return new WireChunkTransport(
                nodes.channels,
                (chunk, node, missing) -> {},
                nodes.timer,
                System::nanoTime,
                new ChunkTransportOptions(
                        usual.readTimeout(),
                        usual.stallTimeout(),
                        usual.syncTimeout(),
                        usual.hedgeAfterMin(),
                        Set.of(),
                        shares,
                        false));
    }

    private static void write(ChunkNodes nodes) throws Exception {
        ByteBuffer bytes = ByteBuffer.allocateDirect(CHUNK_BYTES);
        try (WireChunkTransport transport = transport(nodes, true)) {
            for (int chunk = 1; chunk <= CHUNKS; chunk++) {
                ChunkUpload upload = transport.open(placement(nodes, chunk));
                upload.append(bytes.duplicate());
                upload.seal(false).get(60, TimeUnit.SECONDS);
            }
        }
    }

    private static ChunkPlacement placement(ChunkNodes nodes, int chunk) {
        return nodes.placement(chunk, chunk % 3 + 1, (chunk + 1) % 3 + 1);
    }

    private static String read(ChunkNodes nodes, int count, boolean shares) throws Exception {
        Queue<Long> times = new ConcurrentLinkedQueue<>();
        long end = System.nanoTime() + ROUND.toNanos();
        try (WireChunkTransport transport = transport(nodes, shares)) {
            List<CompletableFuture<Void>> readers = new ArrayList<>();
            for (int reader = 0; reader < count; reader++) {
                SplittableRandom random = new SplittableRandom(reader);
                readers.add(CompletableFuture.runAsync(
                        () -> {
                            ByteBuffer target = ByteBuffer.allocateDirect(CHUNK_BYTES);
                            while (System.nanoTime() < end) {
                                long begin = System.nanoTime();
                                transport
                                        .read(placement(nodes, random.nextInt(CHUNKS) + 1), 0, target)
                                        .join();
                                times.add(System.nanoTime() - begin);
                            }
                        },
                        task -> new Thread(task, "reader").start()));
            }
            CompletableFuture.allOf(readers.toArray(CompletableFuture<?>[]::new))
                    .get(5, TimeUnit.MINUTES);
        }
        long[] sorted = times.stream().mapToLong(Long::longValue).sorted().toArray();
        return "%d reads/s, 99th percentile %d ms, longest %d ms"
                .formatted(
                        sorted.length / ROUND.toSeconds(),
                        TimeUnit.NANOSECONDS.toMillis(sorted[sorted.length * 99 / 100]),
                        TimeUnit.NANOSECONDS.toMillis(sorted[sorted.length - 1]));
    }
}
