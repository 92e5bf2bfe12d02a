package io.dbfs.test.space;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.ObjectAccess;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Makes random changes to a filesystem, and copies its whole tree. */
final class RandomTree {
    private static final int READ_WRITE = 2;
    private static final Set<Errno> IMPOSSIBLE =
            Set.of(Errno.EEXIST, Errno.ENOENT, Errno.ENOTDIR, Errno.EISDIR, Errno.ENOTEMPTY, Errno.EINVAL, Errno.EPERM);

    /** The state of one name. */
    record Item(InodeId parent, Name name, InodeId inode, boolean isDirectory, int mode, long contents) {}

    private final FileSystem files;
    private final InodeId staging;
    private final SplittableRandom random;

    /** Changes also affect the directory {@code staging}, which is outside the tree. */
    RandomTree(FileSystem files, InodeId staging, SplittableRandom random) {
        this.files = files;
        this.staging = staging;
        this.random = random;
    }

    /** Returns all names by their paths. */
    Map<String, Item> copy() {
        return copy(InodeId.ROOT, "");
    }

    private Map<String, Item> copy(InodeId directory, String path) {
        Map<String, Item> items = new TreeMap<>();
        for (ObjectAccess.SortedEntry entry : files.objects()
                .readSorted(directory, new byte[0], 1000, List.of())
                .entries()) {
            Attributes found = entry.attributes();
            boolean isDirectory = found.type() == InodeType.DIRECTORY;
            String child = path + "/" + new String(entry.name().toBytes(), StandardCharsets.UTF_8);
            items.put(
                    child,
                    new Item(
                            directory,
                            entry.name(),
                            found.inode(),
                            isDirectory,
                            found.mode(),
                            isDirectory ? 0 : read(found.inode())));
            if (isDirectory) {
                items.putAll(copy(found.inode(), child));
            }
        }
        return items;
    }

    private long read(InodeId file) {
        HandleId handle = files.open(Caller.ROOT, file, 0).handle();
        ByteBuffer contents = ByteBuffer.allocate(Long.BYTES);
        int length = files.read(file, handle, 0, contents);
        files.release(file, handle);
        return length == 0 ? 0 : contents.getLong(0);
    }

    void write(InodeId file) {
        HandleId handle = files.open(Caller.ROOT, file, READ_WRITE).handle();
        files.write(
                Caller.ROOT, file, handle, 0, ByteBuffer.allocate(Long.BYTES).putLong(0, random.nextLong()));
        files.flush(file, handle);
        files.release(file, handle);
    }

    InodeId create(InodeId directory, Name name) {
        return files.makeNode(Caller.ROOT, directory, name, 0100644, 0)
                .attributes()
                .inode();
    }

    /** Attempts changes to the names that exist now. Those that POSIX does not allow are skipped. */
    void change(int attempts) {
        List<Item> items = new ArrayList<>(copy().values());
        items.addAll(copy(staging, "").values());
        List<InodeId> directories = new ArrayList<>(List.of(InodeId.ROOT, InodeId.ROOT, staging));
        items.stream().filter(Item::isDirectory).forEach(item -> directories.add(item.inode()));
        for (int attempt = 0; attempt < attempts; attempt++) {
            try {
                changeOne(items, oneOf(directories), Name.of("n" + random.nextInt(5)));
            } catch (FsException e) {
                if (!IMPOSSIBLE.contains(e.errno())) {
                    throw e;
                }
            }
        }
        files.sync(Caller.ROOT);
    }

    private void changeOne(List<Item> items, InodeId directory, Name name) {
        int choice = random.nextInt(items.isEmpty() ? 2 : 12);
        if (choice == 0) {
            files.makeDirectory(Caller.ROOT, directory, name, 0755);
            return;
        }
        if (choice == 1) {
            write(create(directory, name));
            return;
        }
        Item item = oneOf(items);
        switch (choice) {
            case 2, 3 -> files.link(Caller.ROOT, item.inode(), directory, name);
            case 4, 5 -> write(item.inode());
            case 6 ->
                files.setAttributes(
                        Caller.ROOT,
                        item.inode(),
                        Optional.empty(),
                        AttributeChange.NONE.withMode(random.nextInt(01000)));
            case 7 -> files.unlink(Caller.ROOT, item.parent(), item.name());
            case 8 -> files.removeDirectory(Caller.ROOT, item.parent(), item.name());
            default ->
                files.rename(
                        Caller.ROOT,
                        item.parent(),
                        item.name(),
                        directory,
                        name,
                        choice == 9 ? FileSystem.RenameMode.EXCHANGE : FileSystem.RenameMode.REPLACE);
        }
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
