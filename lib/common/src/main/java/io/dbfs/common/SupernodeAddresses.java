package io.dbfs.common;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Where a process finds the supernode: "host:port" of each of its processes. Their replies name those that there are now; the
 * configured ones stay as a last resort. Thread-safe.
 */
public final class SupernodeAddresses implements Supplier<List<String>> {
    private final List<String> configured;
    private volatile List<String> all;
    private final List<Consumer<List<String>>> listeners = new ArrayList<>();
    /** Those that there are now; empty until the supernode has named them. */
    private List<String> current = List.of();

    /** Begins with the configured ones. */
    public SupernodeAddresses(List<String> configured) {
        this.configured = List.copyOf(configured);
        this.all = this.configured;
    }

    /** All known ones: those there are now come first. */
    @Override
    public List<String> get() {
        return all;
    }

    /** Takes over those that there are now. An empty list, as an earlier release sends it, changes nothing. */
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

    /** Calls the listener with those that there are now: at once if they are known, and whenever they change. */
    public synchronized void listen(Consumer<List<String>> listener) {
        listeners.add(listener);
        if (!current.isEmpty()) {
            listener.accept(current);
        }
    }
}
