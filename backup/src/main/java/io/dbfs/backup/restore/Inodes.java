package io.dbfs.backup.restore;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.backup.FileClient;
import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.fuse.Xattrs;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Stream;

/** The file operations of a restore, which act as root and never follow symbolic links. */
record Inodes(FileSystem files) {
    static final int PRIVATE_DIRECTORY = 0700;

    Attributes stat(InodeId inode) {
        return files.getAttributes(Caller.ROOT, inode, Optional.empty());
    }

    Optional<Attributes> find(InodeId directory, List<String> names) {
        return FileClient.find(files, directory, names);
    }

    /** Returns the directory at these names, and creates those that are missing. */
    @CanIgnoreReturnValue
    InodeId makeDirectories(InodeId top, List<String> names) {
        InodeId directory = top;
        for (String name : names) {
            InodeId parent = directory;
            directory = find(parent, List.of(name))
                    .orElseGet(() -> files.makeDirectory(Caller.ROOT, parent, FileClient.name(name), PRIVATE_DIRECTORY)
                            .attributes())
                    .inode();
        }
        return directory;
    }

    /** Returns the names in a directory, which are read as they are needed. */
    Stream<Name> list(InodeId directory) {
        DirectoryWalk walk = new DirectoryWalk(files, stat(directory), 0);
        return Stream.iterate(walk.next(), Optional::isPresent, previous -> walk.next())
                .map(child -> child.orElseThrow().name());
    }

    /** Deletes a directory with everything in it, if it exists. */
    void deleteTree(InodeId parent, Name name) {
        DirectoryWalk.lookup(files, parent, name).ifPresent(top -> DirectoryWalk.deleteTree(files, parent, name, top));
    }

    /** Stores a short text atomically, as the target of a new symbolic link. */
    void writeText(InodeId directory, String name, String text) {
        files.forget(
                files.makeSymlink(Caller.ROOT, directory, Name.of(name), text.getBytes(StandardCharsets.UTF_8))
                        .attributes()
                        .inode(),
                1);
    }

    Optional<String> readText(InodeId directory, List<String> names) {
        return find(directory, names)
                .map(link -> new String(files.readLink(Caller.ROOT, link.inode()), StandardCharsets.UTF_8));
    }

    /** Returns the number and the sizes of the regular files below a directory. Each hard link counts. */
    LongSummaryStatistics measure(Attributes top) {
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        DirectoryWalk walk = new DirectoryWalk(files, top, 0);
        for (Optional<DirectoryWalk.Child> next = walk.next();
                next.isPresent() || !walk.isAtTop();
                next = walk.next()) {
            if (next.isEmpty()) {
                walk.leave();
            } else if (FileClient.isDirectory(next.get().attributes())) {
                walk.enter(next.get());
            } else if (next.get().attributes().type() == InodeType.REGULAR) {
                sizes.accept(next.get().attributes().sizeBytes());
            }
        }
        return sizes;
    }

    void change(InodeId inode, AttributeChange change) {
        var _ = files.setAttributes(Caller.ROOT, inode, Optional.empty(), change);
    }

    void setTimes(InodeId inode, long nanos) {
        AttributeChange.TimeChange time = AttributeChange.TimeChange.to(nanos);
        change(inode, AttributeChange.NONE.withAtime(time).withMtime(time));
    }

    void removeAcls(InodeId inode) {
        for (byte[] name : files.listXattrs(Caller.ROOT, inode)) {
            if (Xattrs.isAccessList(name)) {
                files.removeXattr(Caller.ROOT, inode, name);
            }
        }
    }

    /** Makes everything below a directory durable, and fails if a write was lost. */
    void sync(InodeId directory) {
        HandleId handle = files.openDirectory(Caller.ROOT, directory);
        try {
            files.fsyncDirectory(Caller.ROOT, directory, handle, /* dataOnly= */ false);
        } finally {
            files.releaseDirectory(directory, handle);
        }
    }
}
