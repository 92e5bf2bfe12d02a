package io.dbfs.admin.check;

import io.dbfs.admin.tree.TreeServers;
import io.dbfs.admin.tree.TreeWalk;
import io.dbfs.common.Progress;
import io.dbfs.common.text.ByteText;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.DirectoryPart;
import io.dbfs.proto.Inode;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds every name of the files that have lost data, with one traversal of the namespace. Only the inode numbers of damaged files are kept
 * in memory. Not thread-safe.
 */
final class AffectedFiles implements TreeWalk.Visitor<CheckedDirectory> {
    private static final int BATCH_MAX = 1000;

    private final TreeServers servers;
    private final LostPeriods periods;
    private final Set<Long> damaged;
    private final Consumer<String> found;
    private final Progress.Step step;
    private final Map<Integer, List<Candidate>> waiting = new HashMap<>();

    private record Candidate(long inode, Supplier<String> path) {}

    /**
     * @param damaged inodes that are reported in any case
     * @param found receives each path as {@link ByteText}
     */
    AffectedFiles(
            TreeServers servers, LostPeriods periods, Set<Long> damaged, Consumer<String> found, Progress.Step step) {
        this.servers = servers;
        this.periods = periods;
        this.damaged = damaged;
        this.found = found;
        this.step = step;
    }

    void run(Inode root) {
        new TreeWalk<>(servers, this).run(root, new CheckedDirectory());
        waiting.forEach(this::reportMissing);
    }

    @Override
    public void visit(CheckedDirectory directory, DirectoryPart part) {
        for (DirectoryEntry entry : part.getEntriesList()) {
            Inode inode = entry.getInode();
            Supplier<String> path = directory.entry(ByteText.decode(entry.getName()));
            if (damaged.contains(inode.getId())) {
                found.accept(path.get());
            } else if (periods.contains(inode)) {
                List<Candidate> batch = waiting.computeIfAbsent(inode.getHomeCluster(), home -> new ArrayList<>());
                batch.add(new Candidate(inode.getId(), path));
                if (batch.size() == BATCH_MAX) {
                    reportMissing(inode.getHomeCluster(), batch);
                }
            }
        }
        step.add(part.getEntriesCount());
    }

    private void reportMissing(int home, List<Candidate> batch) {
        if (batch.isEmpty()) {
            return;
        }
        StatReply reply = servers.stat(
                home,
                StatRequest.newBuilder()
                        .addAllInodes(batch.stream().map(Candidate::inode).toList())
                        .build());
        for (int at = 0; at < batch.size(); at++) {
            if (!reply.getFiles(at).getExists()) {
                found.accept(batch.get(at).path().get());
            }
        }
        batch.clear();
    }

    @Override
    public CheckedDirectory enter(CheckedDirectory directory, DirectoryEntry subdirectory) {
        return new CheckedDirectory(directory, ByteText.decode(subdirectory.getName()));
    }
}
