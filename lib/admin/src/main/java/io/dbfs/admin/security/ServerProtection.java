package io.dbfs.admin.security;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ListPlainClientsReply;
import io.dbfs.proto.ListPlainClientsRequest;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.PlainClient;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.proto.WireGrpc;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Whether a server encrypts its connections. The component names are the format of the JSON.
 *
 * @param address host:port of its API
 * @param secured whether it has a certificate; null if it does not answer
 * @param plainClients hosts with connections that are not encrypted; none for a server without a certificate, which has no others
 * @param identifiesLocalUsers whether it also accepts loopback peers by the owner of their socket, as {@code dbfs up} does
 */
public record ServerProtection(
        String address, @Nullable Boolean secured, List<Client> plainClients, boolean identifiesLocalUsers) {
    public ServerProtection {
        plainClients = List.copyOf(plainClients);
    }

    /**
     * A host.
     *
     * @param host IP address
     */
    public record Client(String host, int connections) {}

    /** All servers of a system, by address. */
    public static List<ServerProtection> all(SystemAccess access, GetStatusReply status) {
        TreeSet<String> servers = new TreeSet<>(access.gateways());
        status.getSupernodesList().stream().map(SupernodeStatus::getAddress).forEach(servers::add);
        status.getClustersList().stream()
                .map(ClusterStatus::getNodesList)
                .forEach(nodes -> nodes.stream().map(NodeStatus::getAddress).forEach(servers::add));
        Map<String, ListPlainClientsReply> replies = access.each(
                servers, WireGrpc.getListPlainClientsMethod(), ListPlainClientsRequest.getDefaultInstance());
        return servers.stream()
                .map(address -> of(address, replies.get(address)))
                .toList();
    }

    private static ServerProtection of(String address, @Nullable ListPlainClientsReply reply) {
        return reply == null
                ? new ServerProtection(address, null, List.of(), /* identifiesLocalUsers= */ false)
                : new ServerProtection(
                        address,
                        reply.getSecured(),
                        reply.getClientsList().stream()
                                .sorted(Comparator.comparing(PlainClient::getHost))
                                .map(client -> new Client(client.getHost(), client.getConnections()))
                                .toList(),
                        reply.getIdentifiesLocalUsers());
    }

    /** Returns whether all of the server's connections would still work if certificates were required. */
    public boolean isReady() {
        return Boolean.TRUE.equals(secured) && plainClients.isEmpty();
    }

    /** Describes what the server still needs before certificates can be required. */
    public String text() {
        if (secured == null) {
            return "not responding";
        }
        if (!secured) {
            return "has no certificate: run dbfs security enable, then restart it";
        }
        if (identifiesLocalUsers) {
            return "accepts TLS, and identifies other connections by the owner of their socket";
        }
        return plainClients.isEmpty()
                ? "encrypts all connections"
                : plainClients.stream()
                        .map(client -> client.host() + " (" + client.connections() + ")")
                        .collect(Collectors.joining(", ", "has unencrypted connections from ", ""));
    }
}
