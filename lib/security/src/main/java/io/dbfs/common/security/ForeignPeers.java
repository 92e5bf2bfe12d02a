package io.dbfs.common.security;

import io.dbfs.proto.ForeignPeer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The hosts with which a contact was recently refused because they belong to another system. Thread-safe. */
public final class ForeignPeers {
    private static final Logger LOG = LoggerFactory.getLogger(ForeignPeers.class);
    /**
     * Refused peers retry every few seconds, so a host that makes no attempt for this long has been stopped or
     * corrected.
     */
    static final Duration KEPT = Duration.ofSeconds(30);

    static final int HOSTS_MAX = 100;

    private record Refused(ForeignPeer peer, long atNanos) {}

    private final LongSupplier nanoTime;
    private final Map<String, Refused> byHost = new TreeMap<>();

    ForeignPeers(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records a refusal. Only the first of a series from one host is logged. */
    public synchronized void add(String host, String detail) {
        expire();
        if (!byHost.containsKey(host)) {
            if (byHost.size() >= HOSTS_MAX) {
                return;
            }
            LOG.error("contact with {} is refused: {}", host, detail);
        }
        ForeignPeer peer =
                ForeignPeer.newBuilder().setHost(host).setDetail(detail).build();
        byHost.put(host, new Refused(peer, nanoTime.getAsLong()));
    }

    /** Returns the recent refusals, sorted by host. */
    public synchronized List<ForeignPeer> recent() {
        expire();
        return byHost.values().stream().map(Refused::peer).toList();
    }

    private void expire() {
        long now = nanoTime.getAsLong();
        byHost.values().removeIf(refused -> now - refused.atNanos() >= KEPT.toNanos());
    }
}
