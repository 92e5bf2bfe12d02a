package io.dbfs.services;

import com.google.protobuf.ByteString;
import io.dbfs.client.snapshot.CloneRules;
import io.dbfs.client.snapshot.CloneRules.Ownership;
import io.dbfs.client.snapshot.CloneTotals;
import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.client.snapshot.DirectoryWalk.Child;
import io.dbfs.client.snapshot.TreeClone;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.services.file.DestinationRoom;
import io.dbfs.services.file.StagingDirectory;
import io.dbfs.services.file.TreeCursor;
import io.dbfs.services.path.FilePath;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Clones what a user may read into staging directories, and moves it into place when it is complete. Not thread-safe; blocks. */
final class StagedClones implements AutoCloseable {
    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final FileSystem fileSystem;
    private final UserRules rules;
    private final Runnable step;
    private final LongSupplier wallNanos;
    private final TreeClone clone;
    private Optional<Job> running = Optional.empty();
    private Optional<InodeId> lastDestination = Optional.empty();
    private long renewedNanos;
    private long scaffolds;
    private long stagedBytes;

    /** The action for an entry of the source. */
    enum Choice {
        CLONE,
        /** A parent directory of the requested path, which the user has been able to search. */
        PASS_THROUGH,
        SKIP
    }

    /** Selects the entries below the top, by the names that lead to their directory. */
    interface Selection {
        Choice choose(List<Name> directory, Name name, Attributes source);
    }

    private record Job(FilePath source, Selection selection, StagingDirectory staging, DestinationRoom room) {}

    /** @param step runs often, and may throw to cancel the work */
    StagedClones(FileSystem fileSystem, UserRules rules, Runnable step, LongSupplier wallNanos) {
        this.fileSystem = fileSystem;
        this.rules = rules;
        this.step = step;
        this.wallNanos = wallNanos;
        this.clone = new TreeClone(fileSystem, new Rules());
    }

    /**
     * Clones a file or tree, and then deletes what is left in its staging directory.
     *
     * @param publish gets the staging directory, in which the clone has the name {@link StagingDirectory#TREE}
     */
    void stage(FilePath path, Attributes source, Selection selection, DestinationRoom room, Consumer<InodeId> publish) {
        InodeId destination = room.directory();
        stagedBytes = 0;
        charge(room, source);
        try (StagingDirectory staging = new StagingDirectory(fileSystem, destination)) {
            running = Optional.of(new Job(path, selection, staging, room));
            renewedNanos = wallNanos.getAsLong();
            clone.add(source.inode(), staging.inode(), StagingDirectory.TREE);
            staging.renew();
            publish.accept(staging.inode());
            lastDestination = Optional.of(destination);
        } finally {
            running = Optional.empty();
        }
    }

    /** Fails with EDQUOT before a file is cloned that no longer fits. Each hard link stands for its share of the file. */
    private void charge(DestinationRoom room, Attributes source) {
        if (source.type() == InodeType.REGULAR) {
            stagedBytes += source.allocatedBytes() / Math.max(1, source.linkCount());
            room.require(stagedBytes);
        }
    }

    /** Clones the selected entries of a directory into a live one. An entry whose name has been taken in the meantime is dropped. */
    void stageEntries(FilePath path, Attributes source, Selection selection, InodeId destination) {
        stage(path, source, selection, DestinationRoom.of(fileSystem, path, destination, Optional.empty()), staging -> {
            scaffolds++;
            Attributes top = DirectoryWalk.lookup(fileSystem, staging, StagingDirectory.TREE)
                    .orElseThrow(() -> new FsException(Errno.ESTALE, "the restore has expired; repeat it"));
            DirectoryWalk entries = new DirectoryWalk(fileSystem, top, 0);
            for (Optional<Child> next = entries.next(); next.isPresent(); next = entries.next()) {
                Name name = next.get().name();
                try {
                    fileSystem.rename(Caller.ROOT, top.inode(), name, destination, name, RenameMode.NO_REPLACE);
                } catch (FsException e) {
                    if (e.errno() != Errno.EEXIST) {
                        throw e;
                    }
                }
            }
        });
    }

    /** Sets the flags of what was published, and makes it durable. */
    void finish() {
        lastDestination.ifPresent(clone::finish);
    }

    CloneTotals totals() {
        CloneTotals all = clone.totals();
        return new CloneTotals(all.files(), all.directories() - scaffolds, all.sharedBytes(), all.copiedBytes());
    }

    @Override
    public void close() {
        clone.close();
    }

    private final class Rules implements CloneRules {
        @Override
        public boolean includes(List<Name> directory, Name name, Attributes source) {
            Job job = running.orElseThrow();
            Choice choice = job.selection().choose(directory, name, source);
            if (choice == Choice.CLONE) {
                rules.requireReadable(() -> job.source().resolve(directory).resolve(name), source);
                charge(job.room(), source);
            }
            if (choice != Choice.SKIP && source.type() == InodeType.DIRECTORY) {
                TreeCursor.requireDepth(directory.size());
            }
            return choice != Choice.SKIP;
        }

        @Override
        public Ownership ownership(Attributes source) {
            return rules.ownership(source);
        }

        @Override
        public boolean keepsXattr(Attributes source, ByteString name) {
            return rules.keepsXattr(source, name);
        }

        @Override
        public boolean keepsFlags() {
            return rules.keepsFlags();
        }

        @Override
        public void progress(CloneTotals totals) {
            step.run();
            if (Math.abs(wallNanos.getAsLong() - renewedNanos) >= RENEWAL_NANOS) {
                renewedNanos = wallNanos.getAsLong();
                running.orElseThrow().staging().renew();
            }
        }
    }
}
