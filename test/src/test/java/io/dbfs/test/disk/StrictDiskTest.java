package io.dbfs.test.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.fs.HandleId;
import io.dbfs.fuse.MemoryFileSystem;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StrictDiskTest {
    private static final Name A = Name.of("a");
    private static final Name B = Name.of("b");

    private final MemoryFileSystem memory = new MemoryFileSystem(0, false);
    private final VolatileFileSystem disk = new VolatileFileSystem(memory, NameDurability.STRICT);

    private InodeId makeDirectory(Name name) {
        InodeId inode = disk.makeDirectory(Caller.ROOT, InodeId.ROOT, name, 0700)
                .attributes()
                .inode();
        disk.forget(inode, 1);
        return inode;
    }

    private void writeAndSync(InodeId directory, Name name, int bytes) {
        FileSystem.Created created = disk.create(Caller.ROOT, directory, name, 0600, 1);
        InodeId inode = created.entry().attributes().inode();
        HandleId handle = created.opened().handle();
        disk.write(Caller.ROOT, inode, handle, 0, ByteBuffer.allocate(bytes));
        disk.fsync(inode, handle, false);
        disk.release(inode, handle);
        disk.forget(inode, 1);
    }

    private void sync(InodeId directory) {
        HandleId handle = disk.openDirectory(Caller.ROOT, directory);
        disk.fsyncDirectory(Caller.ROOT, directory, handle, false);
        disk.releaseDirectory(directory, handle);
    }

    private String durable() {
        return disk.image(VolatileFileSystem.LOSE_ALL).toString();
    }

    @Test
    void aNameIsDurableOnlyAfterAnFsyncOfItsDirectory() {
        InodeId directory = makeDirectory(A);
        writeAndSync(directory, A, 1);
        sync(directory);
        writeAndSync(directory, B, 2);
        assertEquals("/", durable());
        sync(InodeId.ROOT);
        assertEquals("/\na/\na/a (1 bytes)", durable());
    }

    @Test
    void aPowerLossRestoresARemovedTreeAndRemovesANewOne() {
        InodeId directory = makeDirectory(A);
        writeAndSync(directory, A, 1);
        sync(directory);
        sync(InodeId.ROOT);
        disk.unlink(Caller.ROOT, directory, A);
        disk.removeDirectory(Caller.ROOT, InodeId.ROOT, A);
        writeAndSync(makeDirectory(B), B, 2);
        disk.losePower(VolatileFileSystem.LOSE_ALL);
        assertEquals("/\na/\na/a (1 bytes)", durable());
        assertEquals(2, memory.outstandingReferences());
        InodeId restored =
                disk.lookup(Caller.ROOT, InodeId.ROOT, A).attributes().inode();
        assertEquals(1, disk.lookup(Caller.ROOT, restored, A).attributes().sizeBytes());
        assertThrows(FsException.class, () -> disk.lookup(Caller.ROOT, InodeId.ROOT, B));
    }

    @Test
    void anyPrefixOfTheUnsyncedChangesMaySurviveAndARenameIsAtomic() {
        writeAndSync(InodeId.ROOT, A, 1);
        sync(InodeId.ROOT);
        writeAndSync(InodeId.ROOT, B, 2);
        disk.rename(Caller.ROOT, InodeId.ROOT, B, InodeId.ROOT, A, RenameMode.REPLACE);
        SplittableRandom random = new SplittableRandom(0);
        assertEquals(
                Set.of("/\na (1 bytes)", "/\na (1 bytes)\nb (2 bytes)", "/\na (2 bytes)"),
                Stream.generate(() -> disk.image(random).toString()).limit(100).collect(Collectors.toSet()));
    }
}
