package io.dbfs.common.security;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Counts a server's open connections that are not encrypted, by the IP address of the peer's host. Thread-safe. */
public final class PlainConnections {
    private final ConcurrentMap<String, Integer> counts = new ConcurrentHashMap<>();

    /** Counts a connection until the returned action is run. That action is idempotent. */
    public Runnable add(SocketAddress peer) {
        String host =
                peer instanceof InetSocketAddress address ? address.getAddress().getHostAddress() : peer.toString();
        counts.merge(host, 1, Integer::sum);
        AtomicBoolean ended = new AtomicBoolean();
        return () -> {
            if (!ended.getAndSet(true)) {
                counts.computeIfPresent(host, (same, count) -> count == 1 ? null : count - 1);
            }
        };
    }

    /** The number of connections of each host that has any. */
    public Map<String, Integer> byHost() {
        return Map.copyOf(counts);
    }
}
