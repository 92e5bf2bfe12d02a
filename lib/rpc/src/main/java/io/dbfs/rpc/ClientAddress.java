package io.dbfs.rpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Finds the remote address of a call. */
public final class ClientAddress {
    private ClientAddress() {}

    /** "host:port" by a call's attributes, the host as an IP address; empty if it is not known. */
    public static Optional<String> of(Attributes attributes) {
        return attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress client
                        && client.getAddress() != null
                ? Optional.of(new HostPort(client.getAddress().getHostAddress(), client.getPort()).toString())
                : Optional.empty();
    }
}
