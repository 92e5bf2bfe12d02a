package io.dbfs.admin.check;

import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.RollbackStatus;
import java.util.List;
import java.util.Map;

/** The periods whose changes a restore, rollback or failover may have lost, for each home cluster. */
record LostPeriods(Map<Integer, List<RollbackStatus>> byHome) {
    boolean isEmpty() {
        return byHome.values().stream().allMatch(List::isEmpty);
    }

    /** Whether an inode is a regular file that was created in such a period. */
    boolean contains(Inode inode) {
        long born = inode.getBirthNanos();
        return inode.getType() == InodeType.REGULAR
                && byHome.getOrDefault(inode.getHomeCluster(), List.of()).stream()
                        .anyMatch(lost -> lost.getLostFromNanos() <= born && born < lost.getLostUntilNanos());
    }
}
