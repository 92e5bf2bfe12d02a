package io.dbfs.cluster.capability;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.common.security.PeerIdentity;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/** Recognizes the callers of a node that are limited to an export. Thread-safe. */
public final class LimitedCallers {
    private final CapabilityKeys keys;
    private final Supplier<String> cluster;

    /** @param cluster returns the UUID of the node's cluster; empty until it has joined */
    public LimitedCallers(CapabilityKeys keys, Supplier<String> cluster) {
        this.keys = keys;
        this.cluster = cluster;
    }

    /** Refuses everything to limited callers, as a node does that never gets a key. */
    public static LimitedCallers refused() {
        return new LimitedCallers(new CapabilityKeys(InstantSource.system()), () -> "");
    }

    /** The caller, if it is limited; empty for those who may use everything. */
    public Optional<LimitedCaller> of(PeerIdentity caller) {
        return caller.isLimited() ? Optional.of(new LimitedCaller(keys, this::cluster, caller)) : Optional.empty();
    }

    /**
     * Fails with ESTALE unless this node belongs to the cluster that placed a chunk. An empty {@code placedBy} is not
     * checked.
     */
    public void requireCluster(String placedBy) {
        if (!placedBy.isEmpty() && !placedBy.equals(cluster.get())) {
            throw new FsException(
                    Errno.ESTALE,
                    "the request is for a node of cluster " + placedBy + ", but this node belongs to " + cluster.get());
        }
    }

    private String cluster() {
        String joined = cluster.get();
        if (joined.isEmpty()) {
            throw new FsException(Errno.EAGAIN, "the node has not joined its cluster yet");
        }
        return joined;
    }
}
