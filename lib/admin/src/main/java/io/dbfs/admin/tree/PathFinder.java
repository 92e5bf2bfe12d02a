package io.dbfs.admin.tree;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Progress;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.FindNamesReply;
import io.dbfs.proto.FindNamesRequest;
import io.dbfs.proto.GetInodesReply;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.ReadDirectoryReply;
import io.dbfs.proto.ReadDirectoryRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the paths of inodes. Directories store their parent, files do not: finding files requires one scan of all directory
 * entries. Entries that are moved during the scan may be missed.
 */
public final class PathFinder {
    private static final long ROOT = 1;
    /** Exceeds the depth of any possible path; ends the walk if directories are moved concurrently. */
    private static final int DEPTH_MAX = 10_000;

    private final SystemAccess access;
    private final Progress.Step step;
    /** Paths of directories, without a trailing slash; empty for a deleted one. */
    private final Map<Long, Optional<String>> directories = new HashMap<>(Map.of(ROOT, Optional.of("")));

    private PathFinder(SystemAccess access, Progress.Step step) {
        this.access = access;
        this.step = step;
    }

    /** The paths of each inode that has a name. */
    public static Map<Long, List<String>> find(SystemAccess system, Collection<Long> inodes, Progress progress) {
        if (inodes.isEmpty()) {
            return Map.of();
        }
        try (Progress.Step step =
                progress.start("names", system.statusFromLeader().getInodes())) {
            return new PathFinder(system, step).paths(inodes);
        }
    }

    /** Counts the directory entries of each inode, including those among the transfers, which have no path. */
    public static Map<Long, Integer> countNames(SystemAccess system, Collection<Long> inodes, Progress progress) {
        Map<Long, Integer> counts = new HashMap<>();
        try (Progress.Step step =
                progress.start("names", system.statusFromLeader().getInodes())) {
            new PathFinder(system, step).scan(inodes, found -> counts.merge(found.getInode(), 1, Integer::sum));
        }
        return counts;
    }

    private Map<Long, List<String>> paths(Collection<Long> inodes) {
        Map<Long, List<String>> paths = new HashMap<>();
        scan(
                inodes,
                found -> directory(found.getDirectory())
                        .ifPresent(parent -> paths.computeIfAbsent(found.getInode(), key -> new ArrayList<>())
                                .add(parent + "/" + found.getName().toStringUtf8())));
        return paths;
    }

    private void scan(Collection<Long> inodes, Consumer<FindNamesReply.Found> visitor) {
        FindNamesRequest.Builder request = FindNamesRequest.newBuilder().addAllInodes(inodes);
        for (boolean end = false; !end; ) {
            FindNamesReply page = access.supernode(NamesGrpc.getFindNamesMethod(), request.build());
            page.getFoundList().forEach(visitor);
            step.add(page.getScanned());
            end = page.getEnd();
            request.setAfterDirectory(page.getDirectory()).setAfterName(page.getName());
        }
    }

    private Optional<String> directory(long inode) {
        Optional<String> cached = directories.get(inode);
        if (cached == null) {
            cached = resolve(inode);
            directories.put(inode, cached);
        }
        return cached;
    }

    /** Walks up to a directory with a cached path, and caches the paths of those on the way. */
    private Optional<String> resolve(long inode) {
        List<String> below = new ArrayList<>();
        Set<Long> passed = new HashSet<>();
        long at = inode;
        while (!directories.containsKey(at)) {
            if (!passed.add(at) || passed.size() > DEPTH_MAX) {
                return Optional.empty();
            }
            long directory = at;
            Optional<Long> parent = parent(directory);
            Optional<String> name = parent.flatMap(above -> nameIn(above, directory));
            if (name.isEmpty()) {
                return Optional.empty();
            }
            below.add(name.get());
            at = parent.get();
        }
        Collections.reverse(below);
        String rest = below.isEmpty() ? "" : "/" + String.join("/", below);
        return directories.getOrDefault(at, Optional.empty()).map(above -> above + rest);
    }

    private Optional<Long> parent(long directory) {
        GetInodesReply reply = access.supernode(
                NamesGrpc.getGetInodesMethod(),
                GetInodesRequest.newBuilder().addIds(directory).build());
        return reply.getInodesList().stream().map(Inode::getParent).findFirst();
    }

    private Optional<String> nameIn(long parent, long child) {
        ReadDirectoryRequest.Builder request = ReadDirectoryRequest.newBuilder().setDirectory(parent);
        while (true) {
            Optional<ReadDirectoryReply> found = page(request.build());
            if (found.isEmpty()) {
                return Optional.empty();
            }
            ReadDirectoryReply page = found.get();
            for (DirectoryEntry entry : page.getEntriesList()) {
                if (entry.getInodeId() == child) {
                    return Optional.of(entry.getName().toStringUtf8());
                }
                request.setAfterCookie(entry.getCookie());
            }
            if (page.getEnd() || page.getEntriesCount() == 0) {
                return Optional.empty();
            }
        }
    }

    /** Empty if the directory was deleted. */
    private Optional<ReadDirectoryReply> page(ReadDirectoryRequest request) {
        try {
            return Optional.of(access.supernode(NamesGrpc.getReadDirectoryMethod(), request));
        } catch (FsException refused) {
            if (refused.errno() == Errno.ENOENT) {
                return Optional.empty();
            }
            throw refused;
        }
    }
}
