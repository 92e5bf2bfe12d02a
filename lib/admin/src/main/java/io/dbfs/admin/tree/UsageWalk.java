package io.dbfs.admin.tree;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.Progress;
import io.dbfs.common.text.ByteText;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.DirectoryPart;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Computes the usage of a tree by traversing it. Not thread-safe. */
public final class UsageWalk implements TreeWalk.Visitor<DirectoryUsage> {
    /** The maximum number of directories with their own row. Deeper ones then count towards their parent. */
    private static final int LISTED_MAX = 100_000;

    private final TreeServers servers;
    private final FileSizes sizes;
    private final int depth;
    private final Progress.Step step;
    /** The number of names still to be found for each hard-linked file. A file is removed with its last name. */
    private final Map<Long, Integer> linked = new HashMap<>();

    private int listed;

    /** @param depth the depth down to which directories are listed separately */
    UsageWalk(TreeServers servers, int depth, Progress.Step step) {
        this.servers = servers;
        this.depth = depth;
        this.step = step;
        sizes = new FileSizes(servers);
    }

    /** The usage of a directory or file, then of the directories below it, the largest first. */
    public static List<UsageRow> run(SystemAccess system, Inode top, String path, int depth, Progress progress) {
        // The number of names is known only for the whole system.
        long names = top.getId() == SystemTree.ROOT ? system.statusFromLeader().getInodes() : 0;
        try (Progress.Step step = progress.start("names", names)) {
            return new UsageWalk(new SystemTree(system), depth, step)
                    .run(top, path)
                    .rows();
        }
    }

    DirectoryUsage run(Inode top, String path) {
        DirectoryUsage usage = DirectoryUsage.top(path);
        if (top.getType() == InodeType.DIRECTORY) {
            new TreeWalk<>(servers, this).run(top, usage);
        } else {
            count(top, usage);
        }
        sizes.finish();
        return usage;
    }

    @Override
    public void visit(DirectoryUsage directory, DirectoryPart part) {
        for (DirectoryEntry entry : part.getEntriesList()) {
            if (entry.hasInode()) {
                count(entry.getInode(), directory);
            }
        }
        step.add(part.getEntriesCount());
    }

    private void count(Inode inode, DirectoryUsage usage) {
        if (inode.getType() == InodeType.DIRECTORY) {
            usage.addDirectory();
        } else if (isFirstName(inode)) {
            if (inode.getType() == InodeType.REGULAR) {
                sizes.add(inode.getHomeCluster(), inode.getId(), usage);
            } else {
                usage.addOther();
            }
        }
    }

    private boolean isFirstName(Inode inode) {
        if (inode.getLinkCount() <= 1) {
            return true;
        }
        Integer left = linked.get(inode.getId());
        int rest = (left == null ? inode.getLinkCount() : left) - 1;
        if (rest <= 0) {
            linked.remove(inode.getId());
        } else {
            linked.put(inode.getId(), rest);
        }
        return left == null;
    }

    @Override
    public DirectoryUsage enter(DirectoryUsage directory, DirectoryEntry subdirectory) {
        if (directory.depth() >= depth || listed >= LISTED_MAX) {
            return directory;
        }
        listed++;
        return directory.child(ByteText.decode(subdirectory.getName()));
    }

    @Override
    public boolean wantsAddedEntries() {
        return false;
    }

    /** Asks clusters for the sizes of files, many at once. Not thread-safe. */
    private static final class FileSizes {
        private static final int BATCH_MAX = 1000;

        private final TreeServers servers;
        private final Map<Integer, List<Pending>> waiting = new HashMap<>();

        private record Pending(long inode, DirectoryUsage usage) {}

        FileSizes(TreeServers servers) {
            this.servers = servers;
        }

        /** Counts a file in {@code usage}, now or at the latest with {@link #finish}. */
        void add(int homeCluster, long inode, DirectoryUsage usage) {
            List<Pending> batch = waiting.computeIfAbsent(homeCluster, id -> new ArrayList<>());
            batch.add(new Pending(inode, usage));
            if (batch.size() == BATCH_MAX) {
                ask(homeCluster, batch);
            }
        }

        void finish() {
            waiting.forEach(this::ask);
        }

        private void ask(int homeCluster, List<Pending> batch) {
            if (batch.isEmpty()) {
                return;
            }
            StatReply reply = servers.stat(
                    homeCluster,
                    StatRequest.newBuilder()
                            .addAllInodes(batch.stream().map(Pending::inode).toList())
                            .build());
            for (int at = 0; at < batch.size(); at++) {
                FileAttributes file = reply.getFiles(at);
                batch.get(at).usage().addFile(file.getSize(), file.getAllocatedBytes());
            }
            batch.clear();
        }
    }
}
