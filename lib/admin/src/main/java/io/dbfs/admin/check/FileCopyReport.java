package io.dbfs.admin.check;

import io.dbfs.admin.tree.DiskPolicyView;
import io.dbfs.admin.tree.ErasurePolicyView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The locations of a regular file's replicas. The component names are JSON field names: they may be added, but not
 * changed or removed.
 *
 * @param path from the root of the system
 * @param version counts changes of the contents
 * @param disks the disk policy of the file or its cluster, if there is one
 * @param erasure the same for the erasure policy
 * @param diskClasses the class of each node that stores chunks, by the node's name
 * @param inlineBytes small pieces, which each of the cluster's voting nodes has with the metadata
 * @param voters hosts of the cluster's voting nodes, one for each
 * @param deadVoters the same for those of them that are dead
 * @param unresponsiveVoters the same for those of them that are stopped or not responding, and not yet dead
 * @param unresponsive the names of the nodes that are stopped or not responding, and not yet dead
 * @param nodes the host of each node of the cluster, by the node's name
 * @param zones the zone of each host, of those in a named one
 * @param groups sorted by number of hosts, the most vulnerable first
 * @param mirror null if the cluster has no mirror
 */
public record FileCopyReport(
        String path,
        long inode,
        long version,
        String cluster,
        int replicas,
        @Nullable DiskPolicyView disks,
        @Nullable ErasurePolicyView erasure,
        Map<String, String> diskClasses,
        long inlineBytes,
        List<String> voters,
        List<String> deadVoters,
        List<String> unresponsiveVoters,
        List<String> unresponsive,
        Map<String, String> nodes,
        Map<String, String> zones,
        List<CopyGroup> groups,
        @Nullable MirroredCopy mirror) {
    private static final int LOSSES_SHOWN = 5;

    public FileCopyReport {
        groups = groups.stream()
                .sorted(Comparator.comparingInt(group -> group.fatalHosts().size()))
                .toList();
    }

    FileCopyReport with(MirroredCopy copy) {
        return new FileCopyReport(
                path,
                inode,
                version,
                cluster,
                replicas,
                disks,
                erasure,
                diskClasses,
                inlineBytes,
                voters,
                deadVoters,
                unresponsiveVoters,
                unresponsive,
                nodes,
                zones,
                groups,
                copy);
    }

    /** A node with its host, and the zone if that has a name. */
    public String located(String node) {
        String host = nodes.getOrDefault(node, "unknown");
        String zone = zones.get(host);
        return node + " (host " + host + (zone == null ? "" : ", zone " + zone)
                + (Set.copyOf(diskClasses.values()).size() > 1
                        ? ", " + diskClasses.getOrDefault(node, "unknown class")
                        : "")
                + ")";
    }

    /** Returns how many arbitrary hosts may fail at once, or -1 if part of the file is already unreadable. */
    int toleratedHosts() {
        int fewest = groups.stream()
                .mapToInt(group -> group.fatalHosts().size())
                .min()
                .orElse(Integer.MAX_VALUE);
        return Math.min(fewest - 1, toleratedByMetadata());
    }

    /** The cluster needs a majority of its voters. */
    private int toleratedByMetadata() {
        List<Long> perHost = voters.stream()
                .distinct()
                .map(host -> runningVoters(host::equals))
                .sorted(Comparator.reverseOrder())
                .toList();
        long spare = spareVoters();
        int hosts = 0;
        while (hosts < perHost.size() && perHost.get(hosts) <= spare) {
            spare -= perHost.get(hosts);
            hosts++;
        }
        return hosts;
    }

    private long runningVoters(Predicate<String> hosts) {
        return voters.stream().filter(hosts).count()
                - deadVoters.stream().filter(hosts).count()
                - unresponsiveVoters.stream().filter(hosts).count();
    }

    private long spareVoters() {
        return (voters.size() - 1L) / 2 - deadVoters.size() - unresponsiveVoters.size();
    }

    /** The named zones whose loss would make a part of the file unreadable, sorted. */
    List<String> fatalZones() {
        return zones.values().stream()
                .distinct()
                .filter(zone -> groups.stream().anyMatch(group -> group.isLostWith(host -> isIn(zone, host)))
                        || runningVoters(host -> isIn(zone, host)) > spareVoters())
                .sorted()
                .toList();
    }

    private boolean isIn(String zone, String host) {
        return zone.equals(zones.get(host));
    }

    /** The hosts that must not be lost together: each list makes some chunk unreadable. */
    List<List<String>> fatalLosses() {
        return groups.stream().map(CopyGroup::fatalHosts).distinct().toList();
    }

    /** How many hosts or zones may be lost, in a line. */
    public String verdict() {
        return survival()
                + (unresponsive.isEmpty()
                        ? ""
                        : "; not responding, and counted as failed: " + String.join(", ", unresponsive));
    }

    private String survival() {
        int tolerated = toleratedHosts();
        if (tolerated < 0) {
            return "part of the file is unreadable: start any dead or stopped nodes, or restore the file from a copy outside DBFS";
        }
        String losses = fatalLosses().stream()
                .filter(hosts -> hosts.size() == tolerated + 1)
                .limit(LOSSES_SHOWN)
                .map(hosts -> String.join(" and ", hosts))
                .collect(Collectors.joining("; "));
        return (tolerated == 0 ? "cannot tolerate a host failure" : "survives the loss of any " + hosts(tolerated))
                + (losses.isEmpty()
                        ? "; the limit is the quorum of the cluster"
                        : "; unreadable if these hosts fail"
                                + (groups.stream().anyMatch(group -> group.shards() != null) ? ", for example: " : ": ")
                                + losses)
                + (zones().isEmpty() ? "" : "; " + zoneVerdict(fatalZones()));
    }

    private static String zoneVerdict(List<String> fatal) {
        return fatal.isEmpty()
                ? "survives the loss of any zone"
                : "unreadable if zone " + String.join(" or ", fatal) + " fails";
    }

    private static String hosts(int count) {
        return count == 1 ? "one host" : count + " hosts";
    }
}
