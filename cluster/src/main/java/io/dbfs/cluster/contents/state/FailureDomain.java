package io.dbfs.cluster.contents.state;

import io.dbfs.proto.NodeRecord;
import io.dbfs.rpc.HostPort;
import java.util.Collection;
import java.util.Locale;

/**
 * What fails together with a node: its host, and above that its zone, such as a rack, a room or a site. Replicas of a chunk, and
 * voters, are placed in different zones if possible, and on different hosts.
 *
 * @param zone empty: none was named; all such hosts are in one zone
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

    /** How far it is apart from all of these: 2: in another zone, 1: on another host, 0: on one of their hosts. */
    public int distance(Collection<FailureDomain> others) {
        if (others.stream().noneMatch(other -> other.zone.equals(zone))) {
            return 2;
        }
        return others.contains(this) ? 0 : 1;
    }
}
