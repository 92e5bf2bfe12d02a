package io.dbfs.cluster.contents.state;

import io.dbfs.proto.NodeRecord;
import io.dbfs.rpc.HostPort;
import java.util.Collection;
import java.util.Locale;

/**
 * A node's failure domain: its host and its zone, such as a rack, a room or a site. Replicas and voters are placed in
 * different zones and on different hosts if possible.
 *
 * @param zone empty if none is configured; all such hosts form one zone
 */
public record FailureDomain(String zone, String host) {
    /** A host in no named zone. */
    public static FailureDomain ofHost(String host) {
        return new FailureDomain("", host);
    }

    /** A node's domain: its host is the reported one, otherwise that of its address. */
    public static FailureDomain of(NodeRecord node) {
        String host =
                node.getHost().isEmpty() ? HostPort.parse(node.getAddress()).host() : node.getHost();
        return new FailureDomain(node.getZone().toLowerCase(Locale.ROOT), host.toLowerCase(Locale.ROOT));
    }

    /**
     * Returns the distance from all of these domains: 2 for another zone, 1 for another host, and 0 for a shared host.
     */
    public int distance(Collection<FailureDomain> others) {
        if (others.stream().noneMatch(other -> other.zone.equals(zone))) {
            return 2;
        }
        return others.contains(this) ? 0 : 1;
    }
}
