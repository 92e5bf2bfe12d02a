package io.dbfs.common.config;

import java.util.Optional;

/**
 * The two addresses of a replicated server, both "host:port" on the same host.
 *
 * @param api gRPC endpoint
 * @param raft endpoint of the wire protocol: Raft replication, frequent calls and bulk data
 */
public record ServerAddress(String api, String raft) {
    /**
     * Without a Raft port, it is the API port plus one: {@code host:7400}, {@code host:7400/7500}. Neither gRPC nor TLS accepts an
     * underscore in a host name.
     */
    public static Optional<ServerAddress> parse(String text) {
        int slash = text.indexOf('/');
        String api = slash < 0 ? text : text.substring(0, slash);
        if (!SettingType.isHostPort(api) || api.indexOf('_') >= 0) {
            return Optional.empty();
        }
        int colon = api.lastIndexOf(':');
        String raftPort = slash < 0
                ? Integer.toString(Integer.parseInt(api.substring(colon + 1)) + 1)
                : text.substring(slash + 1);
        String raft = api.substring(0, colon + 1) + raftPort;
        return Optional.of(new ServerAddress(api, raft)).filter(address -> SettingType.isHostPort(raft));
    }

    /** The text that {@link #parse} reads. */
    @Override
    public String toString() {
        return api + "/" + raft.substring(raft.lastIndexOf(':') + 1);
    }
}
