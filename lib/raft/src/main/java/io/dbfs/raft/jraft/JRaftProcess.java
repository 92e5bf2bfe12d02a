package io.dbfs.raft.jraft;

/**
 * JRaft's static fields and system properties, set once before its classes are loaded: pool and log sizes for many small groups
 * in one process. Properties that are already set are not changed.
 */
final class JRaftProcess {
    static {
        setDefault("jraft.timer.global_election_timer_workers", 1);
        setDefault("jraft.timer.global_vote_timer_workers", 1);
        setDefault("jraft.timer.global_step_down_timer_workers", 1);
        setDefault("jraft.timer.global_snapshot_timer_workers", 1);
        // It only dispatches, and with two threads each heartbeat causes extra wake-ups.
        setDefault("jraft.timer.global_scheduler_workers", 1);
        setDefault("jraft.append.entries.threads.send", 2);
        setDefault("jraft.closure.threadpool.size.min", 2);
        setDefault("jraft.internal.closure.threadpool.size.min", 1);
        // JRaft would keep up to 256 buffers of replicated entries for each thread, each of up to 4 MiB.
        setDefault("jraft.max_collector_size_per_thread", 0);
        setDefault("com.google.protobuf.use_unsafe_pre22_gencode", true);
    }

    private JRaftProcess() {}

    /** Triggers the static initializer. */
    static void prepare() {
        // The static initializer has set everything.
    }

    private static void setDefault(String property, Object value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value.toString());
        }
    }
}
