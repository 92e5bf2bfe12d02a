package io.dbfs.cluster.contents.state;

import java.util.Collection;

/** Number of different zones and hosts. */
public record DomainCount(int zones, int hosts) {
    public static DomainCount of(Collection<FailureDomain> domains) {
        return new DomainCount(
                (int) domains.stream().map(FailureDomain::zone).distinct().count(),
                (int) domains.stream().distinct().count());
    }

    /** Whether it has at least as many of both. */
    public boolean covers(DomainCount other) {
        return zones >= other.zones && hosts >= other.hosts;
    }

    /** The same, but no more than {@code most} of each. */
    public DomainCount atMost(int most) {
        return new DomainCount(Math.min(most, zones), Math.min(most, hosts));
    }
}
