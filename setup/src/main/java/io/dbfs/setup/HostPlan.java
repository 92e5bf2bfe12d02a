package io.dbfs.setup;

import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.common.config.YamlAddresses;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.rpc.HostPort;
import java.nio.file.Path;
import java.util.List;

/**
 * The services of a host, with their addresses and files.
 *
 * @param name the host's, unique in the system
 * @param address host name or IP address where others reach it
 * @param port of the supernode's API
 * @param config directory of its configuration files
 * @param data directory of its services' data
 * @param disks the disks for chunks; if there are none, the chunks are stored below {@code data}
 */
public record HostPlan(String name, String address, int port, Path config, Path data, List<DiskArgument> disks) {
    private static final int NODE_OFFSET = 100;

    SecurityDirectory security() {
        return new SecurityDirectory(config.resolve("security"));
    }

    String supernode() {
        return new HostPort(address, port).toString();
    }

    String node() {
        return new HostPort(address, port + NODE_OFFSET).toString();
    }

    Path supernodeFile() {
        return config.resolve("supernode.yaml");
    }

    Path nodeFile() {
        return config.resolve("disk1.yaml");
    }

    Path nodeData() {
        return data.resolve(disks.isEmpty() ? "disk1" : "metadata");
    }

    Path clientFile() {
        return config.resolve("client.yaml");
    }

    String joiningSupernodeText() {
        return firstSupernodeText() + "join: true\n";
    }

    String firstSupernodeText() {
        return """
                role: supernode
                address: %s
                listen: %s
                data: %s
                security: %s
                """.formatted(
                        YamlAddresses.value(supernode()),
                        anyAddress(port),
                        NewDisk.yaml(data.resolve("supernode")),
                        security().path());
    }

    String firstNodeText(List<String> supernodes, int replicas) {
        return nodeText(new ClusterChoice(ClusterChoice.Kind.NEW, ClusterChoice.DEFAULT.name()), supernodes, replicas);
    }

    /** @param replicas the number of replicas in the cluster */
    String nodeText(ClusterChoice cluster, List<String> supernodes, int replicas) {
        int minReplicas = Math.min(replicas, LeaderSettings.DEFAULTS.minReplicas());
        return """
                role: node
                cluster: %s
                name: %s
                address: %s
                listen: %s
                supernodes: %s
                data: %s
                security: %s
                """.formatted(
                                cluster.name(),
                                name,
                                YamlAddresses.value(node()),
                                anyAddress(port + NODE_OFFSET),
                                YamlAddresses.list(supernodes),
                                NewDisk.yaml(nodeData()),
                                security().path())
                + (disks.isEmpty() ? "" : "chunks: false\n")
                + (replicas == LeaderSettings.DEFAULTS.replicas()
                        ? ""
                        : "replicas: " + replicas + "\nmin_replicas: " + minReplicas + "\n")
                + (cluster.kind() == ClusterChoice.Kind.NEW
                        ? "members: " + YamlAddresses.list(List.of(node())) + "\n"
                        : "");
    }

    String clientText(List<String> supernodes) {
        return clientText(supernodes, security());
    }

    /** Returns the client configuration with which a host's commands find the system. */
    static String clientText(List<String> supernodes, SecurityDirectory certificates) {
        return """
                supernodes: %s
                security: %s
                """.formatted(YamlAddresses.list(supernodes), certificates.path());
    }

    /** An address given as a name may lead to a loopback address on this host. */
    private String anyAddress(int listeningPort) {
        return new HostPort("0.0.0.0", listeningPort).toString();
    }
}
