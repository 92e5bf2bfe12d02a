package io.dbfs.admin.check;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.tree.RetainedAdmin;
import io.dbfs.admin.tree.RetainedAdmin.RetainedVersion;
import io.dbfs.common.Progress;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.Inode;
import io.dbfs.proto.StatRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the files that have lost contents in a restore, rollback or failover. A retained version proves such a loss. Without one, a lost
 * file looks like one that was never written, so all files without contents from a lost period are reported. Not thread-safe.
 */
final class MissingContentsCheck {
    private static final int BATCH_MAX = 1000;

    private final SystemAccess system;
    private final Inconsistencies found;
    private final LostPeriods periods;
    private final Set<Long> retained = new HashSet<>();
    /** The paths of the files to look up, by home cluster and inode. */
    private final Map<Integer, Map<Long, Supplier<String>>> waiting = new HashMap<>();

    MissingContentsCheck(SystemAccess system, Inconsistencies found, LostPeriods periods) {
        this.system = system;
        this.found = found;
        this.periods = periods;
    }

    void reportRetained(Progress progress) {
        for (RetainedVersion version : new RetainedAdmin(system).list(progress)) {
            if (version.isNewest() && retained.add(Long.parseUnsignedLong(version.inode()))) {
                found.add(
                        version.path(),
                        "has lost contents, but cluster " + version.cluster() + " retains a version of "
                                + Quantities.describeBytes(version.bytes()) + " (see: dbfs retained list)");
            }
        }
    }

    /** Checks a regular file, at the latest in {@link #finish}. */
    void visit(Inode file, Supplier<String> path) {
        if (periods.contains(file) && !retained.contains(file.getId())) {
            Map<Long, Supplier<String>> batch =
                    waiting.computeIfAbsent(file.getHomeCluster(), home -> new LinkedHashMap<>());
            batch.putIfAbsent(file.getId(), path);
            if (batch.size() == BATCH_MAX) {
                check(file.getHomeCluster(), batch);
                waiting.remove(file.getHomeCluster());
            }
        }
    }

    void finish() {
        waiting.forEach(this::check);
    }

    private void check(int home, Map<Long, Supplier<String>> batch) {
        system
                .contents(
                        home,
                        ContentsGrpc.getStatMethod(),
                        StatRequest.newBuilder().addAllInodes(batch.keySet()).build())
                .getFilesList()
                .stream()
                .filter(file -> !file.getExists())
                .map(file -> Objects.requireNonNull(batch.get(file.getInode())).get())
                .forEach(
                        path -> found.add(
                                path,
                                "has no contents, which a restore, rollback or failover may have lost; replace the file, or touch it if it should be empty"));
    }
}
