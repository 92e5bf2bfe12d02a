package io.dbfs.backup.restore;

import io.dbfs.backup.restic.Selection;
import java.util.Optional;

/** A path in a backup, and the path that it gets in the system. */
public record RestorePaths(String source, String destination) {
    public RestorePaths {
        source = Selection.normalize("--path", source);
        destination = Selection.normalize("--to", destination);
    }

    /** Whether the whole system is restored, including the settings that belong to no directory. */
    public boolean isWholeSystem() {
        return source.equals("/") && isInPlace();
    }

    boolean isInPlace() {
        return source.equals(destination);
    }

    /** Whether a path of the backup is restored, or is a directory above what is restored. */
    boolean touches(String path) {
        return Selection.contains(source, path) || Selection.contains(path, source);
    }

    /** Returns where a path of the backup is restored, if it is. */
    Optional<String> translate(String path) {
        return Selection.contains(source, path)
                ? Optional.of(Selection.normalize(destination + "/" + path.substring(source.length())))
                : Optional.empty();
    }
}
