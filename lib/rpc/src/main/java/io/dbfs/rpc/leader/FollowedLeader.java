package io.dbfs.rpc.leader;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Caches a group's leader until it fails or another process names a new one. A process that did not reply is avoided for a while,
 * even if others still name it as the leader.
 */
abstract class FollowedLeader implements LeaderLocator {
    /** Long enough for the group to elect a new leader, or for a slow one to recover. */
    private static final long AVOIDED_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final LongSupplier nanoTime;
    /** Processes that did not reply, with the end of the time they are avoided. */
    private final Map<String, Long> avoidedUntil = new HashMap<>();

    private volatile String current;

    FollowedLeader(String first, LongSupplier nanoTime) {
        current = first;
        this.nanoTime = nanoTime;
    }

    /** The cached leader; empty when unknown. */
    final String current() {
        return current;
    }

    /** Changes the cached leader, unless it has changed since {@code server} was read. */
    final synchronized void adopt(String server, String leader) {
        if (current.equals(server)) {
            current = leader;
        }
    }

    @Override
    public final synchronized void found(String server) {
        current = server;
    }

    @Override
    public final synchronized void follow(String server, String hint) {
        avoidedUntil.remove(server);
        if (hint.isEmpty() || hint.equals(server) || isAvoided(hint)) {
            leave(server);
        } else {
            adopt(server, hint);
        }
    }

    @Override
    public final synchronized void failed(String server) {
        leave(server);
    }

    @Override
    public final synchronized void timedOut(String server) {
        long now = nanoTime.getAsLong();
        avoidedUntil.values().removeIf(until -> until - now <= 0);
        avoidedUntil.put(server, now + AVOIDED_NANOS);
        leave(server);
    }

    private void leave(String server) {
        if (current.equals(server)) {
            current = after(server);
        }
    }

    /** Whether the process failed to reply recently. */
    final synchronized boolean isAvoided(String address) {
        Long until = avoidedUntil.get(address);
        return until != null && until - nanoTime.getAsLong() > 0;
    }

    /** The process to try after {@code server} has failed; empty to locate the leader anew. Called by one thread at a time. */
    abstract String after(String server);
}
