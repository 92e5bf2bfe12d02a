package io.dbfs.test.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem.Created;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.fs.HandleId;
import io.dbfs.fuse.MemoryFileSystem;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VolatileFileSystemTest {
    private static final int WRITE = 01;

    private final VolatileFileSystem disk =
            new VolatileFileSystem(new MemoryFileSystem(0, false), NameDurability.JOURNALED);

    private static Name name(String name) {
        return Name.of(name);
    }

    /** Writes one page or less from the start on. */
    private void write(String name, String text, boolean syncs) {
        Created created = disk.create(Caller.ROOT, InodeId.ROOT, name(name), 0600, WRITE);
        InodeId inode = created.entry().attributes().inode();
        HandleId handle = created.opened().handle();
        disk.write(Caller.ROOT, inode, handle, 0, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
        if (syncs) {
            disk.fsync(inode, handle, true);
        }
        disk.release(inode, handle);
    }

    private String read(String name) {
        InodeId inode;
        try {
            inode = disk.lookup(Caller.ROOT, InodeId.ROOT, name(name))
                    .attributes()
                    .inode();
        } catch (FsException missing) {
            return missing.errno().name();
        }
        HandleId handle = disk.open(Caller.ROOT, inode, 0).handle();
        byte[] bytes = new byte[4096];
        int count = disk.read(inode, handle, 0, ByteBuffer.wrap(bytes));
        disk.release(inode, handle);
        return new String(bytes, 0, count, StandardCharsets.UTF_8);
    }

    /** Of files that were synced once, everything else is lost, not only some pages. */
    private void losePower() {
        disk.losePower(VolatileFileSystem.LOSE_ALL);
    }

    @Test
    void whatWasSyncedIsThere() {
        write("file", "synced", true);
        write("file", "lost", false);
        assertEquals("losted", read("file"));
        losePower();
        assertEquals("synced", read("file"));
    }

    @Test
    void filesThatWereNeverSyncedAreGone() {
        write("file", "lost", false);
        losePower();
        assertEquals("ENOENT", read("file"));
    }

    /** As in a journal: the names are there, and the data is not. */
    @Test
    void syncingAnotherFileKeepsNamesAlone() {
        write("first", "lost", false);
        write("second", "kept", true);
        losePower();
        assertEquals("", read("first"));
        assertEquals("kept", read("second"));
    }

    @Test
    void namesComeBack() {
        write("old", "old", true);
        write("new", "new", true);
        disk.rename(Caller.ROOT, InodeId.ROOT, name("new"), InodeId.ROOT, name("old"), RenameMode.REPLACE);
        disk.unlink(Caller.ROOT, InodeId.ROOT, name("old"));
        assertEquals("ENOENT", read("old"));
        losePower();
        assertEquals("old", read("old"));
        assertEquals("new", read("new"));
    }

    @Test
    void whatWasCutOffComesBack() {
        write("file", "synced", true);
        InodeId inode = disk.lookup(Caller.ROOT, InodeId.ROOT, name("file"))
                .attributes()
                .inode();
        disk.setAttributes(Caller.ROOT, inode, Optional.empty(), AttributeChange.NONE.withSizeBytes(2));
        assertEquals("sy", read("file"));
        losePower();
        assertEquals("synced", read("file"));
    }
}
