package io.dbfs.supernode.namespace;

import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.ListFilesReply;
import io.dbfs.proto.RollbackStatus;
import io.dbfs.supernode.group.SupernodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the deletions that a mirror had not copied when it took over. These files have left the release queue, so the
 * leader scans the cluster for them, one page per tick. A new leader starts the scan again. Used by one thread.
 */
public final class MissedDeletions {
    private static final Logger LOG = LoggerFactory.getLogger(MissedDeletions.class);

    private final SupernodeState state;
    private final ReleaseWorker releases;
    private final ContentsDropper clusters;
    /** The last inode that each scan will have checked when its current page is done. */
    private final Map<Scan, CompletableFuture<Long>> positions = new HashMap<>();

    private record Scan(String home, long epoch) {}

    public MissedDeletions(SupernodeState state, ReleaseWorker releases, ContentsDropper clusters) {
        this.state = state;
        this.releases = releases;
        this.clusters = clusters;
    }

    /** An inode was deleted if this namespace has issued its ID, no longer has it, and has not gone back in time. */
    static boolean isDeleted(NamesReader names, RollbackStatus rollback, InodeId inode) {
        return !hasGoneBack(rollback)
                && inode.value() <= names.namespace().getLastInode()
                && names.inode(inode).isEmpty()
                && !names.leases().isReserved(inode);
    }

    private static boolean hasGoneBack(RollbackStatus rollback) {
        return rollback.getSuspected() || rollback.getLostUntilNanos() != 0;
    }

    /** Called about once per second, whether this process leads or not. Does not block. */
    public void tick() {
        if (!state.leads() || hasGoneBack(state.rollback())) {
            positions.clear();
            return;
        }
        for (ClusterPair pair : state.readHere(NamesReader::clusterPairs)) {
            if (pair.getMissedDeletions() && (pair.getLeased() || pair.getDetached())) {
                advance(pair);
            }
        }
    }

    private void advance(ClusterPair pair) {
        Scan scan = new Scan(pair.getHome(), pair.getEpoch());
        CompletableFuture<Long> position = positions.getOrDefault(scan, CompletableFuture.completedFuture(0L));
        Optional<ClusterId> home =
                state.readHere(names -> names.cluster(pair.getHome())).map(cluster -> new ClusterId(cluster.getId()));
        String leader = home.map(releases::leader).orElse("");
        if (position.isDone() && !leader.isEmpty()) {
            long after = position.join();
            positions.put(
                    scan,
                    clusters.list(leader, after)
                            .thenCompose(page -> check(pair, home.orElseThrow(), page))
                            .exceptionally(failure -> {
                                LOG.info(
                                        "the search for deleted files in cluster {} will be retried: {}",
                                        pair.getHome(),
                                        failure.toString());
                                return after;
                            }));
        }
    }

    /** Returns the inode after which the scan continues. */
    private CompletableFuture<Long> check(ClusterPair pair, ClusterId home, ListFilesReply page) {
        List<InodeId> files = page.getFilesList().stream()
                .limit(ReleaseWorker.BATCH_MAX)
                .map(file -> new InodeId(file.getInode()))
                .toList();
        CompletableFuture<Void> dropped = state.read(names -> files.stream()
                        .filter(file -> isDeleted(names, state.rollback(), file))
                        .toList())
                .thenCompose(deleted -> releases.drop(home, deleted));
        // The namespace refuses the record if the pair has changed since the page was requested.
        return page.getEnd() && files.size() == page.getFilesCount()
                ? dropped.thenCompose(done -> state.putPair(
                                pair.toBuilder().clearMissedDeletions().build()))
                        .thenApply(done -> 0L)
                : dropped.thenApply(done -> files.get(files.size() - 1).value());
    }
}
