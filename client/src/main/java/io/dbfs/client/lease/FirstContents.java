package io.dbfs.client.lease;

import io.dbfs.client.contents.WriteLimits;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsCommand.Commit;
import io.dbfs.client.model.ContentsCommand.NewData;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.FileSize;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The contents of a new file that its cluster does not have yet: one commit of bytes in memory, and the times that were set since.
 *
 * @param commit has both times set
 */
record FirstContents(Commit commit) {
    /** Keeps requests small, and lets one reply have all extents. */
    private static final int EXTENTS_MAX = 16;

    /** Returns the contents after a file's first command, or empty if that command cannot be deferred. */
    static Optional<FirstContents> of(ContentsCommand command) {
        return switch (command) {
            case Commit first
            when isInline(first.data()) -> {
                long now = first.data().writtenNanos();
                yield Optional.of(of(
                        first.inode(),
                        first.data().extents(),
                        first.minSizeBytes(),
                        first.atimeNanos().orElse(now),
                        first.mtimeNanos().orElse(now),
                        now));
            }
            case ContentsCommand.Append append ->
                of(new Commit(append.inode(), append.data(), 0, OptionalLong.empty(), OptionalLong.empty()));
            case ContentsCommand.SetAttributes set -> {
                Identity file = set.initial();
                yield of(file.inode(), List.of(), 0, file.atimeNanos(), file.mtimeNanos(), 0)
                        .then(command);
            }
            default -> Optional.empty();
        };
    }

    private static boolean isInline(NewData data) {
        return !data.extents().isEmpty()
                && data.extents().size() <= EXTENTS_MAX
                && data.extents().stream()
                        .allMatch(extent ->
                                extent.source() instanceof ExtentSource.Inline && extent.end() <= FileSize.BYTES_MAX);
    }

    private static FirstContents of(
            InodeId inode, List<Extent> extents, long minSize, long atime, long mtime, long ctime) {
        NewData data = new NewData(List.of(), extents, ctime, ContentsCommand.Durability.NONE);
        return new FirstContents(new Commit(inode, data, minSize, OptionalLong.of(atime), OptionalLong.of(mtime)));
    }

    /** Returns the contents after a further command, or empty unless that command only sets times. */
    Optional<FirstContents> then(ContentsCommand command) {
        if (!(command instanceof ContentsCommand.SetAttributes set)
                || set.sizeBytes().isPresent()
                || set.flags().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(of(
                commit.inode(),
                commit.data().extents(),
                commit.minSizeBytes(),
                time(set.atime(), commit.atimeNanos(), set.nowNanos()),
                time(set.mtime(), commit.mtimeNanos(), set.nowNanos()),
                Math.max(commit.data().writtenNanos(), set.nowNanos())));
    }

    private static long time(TimeChange change, OptionalLong before, long nowNanos) {
        return switch (change.kind()) {
            case KEEP -> before.orElseThrow();
            case NOW -> nowNanos;
            case SET -> change.nanos();
        };
    }

    /** Returns whether the contents are too large to be stored inline. */
    boolean needsPack() {
        return bytes() > WriteLimits.INLINE_BYTES;
    }

    long bytes() {
        long bytes = 0;
        for (Extent extent : commit.data().extents()) {
            bytes += extent.length();
        }
        return bytes;
    }

    /** Returns the attributes as the cluster will store them. A batch's extents are sorted and do not overlap. */
    ContentsAttributes attributes() {
        List<Extent> extents = commit.data().extents();
        long end = extents.isEmpty() ? 0 : extents.get(extents.size() - 1).end();
        long version = extents.isEmpty() ? 0 : 1;
        return new ContentsAttributes(
                commit.inode(),
                /* exists= */ true,
                Math.max(end, commit.minSizeBytes()),
                version,
                version,
                commit.atimeNanos().orElseThrow(),
                commit.mtimeNanos().orElseThrow(),
                commit.data().writtenNanos(),
                bytes(),
                0,
                InodeFlags.NONE);
    }

    /** Returns all extents of the file. */
    FileExtents extents() {
        return new FileExtents(attributes(), commit.data().extents(), Long.MAX_VALUE, 0);
    }
}
