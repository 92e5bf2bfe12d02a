package io.dbfs.cli.monitor;

import io.dbfs.admin.AdminClient;
import io.dbfs.common.Progress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** Selects whether a command resolves the inode numbers that servers report to paths. */
final class PathOptions {
    @Option(names = "--paths", description = "Show file paths instead of inode numbers. This scans all directories.")
    private boolean paths;

    /** Returns the paths of files, if they are wanted. */
    Map<Long, List<String>> of(Collection<Long> inodes, AdminClient admin, Progress progress) {
        return paths ? admin.paths(inodes, progress) : Map.of();
    }
}
