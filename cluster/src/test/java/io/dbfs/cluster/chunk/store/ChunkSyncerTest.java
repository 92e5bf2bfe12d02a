package io.dbfs.cluster.chunk.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkSyncerTest {
    @TempDir
    Path directory;

    @Test
    void aChunkThatCanBeNeitherSyncedNorDeletedIsReportedAsFailed() throws IOException {
        ChunkId chunk = new ChunkId(1);
        FileChannel closed = FileChannel.open(Files.createFile(directory.resolve("chunk")));
        closed.close();
        ChunkSyncer syncer = new ChunkSyncer(new ChunkFiles(directory), 1, 1, id -> {
            throw new FsException(Errno.EIO, "the disk has failed");
        });

        try (syncer) {
            syncer.add(chunk, closed);
        }

        assertTrue(syncer.durable(chunk).orElseThrow().isCompletedExceptionally());
    }
}
