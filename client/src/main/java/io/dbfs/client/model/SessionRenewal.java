package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a mount learns when it renews its session.
 *
 * @param orphans unlinked inodes whose contents cannot be deleted until this session releases them
 * @param supernodes "host:port" of each supernode process now; empty if unknown
 * @param profile that somebody wants of the mount
 * @param systemId empty if the system has no id yet
 */
public record SessionRenewal(
        List<InodeId> orphans,
        List<String> supernodes,
        Optional<ProfileOrder> profile,
        String systemId,
        QuotaKinds quotas) {
    public SessionRenewal {
        orphans = List.copyOf(orphans);
        supernodes = List.copyOf(supernodes);
    }

    /** Asks a mount to note its slowest operations for some time. */
    public record ProfileOrder(long id, Duration duration) {}
}
