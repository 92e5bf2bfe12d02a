package io.dbfs.test.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.chunk.store.ChunkFormat;
import io.dbfs.cluster.chunk.store.ChunkStoreOptions;
import io.dbfs.cluster.chunk.store.FileChunkStore;
import io.dbfs.cluster.chunk.store.WritableChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChunkPowerLossTest {
    private static final String CHUNKS = "data/chunks";
    private static final int BYTES = 10_000;
    private static final int FOLDER_IDS = 4096;

    @TempDir
    Path directory;

    @Test
    void syncedChunksSurviveAndTornOnesAreNeverAcknowledged() throws IOException {
        try (PowerCuts<Set<ChunkId>> cuts = new PowerCuts<>(directory)) {
            Set<ChunkId> synced = new HashSet<>();
            cuts.acknowledge(Set.of());
            try (FileChunkStore store = open(cuts.root())) {
                store.writeAs(ChunkFormat.BLOCKS);
                for (int round = 1; round <= 10; round++) {
                    List<ChunkId> ids =
                            List.of(new ChunkId(round), new ChunkId(round + 100), new ChunkId(round + FOLDER_IDS));
                    ids.forEach(id -> write(store.create(id, BYTES), id));
                    store.sync(ids).join();
                    synced.addAll(ids);
                    cuts.acknowledge(Set.copyOf(synced));
                    store.writeAs(ChunkFormat.PAGES);
                }
                // These replace a chunk of the old format, one of the new format, and a missing one.
                for (ChunkId id : List.of(new ChunkId(1), new ChunkId(2), new ChunkId(2 * FOLDER_IDS))) {
                    write(store.replace(id, BYTES), id);
                    synced.add(id);
                    cuts.acknowledge(Set.copyOf(synced));
                }
                synced.remove(new ChunkId(1));
                cuts.acknowledge(Set.copyOf(synced));
                assertTrue(store.delete(new ChunkId(1)));
            }
            cuts.verify(ChunkPowerLossTest::check);
        }
    }

    @Test
    @Tag("slow")
    void aChunkSurvivesInAFolderThatAnotherWriterCreatedButDidNotSync() throws IOException {
        try (PowerCuts<Set<ChunkId>> cuts = new PowerCuts<>(directory)) {
            try (FileChunkStore store = open(cuts.root())) {
                cuts.whileBroken(() -> assertThrows(FsException.class, () -> store.create(new ChunkId(1), BYTES)));
                ChunkId id = new ChunkId(2);
                write(store.create(id, BYTES), id);
                store.sync(List.of(id)).join();
                cuts.acknowledge(Set.of(id));
            }
            cuts.verify(ChunkPowerLossTest::check);
        }
    }

    private static void check(Path image, Set<ChunkId> synced, Set<ChunkId> next) throws IOException {
        try (FileChunkStore store = open(image)) {
            synced.forEach(id -> requireIntact(store, id));
            // A mount on another host survives the power loss, and repeats its request.
            for (ChunkId id : next) {
                if (store.sync(List.of(id))
                        .handle((done, failure) -> failure == null)
                        .join()) {
                    requireIntact(store, id);
                } else {
                    assertFalse(synced.contains(id), "the sync of chunk " + id + " failed");
                }
            }
        }
    }

    private static void requireIntact(FileChunkStore store, ChunkId id) {
        ByteBuffer found = ByteBuffer.allocate(BYTES);
        assertEquals(BYTES, store.read(id, 0, found));
        assertEquals(contents(id), found.clear());
    }

    private static FileChunkStore open(Path root) throws IOException {
        return FileChunkStore.open(ChunkStoreOptions.of(root.resolve(CHUNKS), 0));
    }

    private static void write(WritableChunk chunk, ChunkId id) {
        try (chunk) {
            chunk.append(contents(id), BlockChecksums.of(contents(id)));
            chunk.seal();
        }
    }

    private static ByteBuffer contents(ChunkId id) {
        byte[] bytes = new byte[BYTES];
        new SplittableRandom(id.value()).nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
