package io.dbfs.client.lease;

import io.dbfs.client.connection.Clusters;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.common.ClusterId;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.lease.LeaseJournal;
import io.dbfs.proto.Inode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the files that a replay must not delete. After a revocation, other mounts see files that the journal has already
 * deleted or replaced, and may write to them. The supernode does not know about such writes.
 */
final class RewrittenFiles {
    private static final Logger LOG = LoggerFactory.getLogger(RewrittenFiles.class);

    /** Tolerated difference between the clocks of the supernode and the writer. */
    private static final long CLOCK_MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int FILES_PER_REQUEST = 1_000;

    private RewrittenFiles() {}

    /**
     * Returns the files that the first {@code count} entries delete, and that were written after the revocation or that their
     * cluster refuses to check. After a timeout, the replay is repeated.
     */
    static List<Long> of(List<LeaseJournal.Pending> entries, int count, long revokedNanos, Clusters clusters) {
        Set<Long> created = entries.stream().map(LeaseJournal.Pending::newFile).collect(Collectors.toSet());
        Map<ClusterId, List<InodeId>> deleted = new HashMap<>();
        for (LeaseJournal.Pending entry : entries.subList(0, count)) {
            Inode file = entry.deletedFile();
            if (file != null && !created.contains(file.getId())) {
                deleted.computeIfAbsent(new ClusterId(file.getHomeCluster()), first -> new ArrayList<>())
                        .add(new InodeId(file.getId()));
            }
        }
        List<Long> rewritten = new ArrayList<>();
        deleted.forEach((cluster, files) -> {
            for (int from = 0; from < files.size(); from += FILES_PER_REQUEST) {
                List<InodeId> part = files.subList(from, Math.min(files.size(), from + FILES_PER_REQUEST));
                writtenSince(revokedNanos - CLOCK_MARGIN_NANOS, part, cluster, clusters)
                        .forEach(file -> rewritten.add(file.value()));
            }
        });
        return rewritten;
    }

    private static List<InodeId> writtenSince(long nanos, List<InodeId> files, ClusterId home, Clusters clusters) {
        try {
            return clusters.of(home).stat(files).stream()
                    .filter(contents -> contents.exists() && contents.ctimeNanos() > nanos)
                    .map(ContentsAttributes::inode)
                    .toList();
        } catch (FsException e) {
            if (e.isUnanswered()) {
                throw e;
            }
            LOG.warn(
                    "{} files are not deleted, because cluster {} cannot tell whether they were written: {}",
                    files.size(),
                    home,
                    e.getMessage());
            return files;
        }
    }
}
