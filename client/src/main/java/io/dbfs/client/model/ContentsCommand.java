package io.dbfs.client.model;

import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A change of file contents, applied atomically by the file's cluster. Times are nanoseconds since the epoch. */
public sealed interface ContentsCommand {
    /** The files that it names, in order; a clone's source comes first. */
    List<InodeId> files();

    /**
     * Newly written extents.
     *
     * @param newChunks chunks that the extents refer to and that are not registered yet
     * @param extents later ones override earlier ones; holes, inline bytes, and stored ones
     * @param writtenNanos by the writer's clock
     * @param durability of all data that the writer has stored for the file
     */
    record NewData(List<StoredChunk> newChunks, List<Extent> extents, long writtenNanos, Durability durability) {
        public NewData {
            newChunks = List.copyOf(newChunks);
            extents = List.copyOf(extents);
        }
    }

    /**
     * How much of a file is durable.
     *
     * @param newChunks whether all chunks of this command are durable
     * @param version the file is durable up to this version
     */
    record Durability(boolean newChunks, long version) {
        public static final Durability NONE = new Durability(/* newChunks= */ false, 0);
    }

    /**
     * write(2), pwrite(2), and fallocate(2) where it makes holes.
     *
     * @param minSizeBytes minimum size of the file afterwards
     * @param atimeNanos the time that a program set after the write
     * @param mtimeNanos as {@code atimeNanos}
     */
    record Commit(InodeId inode, NewData data, long minSizeBytes, OptionalLong atimeNanos, OptionalLong mtimeNanos)
            implements ContentsCommand {
        @Override
        public List<InodeId> files() {
            return List.of(inode);
        }
    }

    /** The first commits of files that were created under a directory lease, with inline bytes or slices of a pack. Idempotent. */
    record Initialize(List<Commit> commits, Optional<StoredChunk> pack) implements ContentsCommand {
        public Initialize(List<Commit> commits) {
            this(commits, Optional.empty());
        }

        public Initialize {
            commits = List.copyOf(commits);
        }

        @Override
        public List<InodeId> files() {
            return commits.stream().map(Commit::inode).toList();
        }
    }

    /** write(2) under O_APPEND: the extents begin at offset 0, which is the file's end when this is applied. */
    record Append(InodeId inode, NewData data) implements ContentsCommand {
        @Override
        public List<InodeId> files() {
            return List.of(inode);
        }
    }

    /**
     * truncate(2), utimensat(2), chattr(1).
     *
     * @param initial the inode, with the times of a file that was never written
     * @param nowNanos by the caller's clock
     */
    record SetAttributes(
            Identity initial,
            OptionalLong sizeBytes,
            TimeChange atime,
            TimeChange mtime,
            Optional<InodeFlags> flags,
            long nowNanos)
            implements ContentsCommand {
        @Override
        public List<InodeId> files() {
            return List.of(initial.inode());
        }
    }

    /** copy_file_range(2): the target range shares the chunks of the source range, which may be in the same file. */
    record Clone(
            InodeId source,
            long sourceEpoch,
            long sourceOffset,
            InodeId target,
            long targetOffset,
            long length,
            long nowNanos)
            implements ContentsCommand {
        @Override
        public List<InodeId> files() {
            return List.of(source, target);
        }
    }

    /** Updates the atimes of at most 1000 files. */
    record Touch(List<Access> accesses) implements ContentsCommand {
        public Touch {
            accesses = List.copyOf(accesses);
        }

        @Override
        public List<InodeId> files() {
            return accesses.stream().map(Access::inode).toList();
        }
    }

    /** The time of a file's last read. */
    record Access(InodeId inode, long atimeNanos) {}
}
