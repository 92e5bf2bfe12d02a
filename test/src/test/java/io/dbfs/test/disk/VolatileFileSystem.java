package io.dbfs.test.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;

/**
 * Forwards all calls to an initially empty filesystem, and can revert what was not synced, as a power loss does. A file's data is
 * durable after an fsync of that file, names follow a {@link NameDurability}, and modes and owners are durable at once. Thread-safe.
 */
final class VolatileFileSystem extends ForwardingFileSystem {
    /** The random choices with which a power loss discards everything that was not synced. */
    static final RandomGenerator LOSE_ALL = () -> -1;

    private static final int TRUNCATE = 01000;

    private final NameDurability durability;
    private final VolatileContents contents;
    private final VolatileNames names;

    VolatileFileSystem(FileSystem disk, NameDurability durability) {
        super(disk);
        this.durability = durability;
        this.contents = new VolatileContents(disk);
        this.names = new VolatileNames(disk, contents::forget);
    }

    /**
     * Reverts what was not synced. No file may be open, and no kernel may have anything cached.
     *
     * @param random decides which unsynced changes had already been written back
     */
    synchronized void losePower(RandomGenerator random) {
        VolatileNames.Tree root = survivingNames(random);
        loseContents(root, random);
        names.restore(root);
    }

    private void loseContents(VolatileNames.Tree tree, RandomGenerator random) {
        contents.losePower(tree.attributes().inode(), random);
        tree.children().values().forEach(child -> loseContents(child, random));
    }

    /** Returns what a power loss would leave now, without changing the disk. */
    synchronized DiskImage image(RandomGenerator random) {
        DiskImage image = new DiskImage(new HashSet<>(), new HashMap<>());
        addTo(image, Path.of(""), survivingNames(random), random);
        return image;
    }

    private void addTo(DiskImage image, Path path, VolatileNames.Tree tree, RandomGenerator random) {
        if (tree.isDirectory()) {
            image.directories().add(path);
            tree.children()
                    .forEach((name, child) ->
                            addTo(image, path.resolve(new String(name.toBytes(), UTF_8)), child, random));
        } else {
            image.files().put(path, contents.surviving(tree.attributes().inode(), random));
        }
    }

    private VolatileNames.Tree survivingNames(RandomGenerator random) {
        return names.surviving(changes -> durability == NameDurability.JOURNALED || changes == 0 || random.nextBoolean()
                ? 0
                : 1 + random.nextInt(changes));
    }

    private void commitJournal() {
        if (durability == NameDurability.JOURNALED) {
            names.syncAll();
        }
    }

    @Override
    public synchronized Attributes setAttributes(
            Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        change.sizeBytes().ifPresent(size -> contents.beforeChange(inode, size, Long.MAX_VALUE - size));
        return super.setAttributes(caller, inode, handle, change);
    }

    @Override
    public synchronized Opened open(Caller caller, InodeId inode, int flags) {
        if ((flags & TRUNCATE) != 0) {
            contents.beforeChange(inode, 0, Long.MAX_VALUE);
        }
        return super.open(caller, inode, flags);
    }

    @Override
    public synchronized void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        contents.beforeChange(inode, offset, source.remaining());
        super.write(caller, inode, handle, offset, source, flags);
    }

    @Override
    public synchronized void writePages(Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        contents.beforeChange(inode, offset, source.remaining());
        super.writePages(caller, inode, handle, offset, source);
    }

    @Override
    public synchronized void allocate(
            Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        contents.beforeChange(inode, offset, length);
        super.allocate(caller, inode, handle, mode, offset, length);
    }

    @Override
    public synchronized void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        super.fsync(inode, handle, dataOnly);
        contents.forget(inode);
        commitJournal();
    }

    @Override
    public synchronized void fsyncDirectory(Caller caller, InodeId directory, HandleId handle, boolean dataOnly) {
        super.fsyncDirectory(caller, directory, handle, dataOnly);
        names.sync(directory);
        commitJournal();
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
        names.changed(parent, name);
        return entry;
    }

    @Override
    public synchronized Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        return made(parent, name, super.makeDirectory(caller, parent, name, mode));
    }

    @Override
    public synchronized Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        boolean exists = names.find(parent, name).isPresent();
        if (exists && (flags & TRUNCATE) != 0) {
            contents.beforeChange(names.find(parent, name).orElseThrow(), 0, Long.MAX_VALUE);
        }
        Created created = super.create(caller, parent, name, mode, flags);
        if (!exists) {
            var _ = made(parent, name, created.entry());
        }
        return created;
    }

    @Override
    public synchronized void unlink(Caller caller, InodeId parent, Name name) {
        super.unlink(caller, parent, name);
        names.changed(parent, name);
    }

    @Override
    public synchronized void removeDirectory(Caller caller, InodeId parent, Name name) {
        super.removeDirectory(caller, parent, name);
        names.changed(parent, name);
    }

    @Override
    public synchronized void rename(
            Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
        super.rename(caller, parent, name, newParent, newName, mode);
        if (parent.equals(newParent)) {
            names.changed(parent, name, newName);
        } else {
            names.changed(parent, name);
            names.changed(newParent, newName);
        }
    }
}
