package io.dbfs.common;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tracks the "host:port" addresses of the supernode processes. Replies report the current members, and the configured
 * addresses remain as a fallback. Thread-safe.
 */
public final class SupernodeAddresses implements Supplier<List<String>> {
    private final List<String> configured;
    private volatile List<String> all;
    private final List<Consumer<List<String>>> listeners = new ArrayList<>();
    /** The current members. The list is empty until the supernode has reported them. */
    private List<String> current = List.of();

    public SupernodeAddresses(List<String> configured) {
        this.configured = List.copyOf(configured);
        this.all = this.configured;
    }

    /** Returns all known addresses, the current members first. */
    @Override
    public List<String> get() {
        return all;
    }

    /** Replaces the current members. An empty list, which earlier releases send, is ignored. */
    public synchronized void learn(List<String> now) {
        if (now.isEmpty()) {
            return;
        }
        current = List.copyOf(now);
        Set<String> known = new LinkedHashSet<>(now);
        known.addAll(configured);
        if (!all.equals(List.copyOf(known))) {
            all = List.copyOf(known);
            listeners.forEach(listener -> listener.accept(current));
        }
    }

    /** Calls the listener with the current members: at once if they are known, and whenever they change. */
    public synchronized void listen(Consumer<List<String>> listener) {
        listeners.add(listener);
        if (!current.isEmpty()) {
            listener.accept(current);
        }
    }
}
