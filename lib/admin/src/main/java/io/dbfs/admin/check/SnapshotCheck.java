package io.dbfs.admin.check;

import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.tree.MirrorAdmin;
import io.dbfs.admin.tree.SnapshotAdmin;
import io.dbfs.proto.CheckSavedExtentsReply;
import io.dbfs.proto.CheckSavedExtentsRequest;
import io.dbfs.proto.ClusterHistoryGrpc;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ContentsFaultKind;
import io.dbfs.proto.Snapshot;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that every cluster has its part of every snapshot, and that the data which only snapshots refer to exists. */
final class SnapshotCheck {
    private record Damage(long epoch, String cluster, ContentsFaultKind kind) {}

    private final SystemAccess system;
    private final Inconsistencies found;
    private final List<ClusterStatus> clusters;
    private final Map<Damage, Long> damagedExtents = new LinkedHashMap<>();
    private final Map<Integer, Set<Long>> epochs = new HashMap<>();

    SnapshotCheck(SystemAccess system, Inconsistencies found, List<ClusterStatus> clusters) {
        this.clusters = clusters;
        this.system = system;
        this.found = found;
    }

    void run(List<ClusterStatus> homes) {
        SnapshotAdmin snapshots = new SnapshotAdmin(system);
        List<Snapshot> before = snapshots.snapshots();
        homes.forEach(this::check);
        // A snapshot that was taken or deleted meanwhile may be missing in a cluster.
        snapshots.snapshots().stream().filter(before::contains).forEach(snapshot -> report(snapshot, homes));
    }

    private void check(ClusterStatus home) {
        ByteString after = ByteString.EMPTY;
        do {
            CheckSavedExtentsReply page = system.contents(
                    home.getClusterId(),
                    ClusterHistoryGrpc.getCheckSavedExtentsMethod(),
                    CheckSavedExtentsRequest.newBuilder().setAfter(after).build());
            epochs.putIfAbsent(home.getClusterId(), Set.copyOf(page.getEpochsList()));
            page.getFaultsList()
                    .forEach(fault -> damagedExtents.merge(
                            new Damage(
                                    fault.getEpoch(),
                                    home.getName(),
                                    fault.getFault().getKind()),
                            1L,
                            Long::sum));
            after = page.getNext();
        } while (!after.isEmpty());
    }

    private void report(Snapshot snapshot, List<ClusterStatus> homes) {
        String subject = "snapshot " + snapshot.getName();
        String remedy = "; to delete the snapshot, run: dbfs snapshot delete " + snapshot.getName();
        for (ClusterStatus home : homes) {
            if (snapshot.getClustersList().contains(home.getClusterId())
                    && !epochs.getOrDefault(home.getClusterId(), Set.of()).contains(snapshot.getEpoch())) {
                found.add(
                        subject,
                        "its files in cluster " + home.getName() + " cannot be read"
                                + failback(snapshot, home)
                                        .orElse(
                                                ", because the cluster was restored from an earlier backup or has lost its data"
                                                        + remedy));
            }
        }
        damagedExtents.forEach((damage, extents) -> {
            if (damage.epoch() == snapshot.getEpoch()) {
                found.add(
                        subject,
                        extents + (extents == 1 ? " extent" : " extents") + " in cluster " + damage.cluster()
                                + (damage.kind() == ContentsFaultKind.CHUNK_LOST
                                        ? " without a readable replica"
                                        : " without data")
                                + remedy);
            }
        });
    }

    /** Returns the advice if the pair's other cluster has the snapshot, or is down and may have it. */
    private Optional<String> failback(Snapshot snapshot, ClusterStatus home) {
        return MirrorAdmin.partnerOf(home, clusters)
                .map(partner -> home.getPair().getServes() ? partner : home)
                .filter(other -> other.getLeader().isEmpty()
                        ? !other.getPair().getDetached()
                        : other.getFigures().getEpochsList().contains(snapshot.getEpoch()))
                .map(other -> " until cluster " + other.getName() + " serves again with its data: dbfs cluster recover "
                        + other.getName());
    }
}
