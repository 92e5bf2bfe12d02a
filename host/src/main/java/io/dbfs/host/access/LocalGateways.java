package io.dbfs.host.access;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
import io.dbfs.common.config.Quantities;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.proto.GetGatewaysRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Finds the gateways of the system that this host has mounted or joined. */
public final class LocalGateways {
    private LocalGateways() {}

    /**
     * Returns the addresses, the least busy gateway first. There are none unless this host has joined a system or mounts exactly one.
     *
     * @throws CommandFailure if the supernode does not respond or knows no gateway
     */
    public static List<String> find(Duration timeout) {
        List<List<String>> systems;
        try {
            systems = RunDirectory.ofThisUser().all().stream()
                    .map(Run::supernodes)
                    .distinct()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
        List<String> joined = HostSettings.current().supernodes();
        if (systems.isEmpty() && !joined.isEmpty()) {
            return ask(joined, timeout);
        }
        return systems.size() == 1 ? ask(systems.get(0), timeout) : List.of();
    }

    private static List<String> ask(List<String> supernodes, Duration timeout) {
        HostCertificate certificate = HostCertificate.select(supernodes);
        try (Channels channels = new Channels(certificate.security())) {
            List<String> gateways = new SystemGroups(() -> supernodes, channels::control, RetryPolicy.of(timeout))
                    .supernode()
                    .call(RegistryGrpc.getGetGatewaysMethod(), GetGatewaysRequest.getDefaultInstance())
                    .getAddressesList();
            if (gateways.isEmpty()) {
                throw CommandFailure.unavailable("no storage node or gateway is running; see: dbfs status");
            }
            return gateways;
        } catch (FsException e) {
            throw CommandFailure.unavailable(certificate
                    .explainUnreachable()
                    .orElse("the supernode at " + String.join(", ", supernodes) + " did not respond within "
                            + Quantities.text(timeout) + "; check `dbfs status`, or raise --timeout"));
        }
    }
}
