package io.dbfs.cluster.node;

import io.dbfs.proto.EnabledNode;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Further services on a node's API port.
 *
 * @param services their methods must not block
 * @param running transfers that they serve now, for the node's reports
 * @param supernodes receives "host:port" of each known supernode process, when the node starts and after each change
 * @param neighbors other nodes that should run on this host, for the node's reports
 */
public record HostedServices(
        List<ServerServiceDefinition> services,
        IntSupplier running,
        Consumer<List<String>> supernodes,
        Supplier<List<EnabledNode>> neighbors) {
    /** No further services. */
    static final HostedServices NONE = new HostedServices(List.of(), () -> 0, addresses -> {}, List::of);

    public HostedServices {
        services = List.copyOf(services);
    }
}
