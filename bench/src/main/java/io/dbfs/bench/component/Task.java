package io.dbfs.bench.component;

/** One operation, whose latency is measured. Called by as many threads as its {@link PairedTask} has callers. */
@FunctionalInterface
interface Task {
    void run() throws Exception;
}
