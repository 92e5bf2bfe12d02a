package io.dbfs.supernode.health;

import io.dbfs.common.HealthCode;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.PairStatus;
import java.time.Duration;
import java.util.function.Consumer;

/** Health rules for mirrored clusters. */
final class MirrorRules {
    private static final Duration LAG_MAX = Duration.ofMinutes(10);

    private MirrorRules() {}

    static void check(HealthInputs system, Consumer<Finding> found) {
        for (ClusterStatus cluster : system.status().getClustersList()) {
            ClusterFigures figures = cluster.getFigures();
            if (figures.getRetainedFiles() > 0) {
                found.accept(new Finding(
                        HealthCode.FILES_RETAINED,
                        "cluster " + cluster.getName(),
                        figures.getRetainedFiles()
                                + (figures.getRetainedFiles() == 1 ? " file, " : " files, ")
                                + Quantities.describeBytes(figures.getRetainedBytes())));
            }
            PairStatus pair = cluster.getPair();
            if (pair.getPartner().isEmpty() || pair.getDetached()) {
                continue;
            }
            if (!pair.getServes()) {
                copies(pair, "cluster " + cluster.getName(), found);
            } else if (pair.getMirror()) {
                found.accept(new Finding(
                        HealthCode.CLUSTER_FAILED_OVER,
                        "cluster " + pair.getPartner(),
                        "served by " + cluster.getName()));
            }
        }
    }

    private static void copies(PairStatus pair, String subject, Consumer<Finding> found) {
        MirrorLag lag = pair.getLag();
        if (!pair.hasLag() || !lag.getTrouble().isEmpty()) {
            found.accept(new Finding(
                    HealthCode.MIRROR_STOPPED, subject, pair.hasLag() ? lag.getTrouble() : "has no leader"));
        }
        if (lag.getCompares()) {
            found.accept(new Finding(HealthCode.MIRROR_INCOMPLETE, subject, "mirrors " + pair.getPartner()));
        }
        if (pair.getSync() && !pair.getInSync()) {
            found.accept(new Finding(HealthCode.MIRROR_OUT_OF_SYNC, subject, "mirrors " + pair.getPartner()));
        }
        if (lag.getMillis() > LAG_MAX.toMillis()) {
            found.accept(new Finding(
                    HealthCode.MIRROR_LAGS,
                    subject,
                    Quantities.count(lag.getFiles(), "file") + ", " + Quantities.describeBytes(lag.getBytes()) + " and "
                            + Quantities.describeTime(Duration.ofSeconds(lag.getMillis() / 1000)) + " behind "
                            + pair.getPartner()));
        }
    }
}
