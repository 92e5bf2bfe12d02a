package io.dbfs.cluster.chunk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.reflect.Reflection;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class LocalReadsTest {
    private static final ChunkId CHUNK = new ChunkId(1);
    private static final Duration PATIENT = Duration.ofMinutes(1);

    private final ServedDisks disks = new ServedDisks();
    private final LocalReads reads = new LocalReads(disks);

    /** Adds a disk whose files consist of its node ID as a single byte. */
    private ServedDisk add(int node, Runnable beforeRead) {
        ChunkStore store = Reflection.newProxy(ChunkStore.class, (proxy, method, arguments) -> {
            beforeRead.run();
            ((ByteBuffer) arguments[2]).put((byte) node);
            return 1;
        });
        ServedDisk disk =
                new ServedDisk(() -> node, store, ChunkServiceOptions.ofFurtherDisk(), torn -> {}, () -> true);
        disks.add(disk);
        return disk;
    }

    private Errno failure(int node, ByteBuffer target, Duration timeout) {
        return assertThrows(FsException.class, () -> reads.read(node, CHUNK, 0, target, timeout))
                .errno();
    }

    @Test
    void aHangingDiskHoldsFewThreadsAndNeverWritesIntoTheTarget() {
        CompletableFuture<Void> responds = new CompletableFuture<>();
        AtomicInteger started = new AtomicInteger();
        ServedDisk hanging = add(1, () -> {
            started.incrementAndGet();
            responds.join();
        });
        ServedDisk healthy = add(2, () -> {});
        ByteBuffer target = ByteBuffer.allocate(1);

        for (int read = 0; read < 2 * hanging.limits.readsMax(); read++) {
            assertEquals(Errno.ETIMEDOUT, failure(1, target.duplicate(), Duration.ZERO));
        }
        reads.read(2, CHUNK, 0, target, PATIENT);
        responds.complete(null);
        hanging.quiesce();
        healthy.quiesce();

        assertEquals(2, target.get(0));
        assertEquals(hanging.limits.readsMax(), started.get());
    }

    @Test
    void failuresAreThoseOfARemoteRead() {
        disks.expectSeveral();
        List<ServedDisk> added = List.of(
                add(1, () -> {
                    throw new FsException(Errno.EIO, "damaged");
                }),
                add(2, () -> {}));

        assertEquals(Errno.EIO, failure(1, ByteBuffer.allocate(1), PATIENT));
        assertEquals(Errno.EINVAL, failure(2, ByteBuffer.allocate(2), PATIENT));
        assertEquals(Errno.ENOTCONN, failure(3, ByteBuffer.allocate(1), PATIENT));
        added.forEach(ServedDisk::quiesce);
    }
}
