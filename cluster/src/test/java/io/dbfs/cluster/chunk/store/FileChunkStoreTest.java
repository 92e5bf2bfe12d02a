package io.dbfs.cluster.chunk.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.chunk.ChunkBytes;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileChunkStoreTest extends ChunkStoreContract {
    private static final ChunkId ID = new ChunkId(7);

    @TempDir
    Path root;

    private FileChunkStore store;

    @BeforeEach
    void open() throws IOException {
        store = FileChunkStore.open(ChunkStoreOptions.of(root, 0));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Override
    ChunkStore store() {
        return store;
    }

    @Test
    void syncReportsATornChunkAndVerifiesAnIntactOneOnce() throws IOException {
        ChunkBytes.write(store, ID, new byte[BLOCK]);
        reopen();
        List<ChunkId> torn = new ArrayList<>();
        store.sync(List.of(ID), torn::add).join();
        overwrite(0, new byte[] {1});
        store.sync(List.of(ID), torn::add).join();
        assertEquals(List.of(), torn);
        reopen();
        assertThrows(
                CompletionException.class,
                () -> store.sync(List.of(ID), torn::add).join());
        assertEquals(List.of(ID), torn);
    }

    @Test
    void reopenedStoreHasTheSameChunks() throws IOException {
        byte[] bytes = ChunkBytes.random(3, 200_000);
        ChunkBytes.write(store, ID, bytes);
        reopen();
        assertArrayEquals(bytes, ChunkBytes.read(store, ID, 0, bytes.length));
        ChunkUsage usage = store.usage();
        assertEquals(new ChunkUsage(1, 200_000, usage.usableFreeBytes()), usage);
    }

    @Test
    void chunksOfTheFirstReleaseAreReadAndReplacedByThoseOfThisOne() throws IOException {
        byte[] bytes = ChunkBytes.random(3, 3 * BLOCK + 5000);
        store.writeAs(ChunkFormat.BLOCKS);
        ChunkBytes.write(store, ID, bytes);
        reopen();
        assertEquals(
                new ChunkFiles(root).sealed(ID, ChunkFormat.BLOCKS),
                new ChunkFiles(root).find(ID).path());
        assertArrayEquals(bytes, ChunkBytes.read(store, ID, 0, bytes.length));
        assertErrno(Errno.EEXIST, () -> store.create(ID));

        byte[] old = Files.readAllBytes(new ChunkFiles(root).find(ID).path());
        try (WritableChunk chunk = store.replace(ID)) {
            ChunkBytes.append(chunk, bytes);
            chunk.seal();
        }
        assertFalse(Files.exists(new ChunkFiles(root).sealed(ID, ChunkFormat.BLOCKS)));
        assertArrayEquals(bytes, ChunkBytes.read(store, ID, 0, bytes.length));
        assertEquals(1, store.usage().chunks());

        // As if the process had ended before it deleted the old file.
        Files.write(new ChunkFiles(root).sealed(ID, ChunkFormat.BLOCKS), old);
        reopen();
        assertFalse(Files.exists(new ChunkFiles(root).sealed(ID, ChunkFormat.BLOCKS)));
        assertEquals(1, store.usage().chunks());
        assertTrue(store.delete(ID));
        assertErrno(Errno.ENOENT, () -> store.length(ID));
    }

    @Test
    void aDamagedPageDoesNotHinderItsNeighbours() throws IOException {
        byte[] bytes = ChunkBytes.random(3, BLOCK);
        ChunkBytes.write(store, ID, bytes);
        overwrite(4096 + 17, new byte[] {(byte) ~bytes[4096 + 17]});
        assertErrno(Errno.EIO, () -> ChunkBytes.read(store, ID, 5000, 10));
        assertEquals(4096, ChunkBytes.read(store, ID, 0, 4096).length);
        assertEquals(100, ChunkBytes.read(store, ID, 8192, 100).length);
    }

    @Test
    void flippedByteOnDiskFailsWithEioForItsBlockOnly() throws IOException {
        byte[] bytes = ChunkBytes.random(3, 3 * BLOCK);
        ChunkBytes.write(store, ID, bytes);
        overwrite(BLOCK + 17, new byte[] {(byte) ~bytes[BLOCK + 17]});
        assertErrno(Errno.EIO, () -> ChunkBytes.read(store, ID, 0, 3 * BLOCK));
        assertErrno(Errno.EIO, () -> ChunkBytes.read(store, ID, BLOCK + 100, 1));
        assertEquals(BLOCK, ChunkBytes.read(store, ID, 0, BLOCK).length);
        assertEquals(BLOCK, ChunkBytes.read(store, ID, 2 * BLOCK, BLOCK).length);
    }

    /** Data, checksums, magic, version, block size, id, length and the checksum of these. */
    @Test
    void everyDamagedByteOfAChunksFileIsFound() throws IOException {
        byte[] bytes = ChunkBytes.random(3, 50);
        ChunkBytes.write(store, ID, bytes);
        // What readers have cached must not hide what the disk has.
        assertArrayEquals(bytes, ChunkBytes.read(store, ID, 0, bytes.length));
        byte[] file = Files.readAllBytes(new ChunkFiles(root).find(ID).path());
        assertTrue(file.length > bytes.length + 32);
        for (int at = 0; at < file.length; at++) {
            overwrite(at, new byte[] {(byte) (file[at] ^ 1)});
            assertErrno(Errno.EIO, () -> store.verify(ID, read -> {}));
            overwrite(at, new byte[] {file[at]});
        }
        assertEquals(bytes.length, store.verify(ID, read -> {}));
    }

    @Test
    void aCutFileAndADamagedByteInALaterPieceAreFound() throws IOException {
        byte[] bytes = ChunkBytes.random(3, 40 * BLOCK + 100);
        ChunkBytes.write(store, ID, bytes);
        overwrite(40 * BLOCK + 99, new byte[] {(byte) ~bytes[40 * BLOCK + 99]});
        assertErrno(Errno.EIO, () -> store.verify(ID, read -> {}));
        try (FileChannel file = FileChannel.open(new ChunkFiles(root).find(ID).path(), StandardOpenOption.WRITE)) {
            file.truncate(5000);
        }
        assertErrno(Errno.EIO, () -> store.verify(ID, read -> {}));
    }

    @Test
    void aDamagedChunkThatIsReplacedIsWholeAndDurable() throws IOException {
        byte[] bytes = ChunkBytes.random(3, 3 * BLOCK);
        ChunkBytes.write(store, ID, bytes);
        overwrite(BLOCK + 17, new byte[] {(byte) ~bytes[BLOCK + 17]});
        assertErrno(Errno.EIO, () -> store.verify(ID, read -> {}));
        try (WritableChunk chunk = store.replace(ID)) {
            ChunkBytes.append(chunk, bytes);
            chunk.seal();
        }
        assertEquals(bytes.length, store.verify(ID, read -> {}));
        reopen();
        assertArrayEquals(bytes, ChunkBytes.read(store, ID, 0, bytes.length));
    }

    @Test
    void aReplacementThatIsNotWholeOnDiskLeavesTheDamagedChunk() {
        byte[] bytes = ChunkBytes.random(3, BLOCK);
        // Newer files have checksums of the bytes themselves, which do not get that far.
        store.writeAs(ChunkFormat.BLOCKS);
        ChunkBytes.write(store, ID, bytes);
        try (WritableChunk chunk = store.replace(ID)) {
            chunk.append(ByteBuffer.wrap(new byte[BLOCK]), BlockChecksums.of(ByteBuffer.wrap(bytes)));
            assertErrno(Errno.EIO, chunk::seal);
        }
        assertArrayEquals(bytes, ChunkBytes.read(store, ID, 0, BLOCK));
        assertFalse(Files.exists(new ChunkFiles(root).unsealed(ID)));
    }

    @Test
    void unsealedFileIsRemovedAtStart() throws IOException {
        WritableChunk chunk = store.create(ID);
        ChunkBytes.append(chunk, new byte[BLOCK]);
        reopen();
        assertFalse(Files.exists(new ChunkFiles(root).unsealed(ID)));
        ChunkBytes.write(store, ID, new byte[1]);
    }

    @Test
    void fileCutShortByACrashIsRemovedAtStart() throws IOException {
        ChunkBytes.write(store, ID, new byte[BLOCK]);
        ChunkBytes.write(store, new ChunkId(8), new byte[BLOCK]);
        try (FileChannel file = FileChannel.open(new ChunkFiles(root).find(ID).path(), StandardOpenOption.WRITE)) {
            file.truncate(0);
        }
        reopen();
        assertErrno(Errno.ENOENT, () -> store.length(ID));
        assertEquals(1, store.usage().chunks());
    }

    @Test
    void fileWithATornTrailerIsRemovedAtStart() throws IOException {
        ChunkBytes.write(store, ID, new byte[BLOCK]);
        overwrite(BLOCK, new byte[100]);
        reopen();
        assertErrno(Errno.ENOENT, () -> store.length(ID));
        assertEquals(0, store.usage().chunks());
        assertEquals(0, store.usage().bytes());
    }

    @Test
    void syncFailsForAChunkWithAPageThatWasLostBeforeTheStart() throws IOException {
        ChunkBytes.write(store, ID, new byte[BLOCK]);
        overwrite(0, new byte[] {1});
        reopen();
        CompletionException failure = assertThrows(
                CompletionException.class, () -> store.sync(List.of(ID)).join());
        assertEquals(
                Errno.EIO,
                assertInstanceOf(FsException.class, failure.getCause()).errno());
    }

    @Test
    void fileThatCannotBeReadAtStartIsKept() throws IOException {
        ChunkBytes.write(store, ID, new byte[BLOCK]);
        store.close();
        ChunkFiles files = new ChunkFiles(root);
        try (ChunkSyncer syncer = new ChunkSyncer(files, 1, 1, id -> {})) {
            // Reads of a closed channel fail, as those of a failing disk do.
            new FolderRecovery(files, syncer, file -> {
                        FileChannel unreadable = FileChannel.open(file);
                        unreadable.close();
                        return unreadable;
                    })
                    .recover(files.folder(ID), Instant.EPOCH);
        }
        store = FileChunkStore.open(ChunkStoreOptions.of(root, 0));
        assertEquals(BLOCK, store.length(ID));
    }

    @Test
    void aStartOpensNoChunkAndEachFolderIsRecoveredOnceWhenItIsNeeded() throws IOException {
        ChunkId far = new ChunkId(1 << 20);
        for (ChunkId id : List.of(ID, new ChunkId(8), far)) {
            ChunkBytes.write(store, id, new byte[100]);
        }
        store.close();
        ChunkFiles files = new ChunkFiles(root);
        Path unfinished = Files.createFile(files.unsealed(new ChunkId(9)));
        List<Integer> counted = new ArrayList<>();
        try (ChunkSyncer syncer = new ChunkSyncer(files, 1, 8, id -> {});
                ChunkRecovery recovery = new ChunkRecovery(
                        files, new FolderRecovery(files, syncer), found -> counted.add(found.size()), Instant.MAX)) {
            assertEquals(List.of(), counted);

            recovery.recovered(far, torn -> {}).join();
            assertEquals(List.of(1), counted);
            assertTrue(Files.exists(unfinished));

            recovery.recoverAll();
            recovery.require(ID);
            assertEquals(List.of(1, 2), counted);
            assertTrue(recovery.isComplete() && Files.notExists(unfinished));
        }
    }

    @Test
    void foreignFilesAreLeftAlone() throws IOException {
        Path foreign = Files.createDirectory(root.resolve("lost+found")).resolve("notes.txt");
        Files.writeString(foreign, "mine");
        reopen();
        assertTrue(Files.exists(foreign));
        assertEquals(0, store.usage().chunks());
    }

    @Test
    void createBelowTheReserveFailsWithEnospc() throws IOException {
        store.close();
        store = FileChunkStore.open(ChunkStoreOptions.of(root, Long.MAX_VALUE / 2));
        assertErrno(Errno.ENOSPC, () -> store.create(ID));
        assertEquals(0, store.usage().usableFreeBytes());
    }

    @Test
    void moreChunksThanOpenFilesStayReadable() throws IOException {
        store.close();
        store = FileChunkStore.open(new ChunkStoreOptions(root, 0, 1, 3, 1, 1, true));
        for (int i = 0; i < 20; i++) {
            ChunkBytes.write(store, new ChunkId(i), new byte[] {(byte) i});
        }
        for (int i = 0; i < 20; i++) {
            assertArrayEquals(new byte[] {(byte) i}, ChunkBytes.read(store, new ChunkId(i), 0, 1));
        }
    }

    @Test
    void interruptedReaderReadsAndKeepsItsInterrupt() {
        ChunkBytes.write(store, ID, ChunkBytes.random(1, BLOCK));
        ChunkBytes.read(store, ID, 0, 1);
        Thread.currentThread().interrupt();
        assertEquals(BLOCK, ChunkBytes.read(store, ID, 0, BLOCK).length);
        assertTrue(Thread.interrupted());
        assertEquals(BLOCK, ChunkBytes.read(store, ID, 0, BLOCK).length);
    }

    @Test
    void failedForceDropsTheChunk() throws Exception {
        ChunkBytes.write(store, ID, new byte[1]);
        store.sync(List.of(ID)).get(60, TimeUnit.SECONDS);
        List<ChunkId> damaged = new CopyOnWriteArrayList<>();
        try (ChunkSyncer syncer = new ChunkSyncer(new ChunkFiles(root), 1, 1, damaged::add)) {
            FileChannel closed = FileChannel.open(new ChunkFiles(root).find(ID).path(), StandardOpenOption.WRITE);
            closed.close();
            syncer.add(ID, closed);
        }
        assertEquals(List.of(ID), damaged);
    }

    private void reopen() throws IOException {
        store.close();
        store = FileChunkStore.open(ChunkStoreOptions.of(root, 0));
    }

    private void overwrite(long position, byte[] bytes) throws IOException {
        try (FileChannel file = FileChannel.open(new ChunkFiles(root).find(ID).path(), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(bytes), position);
        }
    }

    @Test
    void aDiskThatHasDisappearedIsUnreachableAndNotEmpty() throws IOException {
        Path disk = root.resolve("disk");
        try (FileChunkStore other = FileChunkStore.open(ChunkStoreOptions.of(disk.resolve("chunks"), 0))) {
            ChunkBytes.write(other, ID, new byte[BLOCK]);
            other.sync(List.of(ID)).join();
            Files.move(disk, root.resolve("away"));

            assertErrno(Errno.ENOTCONN, () -> ChunkBytes.read(other, ID, 0, BLOCK));
            assertErrno(Errno.ENOTCONN, () -> other.verify(ID, bytes -> {}));
            assertErrno(Errno.ENOTCONN, () -> other.delete(ID));
            assertErrno(Errno.ENOTCONN, () -> other.create(new ChunkId(8)));
            assertFalse(Files.exists(disk));
        }
    }

    @Test
    void aFailedSyncIsReportedEvenIfItsChunkCannotBeDeleted() throws IOException {
        FileChannel closed = FileChannel.open(Files.createFile(root.resolve("file")));
        closed.close();
        ChunkSyncer syncer = new ChunkSyncer(new ChunkFiles(root), 1, 1, id -> {
            throw new FsException(Errno.EIO, "read-only filesystem");
        });
        try (syncer) {
            syncer.add(ID, closed);
        }
        assertTrue(syncer.durable(ID).orElseThrow().isCompletedExceptionally());
    }
}
