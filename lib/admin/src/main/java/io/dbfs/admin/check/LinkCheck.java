package io.dbfs.admin.check;

import io.dbfs.admin.check.NameCheck.LinkedFile;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.tree.PathFinder;
import io.dbfs.common.Progress;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.NamesGrpc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Recounts the names of files whose link count differs from the number of names that a scan has found. */
final class LinkCheck {
    private static final int BATCH_MAX = 1000;

    private final SystemAccess system;
    private final Inconsistencies found;
    private final Progress progress;

    LinkCheck(SystemAccess system, Inconsistencies found, Progress progress) {
        this.system = system;
        this.found = found;
        this.progress = progress;
    }

    void run(Map<Long, LinkedFile> suspects) {
        List<Long> inodes = new ArrayList<>(suspects.keySet());
        for (int at = 0; at < inodes.size(); at += BATCH_MAX) {
            check(inodes.subList(at, Math.min(inodes.size(), at + BATCH_MAX)), suspects);
        }
    }

    private void check(List<Long> inodes, Map<Long, LinkedFile> suspects) {
        Map<Long, Inode> before = inodes(inodes);
        Map<Long, Integer> counts = PathFinder.countNames(system, inodes, progress);
        inodes(inodes).forEach((id, inode) -> {
            Inode earlier = before.getOrDefault(id, Inode.getDefaultInstance());
            int names = counts.getOrDefault(id, 0);
            // A file that was linked or renamed meanwhile cannot be checked.
            if (earlier.getCtimeNanos() == inode.getCtimeNanos() && names != inode.getLinkCount()) {
                LinkedFile file = suspects.getOrDefault(id, new LinkedFile(() -> "inode " + id, 0));
                found.add(
                        file.path().get(),
                        "has " + names + " directory entries, but its link count is " + inode.getLinkCount());
            }
        });
    }

    private Map<Long, Inode> inodes(List<Long> ids) {
        Map<Long, Inode> inodes = new HashMap<>();
        GetInodesRequest request = GetInodesRequest.newBuilder().addAllIds(ids).build();
        system.supernode(NamesGrpc.getGetInodesMethod(), request)
                .getInodesList()
                .forEach(inode -> inodes.put(inode.getId(), inode));
        return inodes;
    }
}
