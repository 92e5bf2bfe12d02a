package io.dbfs.host.access;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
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
import java.util.Optional;

/** Finds the gateways of the system that this host has mounted or joined. */
public final class LocalGateways {
    private LocalGateways() {}

    /** Addresses, the least busy gateway first; none unless daemons of this user serve exactly one system, which answers. */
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
            return new SystemGroups(() -> supernodes, channels::control, RetryPolicy.of(timeout))
                    .supernode()
                    .call(RegistryGrpc.getGetGatewaysMethod(), GetGatewaysRequest.getDefaultInstance())
                    .getAddressesList();
        } catch (FsException e) {
            Optional<String> cause = certificate.explainUnreachable();
            if (cause.isPresent()) {
                throw CommandFailure.unavailable(cause.get());
            }
            return List.of();
        }
    }
}
