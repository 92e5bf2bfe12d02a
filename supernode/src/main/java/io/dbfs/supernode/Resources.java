package io.dbfs.supernode;

import io.dbfs.common.metrics.Metrics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resources of a process, closed in reverse order. Not thread-safe. */
final class Resources implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Resources.class);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<Consumer<Metrics>> measured = new ArrayList<>();

    /** Registers a resource and returns it. */
    <R extends AutoCloseable> R add(R resource) {
        opened.push(resource);
        return resource;
    }

    /** Adds a source of metrics for the process. */
    void measure(Consumer<Metrics> description) {
        measured.add(description);
    }

    /** Registers the metrics of everything. */
    void describe(Metrics metrics) {
        measured.forEach(description -> description.accept(metrics));
    }

    /** Closes all resources, even if closing one of them fails. */
    @Override
    public synchronized void close() {
        while (!opened.isEmpty()) {
            AutoCloseable resource = opened.pop();
            try {
                resource.close();
            } catch (Exception failure) {
                LOG.warn("closing {} failed", resource.getClass().getSimpleName(), failure);
            }
        }
    }
}
