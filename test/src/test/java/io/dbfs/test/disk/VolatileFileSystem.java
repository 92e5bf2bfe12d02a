package io.dbfs.test.disk;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Passes everything on to another filesystem, and can take back what was not synced, as a loss of power does. As on ext4 and XFS, every
 * fsync also makes all earlier changes of names durable, and a file's data is lost unless that file was synced. Thread-safe.
 */
final class VolatileFileSystem extends ForwardingFileSystem {
    private static final int PAGE_BYTES = 4096;
    private static final int TRUNCATE = 01000;
    private static final int READ_WRITE = 02;

    /** What files held when they were synced last, as far as it has changed since. */
    private final Map<InodeId, Synced> files = new HashMap<>();
    /** The newest first. */
    private final Deque<NameChange> names = new ArrayDeque<>();

    /** @param pages by number; those beyond the size are not kept */
    private record Synced(long sizeBytes, Map<Long, byte[]> pages) {}

    /** @param forget called once the change is durable, or undone */
    private record NameChange(Runnable undo, Runnable forget) {
        NameChange(Runnable undo) {
            this(undo, () -> {});
        }
    }

    VolatileFileSystem(FileSystem disk) {
        super(disk);
    }

    /**
     * Takes back what was not synced. No file may be open, and no kernel may have anything cached.
     *
     * @param random decides for each file whether all of it is lost, or whether the disk had written some pages by itself
     */
    synchronized void losePower(RandomGenerator random) {
        files.forEach((inode, synced) -> {
            HandleId handle;
            try {
                handle = super.open(Caller.ROOT, inode, READ_WRITE).handle();
            } catch (FsException deleted) {
                return;
            }
            long size =
                    super.getAttributes(Caller.ROOT, inode, Optional.empty()).sizeBytes();
            if (size < synced.sizeBytes() || random.nextBoolean()) {
                resize(inode, synced.sizeBytes());
                synced.pages().forEach((page, bytes) -> put(inode, handle, page, bytes));
            } else {
                losePages(inode, handle, synced, size, random);
            }
            super.release(inode, handle);
        });
        files.clear();
        names.forEach(change -> {
            change.undo().run();
            change.forget().run();
        });
        names.clear();
    }

    private void losePages(InodeId inode, HandleId handle, Synced synced, long sizeBytes, RandomGenerator random) {
        synced.pages().forEach((page, bytes) -> {
            if (random.nextBoolean()) {
                put(inode, handle, page, bytes);
            }
        });
        long firstNew = (synced.sizeBytes() + PAGE_BYTES - 1) / PAGE_BYTES;
        for (long page = firstNew; page * PAGE_BYTES < sizeBytes; page++) {
            if (random.nextBoolean()) {
                put(inode, handle, page, new byte[(int) Math.min(PAGE_BYTES, sizeBytes - page * PAGE_BYTES)]);
            }
        }
    }

    private void put(InodeId inode, HandleId handle, long page, byte[] bytes) {
        super.write(Caller.ROOT, inode, handle, page * PAGE_BYTES, ByteBuffer.wrap(bytes));
    }

    private void resize(InodeId inode, long sizeBytes) {
        Attributes unused = super.setAttributes(
                Caller.ROOT, inode, Optional.empty(), AttributeChange.NONE.withSizeBytes(sizeBytes));
    }

    /** Keeps what a file held in a range, unless that is kept already. */
    private void keep(InodeId inode, long offset, long length) {
        Synced synced = files.computeIfAbsent(
                inode,
                first -> new Synced(
                        super.getAttributes(Caller.ROOT, inode, Optional.empty())
                                .sizeBytes(),
                        new TreeMap<>()));
        long end = Math.min(offset + length, synced.sizeBytes());
        if (offset >= end) {
            return;
        }
        HandleId handle = super.open(Caller.ROOT, inode, 0).handle();
        for (long page = offset / PAGE_BYTES; page * PAGE_BYTES < end; page++) {
            synced.pages().computeIfAbsent(page, number -> {
                long start = number * PAGE_BYTES;
                byte[] bytes = new byte[(int) Math.min(PAGE_BYTES, synced.sizeBytes() - start)];
                int unused = super.read(inode, handle, start, ByteBuffer.wrap(bytes));
                return bytes;
            });
        }
        super.release(inode, handle);
    }

    private void syncNames() {
        names.forEach(change -> change.forget().run());
        names.clear();
    }

    @Override
    public synchronized Attributes setAttributes(
            Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        change.sizeBytes().ifPresent(size -> keep(inode, size, Long.MAX_VALUE - size));
        return super.setAttributes(caller, inode, handle, change);
    }

    @Override
    public synchronized Opened open(Caller caller, InodeId inode, int flags) {
        if ((flags & TRUNCATE) != 0) {
            keep(inode, 0, Long.MAX_VALUE);
        }
        return super.open(caller, inode, flags);
    }

    @Override
    public synchronized void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        keep(inode, offset, source.remaining());
        super.write(caller, inode, handle, offset, source, flags);
    }

    @Override
    public synchronized void writePages(InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        keep(inode, offset, source.remaining());
        super.writePages(inode, handle, offset, source);
    }

    @Override
    public synchronized void allocate(
            Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        keep(inode, offset, length);
        super.allocate(caller, inode, handle, mode, offset, length);
    }

    @Override
    public synchronized void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        super.fsync(inode, handle, dataOnly);
        files.remove(inode);
        syncNames();
    }

    @Override
    public synchronized void fsyncDirectory(InodeId directory, HandleId handle, boolean dataOnly) {
        super.fsyncDirectory(directory, handle, dataOnly);
        syncNames();
    }

    @Override
    public synchronized Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
        return made(parent, name, super.makeNode(caller, parent, name, mode, device));
    }

    @Override
    public synchronized Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target) {
        return made(parent, name, super.makeSymlink(caller, parent, name, target));
    }

    @Override
    public synchronized Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName) {
        return made(newParent, newName, super.link(caller, inode, newParent, newName));
    }

    private Entry made(InodeId parent, Name name, Entry entry) {
        names.push(new NameChange(() -> super.unlink(Caller.ROOT, parent, name)));
        return entry;
    }

    @Override
    public synchronized Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        Entry entry = super.makeDirectory(caller, parent, name, mode);
        names.push(new NameChange(() -> super.removeDirectory(Caller.ROOT, parent, name)));
        return entry;
    }

    @Override
    public synchronized Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        boolean exists = find(parent, name).isPresent();
        if (exists && (flags & TRUNCATE) != 0) {
            keep(find(parent, name).orElseThrow(), 0, Long.MAX_VALUE);
        }
        Created created = super.create(caller, parent, name, mode, flags);
        if (!exists) {
            Entry unused = made(parent, name, created.entry());
        }
        return created;
    }

    @Override
    public synchronized void unlink(Caller caller, InodeId parent, Name name) {
        Optional<NameChange> removal = removal(parent, name);
        super.unlink(caller, parent, name);
        removal.ifPresent(names::push);
    }

    @Override
    public synchronized void removeDirectory(Caller caller, InodeId parent, Name name) {
        super.removeDirectory(caller, parent, name);
        names.push(new NameChange(() -> {
            Entry unused = super.makeDirectory(Caller.ROOT, parent, name, 0700);
        }));
    }

    @Override
    public synchronized void rename(
            Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
        if (find(parent, name).equals(find(newParent, newName))) {
            super.rename(caller, parent, name, newParent, newName, mode);
            return;
        }
        Optional<NameChange> removal = removal(newParent, newName);
        super.rename(caller, parent, name, newParent, newName, mode);
        removal.ifPresent(names::push);
        names.push(
                new NameChange(() -> super.rename(Caller.ROOT, newParent, newName, parent, name, RenameMode.REPLACE)));
    }

    /** Keeps a file that loses a name, so that it can get it back; empty if there is none. */
    private Optional<NameChange> removal(InodeId parent, Name name) {
        return find(parent, name).map(inode -> {
            HandleId held = super.open(Caller.ROOT, inode, 0).handle();
            return new NameChange(
                    () -> {
                        Entry back = super.link(Caller.ROOT, inode, parent, name);
                        super.forget(back.attributes().inode(), 1);
                    },
                    () -> super.release(inode, held));
        });
    }

    private Optional<InodeId> find(InodeId parent, Name name) {
        try {
            InodeId inode = super.lookup(Caller.ROOT, parent, name).attributes().inode();
            super.forget(inode, 1);
            return Optional.of(inode);
        } catch (FsException missing) {
            return Optional.empty();
        }
    }
}
