package io.dbfs.admin.tree;

import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Asks clusters for the sizes of files, many at once. Not thread-safe. */
final class FileSizes {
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
