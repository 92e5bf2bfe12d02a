package io.dbfs.cli.monitor;

import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.PairStatus;

/** Summarizes the role of a cluster in its mirror pair. */
public final class MirrorText {
    private MirrorText() {}

    /** Empty for a cluster without a mirror. */
    public static String of(ClusterStatus cluster) {
        PairStatus pair = cluster.getPair();
        if (pair.getPartner().isEmpty()) {
            return "";
        }
        if (pair.getAwaitsPartner() && !pair.getDetached()) {
            return "no copies: " + pair.getPartner() + " has no nodes yet";
        }
        if (pair.getServes()) {
            return pair.getDetached()
                    ? ""
                    : (pair.getMirror() ? "serves the files of " : "mirrored by ") + pair.getPartner();
        }
        if (pair.getDetached()) {
            return "was the mirror of " + pair.getPartner();
        }
        String sync = !pair.getSync() ? "" : pair.getInSync() ? ", in sync" : ", OUT OF SYNC";
        return "copies " + pair.getPartner() + sync + (pair.hasLag() ? ", " + lag(pair.getLag()) : "");
    }

    /** Describes the replication lag. */
    private static String lag(MirrorLag lag) {
        return progress(lag) + (lag.getTrouble().isEmpty() ? "" : "; stopped: " + lag.getTrouble());
    }

    private static String progress(MirrorLag lag) {
        String files = lag.getFiles()
                + (lag.getFiles() == 1 ? " file, " : " files, ")
                + Quantities.describeBytes(lag.getBytes());
        if (lag.getCompares()) {
            return "INCOMPLETE: " + (lag.getFiles() == 0 ? "comparing all files" : "at least " + files + " to copy");
        }
        if (lag.getFiles() > 0) {
            return files + " and " + (lag.getMillis() + 999) / 1000 + " s behind";
        }
        boolean isUnconfirmed = lag.hasCopiedNanos() && lag.getCopiedNanos() == 0;
        return isUnconfirmed || !lag.getTrouble().isEmpty() ? "lag unknown" : "up to date";
    }
}
