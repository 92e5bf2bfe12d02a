package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The reply to the renewal of a mount's session.
 *
 * @param orphans unlinked inodes whose contents cannot be deleted until this session releases them
 * @param supernodes "host:port" of each current supernode process; empty if unknown
 * @param profile the pending request to profile the mount, if any
 * @param systemId empty if the system has no id yet
 */
public record SessionRenewal(
        List<InodeId> orphans,
        List<String> supernodes,
        Optional<ProfilingRequest> profile,
        String systemId,
        QuotaKinds quotas) {
    public SessionRenewal {
        orphans = List.copyOf(orphans);
        supernodes = List.copyOf(supernodes);
    }

    /** Asks a mount to record its slowest operations for some time. */
    public record ProfilingRequest(long id, Duration duration) {}
}
