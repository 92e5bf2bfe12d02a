package io.dbfs.admin.json;

import io.dbfs.files.ChangeType;
import io.dbfs.files.FileChange;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A change of a file, as JSON. The component names are the format: they may be added, but not changed or removed.
 *
 * @param oldPath where it was; null unless it was moved
 * @param size null unless it was written
 * @param parent the inode of the directory of the path; null unless it was created, deleted or moved
 * @param movedIn whether it existed elsewhere before; null unless it was created
 * @param cursor resumes after this change; null if there is none for it alone
 */
public record ListedChange(
        String change,
        String path,
        @Nullable String oldPath,
        String type,
        long inode,
        String time,
        @Nullable Long size,
        @Nullable Long parent,
        @Nullable Long oldParent,
        @Nullable Boolean movedIn,
        @Nullable String cursor) {

    public static ListedChange of(FileChange change, @Nullable String cursor) {
        return new ListedChange(
                change.getType().name().toLowerCase(Locale.ROOT),
                JsonText.path(change.getPath()),
                change.getOldPath().isEmpty() ? null : JsonText.path(change.getOldPath()),
                change.getFileType().name().toLowerCase(Locale.ROOT),
                change.getInode(),
                JsonText.time(change.getTimeNanos()),
                change.getType() == ChangeType.WRITTEN ? change.getSize() : null,
                change.getParent() == 0 ? null : change.getParent(),
                change.getOldParent() == 0 ? null : change.getOldParent(),
                change.getType() == ChangeType.CREATED ? change.getMovedIn() : null,
                cursor);
    }
}
