package io.dbfs.cluster.chunk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.reflect.Reflection;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.cluster.chunk.store.MemoryChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.rpc.bulk.ChunkWrite;
import io.dbfs.testing.Seeds;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class LocalDisksTest {
    private static final ChunkId CHUNK = new ChunkId(1);
    private static final Duration PATIENT = Duration.ofMinutes(1);

    private final ServedDisks disks = new ServedDisks();
    private final LocalDisks local = new LocalDisks(disks);

    /** Adds a disk whose files consist of its node ID as a single byte. */
    private ServedDisk add(int node, Runnable beforeRead) {
        ChunkStore store = Reflection.newProxy(ChunkStore.class, (proxy, method, arguments) -> {
            beforeRead.run();
            ((ByteBuffer) arguments[2]).put((byte) node);
            return 1;
        });
        return add(node, store);
    }

    private ServedDisk add(int node, ChunkStore store) {
        ServedDisk disk =
                new ServedDisk(() -> node, store, ChunkServiceOptions.ofFurtherDisk(), torn -> {}, () -> true);
        disks.add(disk);
        return disk;
    }

    private Errno failure(int node, ByteBuffer target, Duration timeout) {
        return failure(() -> local.read(node, CHUNK, 0, target, timeout));
    }

    private static Errno failure(Executable access) {
        return assertThrows(FsException.class, access).errno();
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
        local.read(2, CHUNK, 0, target, PATIENT);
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

    private static MemoryChunkStore emptyStore() {
        return new MemoryChunkStore(InstantSource.system(), 1L << 30);
    }

    private static void append(ShardUpload upload, ByteBuffer bytes) {
        for (int at = 0; at < bytes.remaining(); at += ChunkWrite.FRAME_BYTES_MAX) {
            ByteBuffer frame = bytes.slice(at, Math.min(ChunkWrite.FRAME_BYTES_MAX, bytes.remaining() - at));
            upload.append(frame, BlockChecksums.of(frame));
            assertEquals(0, frame.position());
        }
    }

    @Test
    void onlyASealedShardIsKept() {
        MemoryChunkStore store = emptyStore();
        ServedDisk disk = add(1, store);
        ByteBuffer bytes = ByteBuffer.allocate(2 * ChunkCollector.PIECE_BYTES + 100);
        new SplittableRandom(Seeds.ofRun()).nextBytes(bytes.array());

        try (ShardUpload sealed = local.upload(1, CHUNK, bytes.capacity(), PATIENT);
                ShardUpload abandoned = local.upload(1, new ChunkId(2), bytes.capacity(), PATIENT)) {
            append(sealed, bytes);
            append(abandoned, bytes);
            sealed.seal();
            sealed.awaitDurable();
        }
        disk.quiesce();

        ByteBuffer stored = ByteBuffer.allocate(bytes.capacity() + 1);
        assertEquals(bytes.capacity(), store.read(CHUNK, 0, stored));
        assertEquals(bytes, stored.flip());
        assertEquals(1, store.usage().chunks());
        // This fails with EEXIST while the abandoned shard is open.
        store.create(new ChunkId(2)).close();
    }

    @Test
    void anUploadFailsAsTheStoreDoes() {
        MemoryChunkStore store = emptyStore();
        store.create(CHUNK).seal();
        ServedDisk disk = add(1, store);

        try (ShardUpload upload = local.upload(1, CHUNK, 1, PATIENT)) {
            assertEquals(Errno.EEXIST, failure(() -> append(upload, ByteBuffer.allocate(1))));
        }
        disk.quiesce();

        assertEquals(0, store.length(CHUNK));
    }

    @Test
    void aHangingDiskHoldsFewUploadsAndSealsNone() {
        CompletableFuture<Void> responds = new CompletableFuture<>();
        MemoryChunkStore store = emptyStore();
        ServedDisk hanging = add(1, Reflection.newProxy(ChunkStore.class, (proxy, method, arguments) -> {
            responds.join();
            return method.invoke(store, arguments);
        }));

        for (int shard = 1; shard <= hanging.limits.uploadsMax(); shard++) {
            try (ShardUpload upload = local.upload(1, new ChunkId(shard), 1, Duration.ZERO)) {
                assertEquals(Errno.ETIMEDOUT, failure(() -> append(upload, ByteBuffer.allocate(1))));
            }
        }
        assertEquals(
                Errno.EBUSY, failure(() -> local.upload(1, CHUNK, 1, PATIENT).close()));
        responds.complete(null);
        hanging.quiesce();

        assertEquals(0, store.usage().chunks());
    }
}
