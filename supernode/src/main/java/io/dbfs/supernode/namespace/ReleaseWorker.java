package io.dbfs.supernode.namespace;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.raft.backup.ReleasePause;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.supernode.registry.ServedHomes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Processes the release queues on the leader: one batch at a time for each cluster, repeated until the cluster confirms it, so
 * that each file is dropped at least once. Thread-safe.
 */
public final class ReleaseWorker implements ReleasePause {
    /** Files in one batch. */
    static final int BATCH_MAX = 500;

    private static final Logger LOG = LoggerFactory.getLogger(ReleaseWorker.class);

    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final ContentsDropper dropper;
    /** Clusters with a batch in progress. */
    private final Set<ClusterId> busy = ConcurrentHashMap.newKeySet();

    @GuardedBy("this")
    private int pauses;

    public ReleaseWorker(SupernodeState state, ClusterRegistry registry, ContentsDropper dropper) {
        this.state = state;
        this.registry = registry;
        this.dropper = dropper;
    }

    /** Starts batches for waiting files; called about once a second, whether this process leads or not. */
    public void tick() {
        if (!state.leads()) {
            return;
        }
        for (RegisteredCluster cluster : state.readHere(NamesReader::clusters)) {
            ClusterId id = new ClusterId(cluster.getId());
            if (busy.add(id)) {
                CompletableFuture<Void> _ = CompletableFuture.completedFuture(id)
                        .thenCompose(this::releaseAll)
                        .whenComplete((done, failure) -> {
                            busy.remove(id);
                            if (failure != null) {
                                LOG.warn(
                                        "releasing files in cluster {} failed and will be retried: {}",
                                        cluster.getName(),
                                        failure.toString());
                            }
                        });
            }
        }
    }

    /**
     * Files that have a name at this point are not dropped afterwards, because the batches in progress were read
     * earlier.
     */
    @Override
    public synchronized void begin() {
        pauses++;
    }

    @Override
    public synchronized void end() {
        pauses--;
    }

    private synchronized List<InodeId> nextBatch(ClusterId cluster) {
        return pauses > 0 ? List.of() : state.readHere(names -> names.releases(cluster, BATCH_MAX));
    }

    private CompletableFuture<Void> releaseAll(ClusterId cluster) {
        List<InodeId> batch = nextBatch(cluster);
        String leader = leader(cluster);
        // A leader is only known once its report has been checked for a rollback.
        if (batch.isEmpty() || leader.isEmpty() || state.rollback().getSuspected()) {
            return CompletableFuture.completedFuture(null);
        }
        return dropper.drop(leader, batch)
                .thenCompose(dropped -> state.confirmReleased(cluster, batch))
                .thenCompose(confirmed ->
                        batch.size() < BATCH_MAX ? CompletableFuture.completedFuture(null) : releaseAll(cluster));
    }

    /** Returns the leader of the cluster that serves the files of a home, or an empty string. */
    String leader(ClusterId home) {
        return registry.leader(state.readHere(names -> ServedHomes.of(names.clusters(), names.clusterPairs()))
                .serverOf(home));
    }

    /**
     * Drops contents that are in no queue. Fails with EAGAIN if the cluster has no leader, or a backup is being made.
     *
     * @param inodes at most {@link #BATCH_MAX}, to which nothing refers
     */
    CompletableFuture<Void> drop(ClusterId cluster, List<InodeId> inodes) {
        String leader = leader(cluster);
        if (leader.isEmpty() || isPaused()) {
            return CompletableFuture.failedFuture(new FsException(
                    Errno.EAGAIN, "cluster " + name(cluster) + " has no leader, or a backup is in progress"));
        }
        state.requireNoRollback();
        return inodes.isEmpty() ? CompletableFuture.completedFuture(null) : dropper.drop(leader, inodes);
    }

    private String name(ClusterId id) {
        return state.readHere(NamesReader::clusters).stream()
                .filter(cluster -> cluster.getId() == id.value())
                .map(RegisteredCluster::getName)
                .findFirst()
                .orElseGet(id::toString);
    }

    private synchronized boolean isPaused() {
        return pauses > 0;
    }
}
