package io.dbfs.supernode.registry;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.ClusterNames;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.ChangeMirrorReply;
import io.dbfs.proto.ChangeMirrorRequest;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.MirrorChange;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.MirrorSync;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.supernode.group.SupernodeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages mirror pairs. The serving cluster holds a lease that is renewed in the replies to its leader's reports, and a
 * failover waits until that lease has expired. Thread-safe; no method blocks.
 */
public final class MirrorPairs {
    /** How long a cluster serves without an answer from the supernode. */
    static final Duration LEASE = Duration.ofSeconds(10);
    /** A process may be paused after it has checked the lease, and mounts use their caches for a while after the last answer. */
    static final Duration MARGIN = Duration.ofSeconds(5);

    /** The maximum time that clients wait while the last changes are copied. */
    private static final Duration PLANNED_MAX = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(MirrorPairs.class);

    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final LeaseRecords leases;
    private final TimeSource time;
    private final Optional<Duration> deadAfter;

    /** The lost clusters that cannot fail over. Each is logged once. */
    private final Set<String> irreplaceable = ConcurrentHashMap.newKeySet();

    /** @param deadAfter how long a cluster may be unreachable before it fails over; empty if failover is manual */
    public MirrorPairs(SupernodeState state, ClusterRegistry registry, Optional<Duration> deadAfter, TimeSource time) {
        this.time = time;
        this.deadAfter = deadAfter;
        this.state = state;
        this.registry = registry;
        this.leases = new LeaseRecords(time.monotonic());
    }

    /**
     * Learns from a report which cluster serves, if the supernode was restored from a backup that is older than that. Called before the report
     * has any other effect.
     */
    public CompletableFuture<Void> recall(NodeReport report) {
        String cluster = report.getCluster();
        ClusterDuty duty = report.getDuty();
        if (!report.getLeads() || !isForgotten(duty, here(cluster))) {
            return CompletableFuture.completedFuture(null);
        }
        return state.read(names -> Pairs.of(names.clusterPairs(), cluster)).thenCompose(known -> {
            if (!isForgotten(duty, known)) {
                return CompletableFuture.completedFuture(null);
            }
            ClusterPair pair = Pairs.recalled(cluster, duty, known);
            LOG.warn(
                    "cluster {} serves the files of {}, as cluster {} has recorded: this supernode was restored from an"
                            + " older backup",
                    Pairs.server(pair),
                    pair.getHome(),
                    cluster);
            return state.putPair(pair);
        });
    }

    private static boolean isForgotten(ClusterDuty duty, Optional<ClusterPair> known) {
        return duty.getEpoch() > known.map(ClusterPair::getEpoch).orElse(0L);
    }

    /**
     * Returns the duty of the reporting cluster; empty if the report is not from a leader or the cluster is in no pair.
     */
    public CompletableFuture<Optional<ClusterDuty>> duty(NodeReport report) {
        String cluster = report.getCluster();
        boolean isAble = report.getLeads() && report.getFeatureLevel() >= FeatureLevel.LOCAL_DECISIONS;
        Optional<ClusterPair> pair = isAble ? here(cluster) : Optional.empty();
        if (pair.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        boolean renews = Pairs.serves(pair.get(), cluster) && !pair.get().getStopping();
        if (renews) {
            leases.renewed(pair.get().getHome(), state.term(), report.getNodeId());
        }
        return state.read(names -> Pairs.of(names.clusterPairs(), cluster))
                .thenCompose(current -> current.map(known -> learn(known, report))
                        .orElse(CompletableFuture.completedFuture(Optional.empty())))
                .thenApply(current -> current.flatMap(known -> state.readHere(names -> names.cluster(cluster))
                        .map(registered -> Pairs.duty(
                                known, registered, renews ? LEASE : Duration.ZERO, report.getFeatureLevel()))));
    }

    /** Records what the report confirms. */
    private CompletableFuture<Optional<ClusterPair>> learn(ClusterPair pair, NodeReport report) {
        ClusterPair known =
                pair.toBuilder().setSyncState(SyncPolicy.next(pair, report)).build();
        if (report.getDutyEpoch() == pair.getEpoch()) {
            boolean serves = Pairs.serves(pair, report.getCluster());
            boolean isStopped = serves
                    && pair.getStopping()
                    && !report.getServing()
                    && leases.isOnlyHolder(pair.getHome(), state.term(), report.getNodeId());
            known = known.toBuilder()
                    .setLeased(pair.getLeased() || (serves && !pair.getDetached()))
                    .setStopped(pair.getStopped() || isStopped)
                    .build();
        }
        return known.equals(pair)
                ? CompletableFuture.completedFuture(Optional.of(pair))
                : put(known.toBuilder()).thenApply(Optional::of);
    }

    /** Advances failovers. It is called about once per second, on followers too. */
    public void tick() {
        if (!state.leads()) {
            return;
        }
        for (ClusterPair pair : state.readHere(NamesReader::clusterPairs)) {
            if (pair.getStopping()) {
                CompletableFuture<Void> _ = follow(pair).handle((next, failure) -> {
                    if (failure != null) {
                        LOG.info(
                                "changing the cluster that serves {} will be retried: {}",
                                pair.getHome(),
                                failure.toString());
                    }
                    return null;
                });
            } else if (deadAfter.isPresent()) {
                replaceIfLost(pair, deadAfter.get());
            }
        }
    }

    private void replaceIfLost(ClusterPair pair, Duration silence) {
        String lost = Pairs.server(pair);
        if (pair.getDetached()
                || !pair.getLeased()
                || leases.sinceRenewalNanos(pair.getHome(), state.term()) < silence.toNanos()) {
            irreplaceable.remove(lost);
            return;
        }
        ChangeMirrorRequest request = ChangeMirrorRequest.newBuilder()
                .setCluster(lost)
                .setChange(MirrorChange.FAIL)
                .build();
        CompletableFuture<Void> _ = change(request).handle((reply, failure) -> {
            if (failure == null) {
                LOG.warn("cluster {} has been unreachable for {}: failing over to its mirror", lost, silence);
            } else if (irreplaceable.add(lost)) {
                LOG.warn(
                        "cluster {} has been unreachable for {}, but cannot fail over: {}",
                        lost,
                        silence,
                        failure.toString());
            }
            return null;
        });
    }

    private CompletableFuture<?> follow(ClusterPair pair) {
        long since = leases.sinceRenewalNanos(pair.getHome(), state.term());
        boolean isStopped = pair.getStopped() || since >= LEASE.plus(MARGIN).toNanos();
        String follower = Pairs.partner(pair, Pairs.server(pair));
        MirrorLag lag = lagOf(pair, follower).orElse(MirrorLag.getDefaultInstance());
        boolean isReady = !pair.getPlanned() || Pairs.isComplete(pair, lag);
        if (isStopped && isReady) {
            LOG.info("cluster {} serves the files of {} from now on", follower, pair.getHome());
            ClusterPair.Builder next = Pairs.started(pair);
            if (state.featureLevel() >= FeatureLevel.RELEASE_0_4) {
                next.clearGaps().addAllGaps(Pairs.gapsAfterFailover(pair, lag, time.epochNanos()));
                next.setMissedDeletions(pair.getMissedDeletions() || !pair.getPlanned());
            }
            return put(next.setEpoch(pair.getEpoch() + 1)
                    .setMirrorServes(!pair.getMirrorServes())
                    .setSyncState(MirrorSync.OUT_OF_SYNC)
                    .setLeased(false));
        }
        if (pair.getPlanned() && since >= PLANNED_MAX.toNanos()) {
            LOG.warn(
                    "cluster {} has not copied the last changes in time: {} continues to serve the files",
                    follower,
                    Pairs.server(pair));
            return put(Pairs.started(pair));
        }
        return CompletableFuture.completedFuture(pair);
    }

    /**
     * Changes a pair as asked.
     *
     * @return fails with an {@link FsException} if it is refused
     */
    public CompletableFuture<ChangeMirrorReply> change(ChangeMirrorRequest request) {
        return state.read(names -> names.clusters()).thenCompose(clusters -> switch (request.getChange()) {
            case MIRROR -> mirror(request, clusters);
            case UNMIRROR -> unmirror(request);
            case FAIL -> {
                ClusterPair pair = require(request.getCluster());
                yield replace(pair, Pairs.partner(pair, request.getCluster()), request);
            }
            case RECOVER -> replace(require(request.getCluster()), request.getCluster(), request);
            case MIRROR_CHANGE_UNSPECIFIED, UNRECOGNIZED ->
                CompletableFuture.failedFuture(new FsException(Errno.EOPNOTSUPP, "change unknown to this version"));
        });
    }

    private CompletableFuture<ChangeMirrorReply> mirror(ChangeMirrorRequest request, List<RegisteredCluster> clusters) {
        String home = request.getCluster();
        String mirror = request.getMirror();
        if (state.featureLevel() < FeatureLevel.LOCAL_DECISIONS) {
            return refused(Errno.EOPNOTSUPP, "mirrors require a finalized upgrade: dbfs upgrade finalize");
        }
        if (!ClusterNames.valid(mirror)) {
            return CompletableFuture.failedFuture(ClusterNames.invalid(mirror));
        }
        if (clusters.stream().noneMatch(cluster -> cluster.getName().equals(home))) {
            return refused(Errno.ENOENT, "there is no cluster " + home);
        }
        Optional<ClusterPair> known = here(home);
        if (known.isEmpty()) {
            return put(ClusterPair.newBuilder()
                            .setHome(home)
                            .setMirror(mirror)
                            .setSync(request.getSync())
                            .setEpoch(1))
                    .thenApply(done -> done(true));
        }
        ClusterPair pair = known.get();
        if (!pair.getHome().equals(home) || !pair.getMirror().equals(mirror)) {
            return refused(
                    Errno.EBUSY, "cluster " + pair.getHome() + " has the mirror " + pair.getMirror() + " already");
        }
        ClusterPair.Builder changed = pair.toBuilder().setSync(request.getSync());
        if (pair.getDetached()) {
            changed.setDetached(false).setEpoch(pair.getEpoch() + 1);
        }
        return changed.build().equals(pair)
                ? CompletableFuture.completedFuture(done(true))
                : put(changed).thenApply(done -> done(true));
    }

    private CompletableFuture<ChangeMirrorReply> unmirror(ChangeMirrorRequest request) {
        ClusterPair pair = require(request.getCluster());
        if (pair.getMirrorServes() || pair.getStopping()) {
            return refused(
                    Errno.EBUSY, "the mirror " + pair.getMirror() + " serves the files of cluster " + pair.getHome());
        }
        return pair.getDetached()
                ? CompletableFuture.completedFuture(done(true))
                : put(pair.toBuilder().setDetached(true).setLeased(false).setEpoch(pair.getEpoch() + 1))
                        .thenApply(done -> done(true));
    }

    /** Makes {@code follower} the serving cluster. */
    private CompletableFuture<ChangeMirrorReply> replace(
            ClusterPair pair, String follower, ChangeMirrorRequest request) {
        if (Pairs.serves(pair, follower)) {
            return CompletableFuture.completedFuture(done(servesNow(pair, follower)));
        }
        boolean planned = request.getChange() == MirrorChange.RECOVER;
        if (pair.getStopping() && pair.getPlanned() == planned) {
            return CompletableFuture.completedFuture(done(false));
        }
        Optional<FsException> reason = obstacle(pair, follower, request);
        return reason.isPresent()
                ? CompletableFuture.failedFuture(reason.get())
                : put(pair.toBuilder().setStopping(true).setPlanned(planned)).thenApply(stopping -> done(false));
    }

    /** Returns the reason why the other cluster cannot start serving now, if there is one. */
    private Optional<FsException> obstacle(ClusterPair pair, String follower, ChangeMirrorRequest request) {
        Optional<NodeReport> report = leaderOf(follower);
        if (pair.getDetached()) {
            return Optional.of(new FsException(Errno.EBUSY, "nothing is being mirrored to cluster " + follower));
        }
        if (!pair.getLeased()) {
            return Optional.of(new FsException(Errno.EBUSY, "the mirror was just added; try again in a few seconds"));
        }
        if (report.isEmpty()) {
            return Optional.of(new FsException(Errno.ENOTCONN, "cluster " + follower + " has no leader"));
        }
        MirrorLag lag = report.get().getLag();
        boolean acceptsMissingFiles = request.getForce() && request.getChange() == MirrorChange.FAIL;
        if ((lag.getCompares() || lagOf(pair, follower).isEmpty()) && !acceptsMissingFiles) {
            String remedy = request.getChange() == MirrorChange.FAIL
                    ? "; to fail over without the missing files, use --force"
                    : "; dbfs cluster list shows its progress";
            return Optional.of(
                    new FsException(Errno.EBUSY, "cluster " + follower + " does not have all files yet" + remedy));
        }
        ClusterFigures figures = report.get().getFigures();
        if ((figures.getChunksLost() > 0
                        || figures.getCountingLost()
                        || figures.getRollback().getAuditing())
                && !request.getForce()) {
            String cause = figures.getChunksLost() > 0 ? " has lost chunks" : " is still checking for lost chunks";
            return Optional.of(new FsException(
                    Errno.EBUSY,
                    "cluster " + follower + cause
                            + " (see: dbfs status --lost); to switch although files may be unreadable, use --force"));
        }
        return request.getChange() == MirrorChange.RECOVER && lag.getMillis() > PLANNED_MAX.toMillis()
                ? Optional.of(new FsException(
                        Errno.EBUSY,
                        "cluster " + follower + " is " + lag.getMillis() / 1000 + " s behind (expected: at most "
                                + PLANNED_MAX.toSeconds() + " s)"))
                : Optional.empty();
    }

    /** Returns the lag that a cluster reports in the pair's epoch. */
    private Optional<MirrorLag> lagOf(ClusterPair pair, String cluster) {
        return leaderOf(cluster)
                .filter(report -> report.getDutyEpoch() == pair.getEpoch() && report.hasLag())
                .map(NodeReport::getLag);
    }

    private boolean servesNow(ClusterPair pair, String cluster) {
        return leaderOf(cluster)
                .filter(report -> report.getDutyEpoch() == pair.getEpoch())
                .isPresent();
    }

    private Optional<NodeReport> leaderOf(String cluster) {
        return state.readHere(names -> names.cluster(cluster))
                .flatMap(registered -> registry.leaderReport(new ClusterId(registered.getId())));
    }

    private ClusterPair require(String cluster) {
        return here(cluster).orElseThrow(() -> new FsException(Errno.ENOENT, "cluster " + cluster + " has no mirror"));
    }

    private Optional<ClusterPair> here(String cluster) {
        return state.readHere(names -> Pairs.of(names.clusterPairs(), cluster));
    }

    private CompletableFuture<ClusterPair> put(ClusterPair.Builder changed) {
        ClusterPair pair = changed.build();
        return state.putPair(pair)
                .thenApply(done ->
                        pair.toBuilder().setRevision(pair.getRevision() + 1).build());
    }

    private static ChangeMirrorReply done(boolean done) {
        return ChangeMirrorReply.newBuilder().setDone(done).build();
    }

    private static CompletableFuture<ChangeMirrorReply> refused(Errno errno, String reason) {
        return CompletableFuture.failedFuture(new FsException(errno, reason));
    }
}
