package io.dbfs.names.state;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.RegisteredCluster;
import java.util.regex.Pattern;

/** Rules for cluster names. Clusters that claim the same name are distinguished by their uuid. */
public final class ClusterNames {
    private static final Pattern VALID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private ClusterNames() {}

    /** Whether this is a valid cluster name. */
    public static boolean valid(String name) {
        return VALID.matcher(name).matches();
    }

    /** The failure for an invalid name: EINVAL. */
    public static FsException invalid(String name) {
        return new FsException(Errno.EINVAL, "cluster name: '" + name + "' (expected: " + VALID + ")");
    }

    /**
     * Whether a new cluster may reuse the name of one that has lost all nodes. That requires a mirror partner that
     * serves the files, from which the new cluster copies them.
     */
    public static boolean mayBeginAgain(NamesReader names, String cluster) {
        return names.clusterPairs().stream()
                .filter(pair -> !pair.getDetached() && !pair.getStopping())
                .map(pair -> pair.getMirrorServes() ? pair.getHome() : pair.getMirror())
                .anyMatch(cluster::equals);
    }

    /** The failure for a name that another cluster has: EEXIST. */
    public static FsException taken(RegisteredCluster owner, String claimant) {
        return new FsException(
                Errno.EEXIST,
                "cluster name '" + owner.getName() + "' belongs to cluster " + owner.getUuid() + " (claimed by: "
                        + claimant + ")");
    }
}
