package io.dbfs.supernode.registry;

import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ContentsGap;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.MirrorSync;
import io.dbfs.proto.RegisteredCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Queries on the record of a mirror pair. Clusters are identified by name. */
public final class Pairs {
    private static final int GAPS_MAX = 100;

    /** Allows for the time between the creation of a file and its first commit, and for clock differences. */
    private static final Duration FIRST_COMMIT = Duration.ofMinutes(1);

    private Pairs() {}

    /** The pair that a cluster belongs to. */
    static Optional<ClusterPair> of(List<ClusterPair> pairs, String cluster) {
        return pairs.stream()
                .filter(pair ->
                        pair.getHome().equals(cluster) || pair.getMirror().equals(cluster))
                .findFirst();
    }

    static String partner(ClusterPair pair, String cluster) {
        return pair.getHome().equals(cluster) ? pair.getMirror() : pair.getHome();
    }

    /** Whether this one of the two serves clients. */
    static boolean serves(ClusterPair pair, String cluster) {
        return pair.getMirror().equals(cluster) == pair.getMirrorServes();
    }

    /** The one that serves clients. */
    static String server(ClusterPair pair) {
        return pair.getMirrorServes() ? pair.getMirror() : pair.getHome();
    }

    /** The pair while no change is under way. */
    static ClusterPair.Builder started(ClusterPair pair) {
        return pair.toBuilder().setStopping(false).setStopped(false).setPlanned(false);
    }

    /** Whether a report answers the pair's present check. Below feature level 3, checks have no numbers. */
    static boolean isComplete(ClusterPair pair, MirrorLag lag) {
        return lag.getComplete() && (lag.getCheck() == 0 || lag.getCheck() == pair.getRevision());
    }

    /** Returns the pair's gaps after a failover to a cluster with this lag. */
    static List<ContentsGap> gapsAfterFailover(ClusterPair pair, MirrorLag lag, long nowNanos) {
        List<ContentsGap> gaps = new ArrayList<>(pair.getGapsList());
        if (!pair.getPlanned() && pair.getSyncState() != MirrorSync.IN_SYNC) {
            gaps.add(ContentsGap.newBuilder()
                    .setFromNanos(Math.max(0, lag.getCopiedNanos() - FIRST_COMMIT.toNanos()))
                    .setToNanos(nowNanos)
                    .build());
        }
        return gaps.subList(Math.max(0, gaps.size() - GAPS_MAX), gaps.size());
    }

    static ClusterDuty duty(ClusterPair pair, RegisteredCluster registered, Duration lease, int clusterLevel) {
        String cluster = registered.getName();
        boolean isMirror = pair.getMirror().equals(cluster);
        boolean serves = serves(pair, cluster);
        boolean checks = !serves && (pair.getStopped() || pair.getSyncState() == MirrorSync.SYNC_AWAITED);
        return ClusterDuty.newBuilder()
                .setEpoch(pair.getEpoch())
                .setPartner(partner(pair, cluster))
                .setServes(serves)
                .setLeaseMillis(serves && !pair.getStopping() ? (int) lease.toMillis() : 0)
                .setCopies(serves || pair.getDetached() ? "" : partner(pair, cluster))
                .setMirror(isMirror)
                .setChunkRange(
                        isMirror && registered.getChunkRange() == 0 ? registered.getId() : registered.getChunkRange())
                .setAlone(serves && pair.getDetached())
                .setAwaitsCopies(pair.getSyncState() != MirrorSync.OUT_OF_SYNC)
                .setChecksComplete(checks)
                .setCheck(checks && clusterLevel >= FeatureLevel.RELEASE_0_4 ? pair.getRevision() : 0)
                .build();
    }

    /**
     * The pair of a cluster as of the duty that it has recorded.
     *
     * @param known an older record of the pair; empty: there is none
     */
    static ClusterPair recalled(String cluster, ClusterDuty duty, Optional<ClusterPair> known) {
        boolean isMirror = duty.getMirror();
        ClusterPair.Builder pair = known.map(Pairs::started)
                .orElseGet(() -> ClusterPair.newBuilder()
                        .setHome(isMirror ? duty.getPartner() : cluster)
                        .setMirror(isMirror ? cluster : duty.getPartner())
                        .setSync(duty.getAwaitsCopies()));
        return pair.setEpoch(duty.getEpoch())
                .setMirrorServes(duty.getServes() == isMirror)
                .setDetached(!duty.getServes() && duty.getCopies().isEmpty())
                .setSyncState(MirrorSync.OUT_OF_SYNC)
                .setLeased(false)
                .build();
    }

    /** Adds a cluster's role in its pair to its status. */
    public static ClusterStatus describe(ClusterStatus cluster, NamesReader names) {
        return of(names.clusterPairs(), cluster.getName())
                .map(pair -> cluster.toBuilder()
                        .setPair(cluster.getPair().toBuilder()
                                .setPartner(partner(pair, cluster.getName()))
                                .setAwaitsPartner(names.cluster(partner(pair, cluster.getName()))
                                        .isEmpty())
                                .setMirror(pair.getMirror().equals(cluster.getName()))
                                .setServes(serves(pair, cluster.getName()))
                                .setDetached(pair.getDetached())
                                .setSync(pair.getSync())
                                .addAllGaps(pair.getGapsList())
                                .setInSync(pair.getSyncState() == MirrorSync.IN_SYNC))
                        .build())
                .orElse(cluster);
    }
}
