package io.dbfs.host;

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
import java.util.Optional;

/** Finds the gateways of the system that this host has mounted or joined. */
public final class LocalGateways {
    private static final String ALTERNATIVES = "use --at HOST:PORT or the key `gateways` in " + HostSettings.FILE;

    private LocalGateways() {}

    /**
     * Returns the configured gateways, or else those that the supernode names, the least busy one first.
     *
     * @param mounted the supernodes of the mount that contains the paths of a command. The configured gateways are not used if they are
     *     known to belong to another system.
     * @throws CommandFailure if this host selects no single system, or its supernode does not respond or knows no gateway
     */
    public static List<String> select(Optional<List<String>> mounted, Duration timeout) {
        HostSettings host = HostSettings.current();
        boolean isElsewhere =
                mounted.isPresent() && !host.supernodes().isEmpty() && !SystemFinder.isJoined(mounted.get());
        if (!host.gateways().isEmpty() && !isElsewhere) {
            return host.gateways();
        }
        return mounted.isPresent() ? ask(mounted.get(), timeout) : find(timeout);
    }

    private static List<String> find(Duration timeout) {
        List<List<String>> systems;
        try {
            systems = RunDirectory.ofThisUser().all().stream()
                    .map(Run::supernodes)
                    .distinct()
                    .toList();
        } catch (IOException e) {
            throw CommandFailure.usage(
                    "cannot list the running mounts (" + CommandError.about(e).line() + "); " + ALTERNATIVES);
        }
        List<String> joined = HostSettings.current().supernodes();
        if (systems.isEmpty() && !joined.isEmpty()) {
            return ask(joined, timeout);
        }
        if (systems.isEmpty()) {
            throw CommandFailure.usage("this user has no dbfs running on this host; start one with: "
                    + Launcher.command() + " up DIR, or " + ALTERNATIVES);
        }
        if (systems.size() > 1) {
            throw CommandFailure.usage("several systems are mounted on this host; " + ALTERNATIVES);
        }
        return ask(systems.get(0), timeout);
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
