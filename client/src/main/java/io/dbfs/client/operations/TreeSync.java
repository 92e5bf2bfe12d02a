package io.dbfs.client.operations;

import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.contents.UnseenErrors;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.FileTable;
import io.dbfs.client.model.Identity;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Syncs many files at once, and reports their losses. Most kernels do not forward syncfs(2) to FUSE, so the fsync of a directory
 * covers the closed files below it. Those are normally durable already, and then it sends no request. Thread-safe; blocks.
 */
public final class TreeSync {
    private static final int INODES_PER_REQUEST = 1_000;

    private final FileTable files;
    private final UnseenErrors errors;
    private final AttributeService stats;
    private final NamesClient names;
    private final InodeId root;

    /** Where a file is, relative to a directory. A possible match is synced, but its loss must not fail an unrelated program. */
    private enum Place {
        ELSEWHERE,
        POSSIBLY_BELOW,
        BELOW
    }

    public TreeSync(FileTable files, UnseenErrors errors, AttributeService stats, NamesClient names, InodeId root) {
        this.files = files;
        this.errors = errors;
        this.stats = stats;
        this.names = names;
        this.root = root;
    }

    /**
     * Makes the closed files below a directory durable.
     *
     * @throws FsException the first failure, after all files were tried
     */
    public void syncClosed(InodeId directory) {
        runAll(List.of(() -> syncBelow(directory), () -> reportBelow(directory), errors::reportOverflow));
    }

    /** Implements syncfs(2). Fails like {@link #syncClosed}. */
    public void syncAll() {
        List<Runnable> steps = new ArrayList<>();
        files.forEach(file -> steps.add(() -> file.writer().sync()));
        steps.add(names.syncOf(InodeId.ROOT));
        steps.add(() -> syncClosed(root));
        runAll(steps);
    }

    /** Makes all closed files durable before the mount stops. It does not need the supernode. */
    public void close() {
        forEach(files.unsynced().list(), files::syncClosed);
    }

    private void syncBelow(InodeId directory) {
        forEach(below(directory, files.unsynced().list(), Place.POSSIBLY_BELOW), inode -> {
            files.syncClosed(inode);
            ThreadOperation.current().progressed();
        });
    }

    private void reportBelow(InodeId directory) {
        // A full table is also searched for deleted files.
        List<InodeId> due = errors.inodes().stream()
                .filter(inode -> errors.isFull() || errors.of(inode).isDueFor(directory))
                .toList();
        forEach(below(directory, due, Place.BELOW), inode -> errors.of(inode).reportToDirectory(directory));
    }

    /** Returns the files that are below the directory with at least this certainty, and forgets those that were deleted. */
    private List<InodeId> below(InodeId directory, List<InodeId> candidates, Place least) {
        List<InodeId> found = new ArrayList<>();
        for (int from = 0; from < candidates.size(); from += INODES_PER_REQUEST) {
            List<InodeId> some = candidates.subList(from, Math.min(candidates.size(), from + INODES_PER_REQUEST));
            List<@Nullable Identity> identities = stats.identities(some);
            for (int i = 0; i < some.size(); i++) {
                Identity file = identities.get(i);
                if (file == null || file.linkCount() == 0) {
                    files.unsynced().remove(some.get(i));
                    errors.forget(some.get(i));
                } else if (directory.equals(root) || place(file, directory).compareTo(least) >= 0) {
                    found.add(file.inode());
                }
                ThreadOperation.current().progressed();
            }
        }
        return found;
    }

    /** At most one parent of a file is known. Concurrent renames can make the parents appear as a cycle. */
    private Place place(Identity file, InodeId directory) {
        Set<InodeId> visited = new HashSet<>();
        InodeId parent = file.parent();
        while (parent != null && visited.add(parent)) {
            if (parent.equals(directory)) {
                return Place.BELOW;
            }
            if (parent.equals(root)) {
                return file.linkCount() > 1 ? Place.POSSIBLY_BELOW : Place.ELSEWHERE;
            }
            Identity above = stats.identities(List.of(parent)).get(0);
            parent = above == null ? null : above.parent();
        }
        return Place.POSSIBLY_BELOW;
    }

    private static void forEach(List<InodeId> inodes, Consumer<InodeId> action) {
        runAll(inodes.stream()
                .<Runnable>map(inode -> () -> action.accept(inode))
                .toList());
    }

    private static void runAll(List<Runnable> steps) {
        FsException first = null;
        for (Runnable step : steps) {
            try {
                step.run();
            } catch (FsException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw FileOperations.asSyncError(first);
        }
    }
}
