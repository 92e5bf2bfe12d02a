package io.dbfs.setup.diagnostics;

import io.dbfs.rpc.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.function.Predicate;

/** Checks that a server's ports are free or used by that server. */
final class PortCheck {
    private final Predicate<String> answers;

    /** @param answers whether a process of a system serves this "host:port" */
    PortCheck(Predicate<String> answers) {
        this.answers = answers;
    }

    List<Diagnosis> run(ConfiguredServer server) {
        HostPort api = HostPort.parse(server.address().api());
        HostPort raft = HostPort.parse(server.address().raft());
        boolean isFree = isFree(api);
        if (!isFree && answers.test(reachable(api))) {
            return List.of(Diagnosis.ok("port " + api.port(), "in use by a dbfs server (" + server.name() + ")"));
        }
        return List.of(diagnose(api, isFree, server), diagnose(raft, isFree(raft), server));
    }

    private static Diagnosis diagnose(HostPort port, boolean isFree, ConfiguredServer server) {
        String subject = "port " + port.port();
        return isFree
                ? Diagnosis.ok(subject, "free for " + server.name())
                : Diagnosis.problem(
                        subject,
                        "in use by another program, or " + port.host() + " is not an address of this host",
                        "find it with `ss -ltnp 'sport = " + port.port() + "'`, or change " + server.name());
    }

    private static String reachable(HostPort listening) {
        return listening.host().equals("0.0.0.0") || listening.host().equals("::")
                ? new HostPort("127.0.0.1", listening.port()).toString()
                : listening.toString();
    }

    private static boolean isFree(HostPort address) {
        try (ServerSocket socket = new ServerSocket()) {
            // As servers do: connections of a process that has just exited do not count.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address.host(), address.port()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
