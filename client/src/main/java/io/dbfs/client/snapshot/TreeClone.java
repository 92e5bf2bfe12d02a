package io.dbfs.client.snapshot;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.snapshot.DirectoryWalk.Child;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clones files and trees out of snapshots. The clones share their data with the snapshot, unless a policy puts them into another cluster.
 * They keep hard links, holes, owners, modes, times, extended attributes, ACLs and flags, and inherit nothing from the destination except
 * its policy.
 *
 * <p>Only root can enter a tree until it is complete. After a failure, the caller removes what exists of it, which has no flags yet.
 * Permissions are not checked, except by the {@link CloneRules}. Not thread-safe; blocks.
 */
public final class TreeClone implements AutoCloseable {
    private final FileSystem fileSystem;
    private final CloneRules rules;
    private final CloneWorkers workers;
    private final ContentsClone contents;
    private final InodeClone inodes;
    private final AtomicLong files = new AtomicLong();
    private long directories;

    /** The files of which further hard links may follow. */
    private final Map<InodeId, Linked> linked = new HashMap<>();

    /** Prepares for one or more clones. Hard links between them are kept. */
    public TreeClone(FileSystem fileSystem, CloneRules rules) {
        this.fileSystem = fileSystem;
        this.rules = rules;
        this.workers = new CloneWorkers(() -> rules.progress(totals()));
        this.contents = new ContentsClone(fileSystem, workers::requireRunning);
        this.inodes = new InodeClone(fileSystem, rules, contents);
    }

    /**
     * Clones a file or tree exactly as it was. The result is durable.
     *
     * @param source an inode in a snapshot
     * @throws FsException EEXIST if the name exists
     */
    @CanIgnoreReturnValue
    public static CloneTotals clone(FileSystem fileSystem, InodeId source, InodeId parent, Name name) {
        try (TreeClone clone = new TreeClone(fileSystem, CloneRules.EXACT)) {
            clone.add(source, parent, name);
            clone.finish(parent);
            return clone.totals();
        }
    }

    /**
     * Clones a file or tree without its flags, so that it can still be renamed or removed. After a failure nothing is running, and this
     * object can only be closed.
     */
    public void add(InodeId source, InodeId parent, Name name) {
        Attributes top = fileSystem.getAttributes(Caller.ROOT, source, Optional.empty());
        try {
            if (top.type() == InodeType.DIRECTORY) {
                addTree(top, parent, name);
            } else {
                workers.submit(fileTask(top, parent, name, /* top= */ true));
                workers.await();
            }
        } catch (RuntimeException e) {
            workers.stop();
            throw e;
        }
    }

    /**
     * Sets the immutable and append-only flags of all clones, and makes the clones durable.
     *
     * @param parent the directory that contains the last clone now
     */
    public void finish(InodeId parent) {
        inodes.setFlags();
        HandleId handle = fileSystem.openDirectory(Caller.ROOT, parent);
        try {
            fileSystem.fsyncDirectory(Caller.ROOT, parent, handle, /* dataOnly= */ false);
        } finally {
            fileSystem.releaseDirectory(parent, handle);
        }
    }

    public CloneTotals totals() {
        return new CloneTotals(files.get(), directories, contents.sharedBytes(), contents.copiedBytes());
    }

    private void addTree(Attributes source, InodeId parent, Name name) {
        Directory top = makeDirectory(source, parent, name, /* top= */ true);
        Deque<Directory> open = new ArrayDeque<>(List.of(top));
        DirectoryWalk walk = new DirectoryWalk(fileSystem, source, 0);
        for (Optional<Child> next = walk.next(); next.isPresent() || !walk.isAtTop(); next = walk.next()) {
            workers.requireRunning();
            rules.progress(totals());
            if (next.isEmpty()) {
                walk.leave();
                workers.submit(open.pop()::release);
                continue;
            }
            Child child = next.get();
            if (!rules.includes(walk.path(), child.name(), child.attributes())) {
                continue;
            }
            Directory directory = open.getFirst();
            if (child.attributes().type() == InodeType.DIRECTORY) {
                open.push(makeDirectory(child.attributes(), directory.clone.inode(), child.name(), /* top= */ false));
                walk.enter(child);
            } else {
                Runnable task = fileTask(child.attributes(), directory.clone.inode(), child.name(), /* top= */ false);
                directory.holders.incrementAndGet();
                workers.submit(() -> {
                    task.run();
                    directory.release();
                });
            }
        }
        workers.await();
        top.release();
    }

    private Directory makeDirectory(Attributes source, InodeId parent, Name name, boolean top) {
        Directory directory = new Directory(source, inodes.create(source, parent, name, top));
        directories++;
        return directory;
    }

    /** Returns the work for one name of anything but a directory. */
    private Runnable fileTask(Attributes source, InodeId parent, Name name, boolean top) {
        Linked first = linked.get(source.inode());
        if (first != null) {
            if (--first.namesLeft == 0) {
                linked.remove(source.inode());
            }
            // The task of the first name has started, so this wait ends.
            return () -> first.clone.join().ifPresent(inode -> {
                fileSystem.forget(
                        fileSystem
                                .link(Caller.ROOT, inode, parent, name)
                                .attributes()
                                .inode(),
                        1);
                files.incrementAndGet();
            });
        }
        Linked file = new Linked(source.linkCount() - 1);
        if (file.namesLeft > 0) {
            linked.put(source.inode(), file);
        }
        return () -> {
            try {
                Attributes clone = inodes.create(source, parent, name, top);
                inodes.finish(source, clone);
                files.incrementAndGet();
                file.clone.complete(Optional.of(clone.inode()));
            } finally {
                file.clone.complete(Optional.empty());
            }
        };
    }

    @Override
    public void close() {
        workers.close();
    }

    private static final class Linked {
        /** Empty if cloning has failed, which the task of the first name reports. */
        private final CompletableFuture<Optional<InodeId>> clone = new CompletableFuture<>();

        private int namesLeft;

        Linked(int namesLeft) {
            this.namesLeft = namesLeft;
        }
    }

    /** A new directory, which gets its attributes when the traversal has left it and all its files exist. */
    private final class Directory {
        private final Attributes source;
        private final Attributes clone;
        private final AtomicInteger holders = new AtomicInteger(1);

        Directory(Attributes source, Attributes clone) {
            this.source = source;
            this.clone = clone;
        }

        void release() {
            if (holders.decrementAndGet() == 0) {
                inodes.finish(source, clone);
            }
        }
    }
}
