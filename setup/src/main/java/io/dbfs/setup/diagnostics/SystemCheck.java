package io.dbfs.setup.diagnostics;

import io.dbfs.admin.AdminClient;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Refusals;
import io.dbfs.common.Version;
import io.dbfs.host.HostCertificate;
import io.dbfs.proto.DescribeRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.proto.WireGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that this host can reach its system, and which releases that system runs. */
final class SystemCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private SystemCheck() {}

    /** Whether a process of a system answers at this "host:port". */
    static boolean answers(String address) {
        try (AdminClient admin = HostCertificate.forDiagnosis(List.of(address)).connect(TIMEOUT, null)) {
            return !admin.access()
                    .each(List.of(address), WireGrpc.getDescribeMethod(), DescribeRequest.getDefaultInstance())
                    .isEmpty();
        }
    }

    /** @param supernodes "host:port" of each process; none if the host belongs to no system */
    static List<Diagnosis> run(List<String> supernodes) {
        if (supernodes.isEmpty()) {
            return List.of(Diagnosis.ok("system", "this host has not joined a system (see: dbfs init, dbfs join)"));
        }
        List<Diagnosis> found = new ArrayList<>();
        try (AdminClient admin = HostCertificate.forDiagnosis(supernodes).connect(TIMEOUT, null)) {
            Set<String> reached = admin.access()
                    .each(supernodes, WireGrpc.getDescribeMethod(), DescribeRequest.getDefaultInstance())
                    .keySet();
            supernodes.forEach(
                    address -> found.add(
                            reached.contains(address)
                                    ? Diagnosis.ok("supernode " + address, "answers")
                                    : Diagnosis.problem(
                                            "supernode " + address,
                                            "not responding",
                                            "start it, and open its API port and its Raft port (the next port) in the firewall")));
            if (!reached.isEmpty()) {
                found.add(versions(admin));
            }
        }
        return List.copyOf(found);
    }

    private static Diagnosis versions(AdminClient admin) {
        try {
            return versions(admin.status());
        } catch (CommandFailure failure) {
            return Diagnosis.problem("system", String.valueOf(failure.getMessage()), "see `dbfs status`");
        }
    }

    static Diagnosis versions(GetStatusReply status) {
        if (Refusals.refused(status.getRefusal())) {
            return Diagnosis.problem("system", "the supernode has no leader", "start a majority of its processes");
        }
        Set<String> versions = new TreeSet<>(Stream.concat(
                        status.getSupernodesList().stream().map(SupernodeStatus::getVersion),
                        status.getClustersList().stream()
                                .flatMap(cluster -> cluster.getNodesList().stream())
                                .map(NodeStatus::getVersion))
                .filter(version -> !version.isEmpty())
                .toList());
        versions.add(Version.current());
        return versions.size() == 1
                ? Diagnosis.ok("system", "all processes run the same version as this host")
                : Diagnosis.warning(
                        "system",
                        "several versions are running: " + String.join(", ", versions),
                        "see `dbfs upgrade status`");
    }
}
