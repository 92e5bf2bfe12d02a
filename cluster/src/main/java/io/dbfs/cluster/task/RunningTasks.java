package io.dbfs.cluster.task;

import io.dbfs.common.metrics.Metrics;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.TaskKind;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** The background work that a node is doing now. Bounded by the threads that do it. Thread-safe. */
public final class RunningTasks {
    /** Scrubs are not among the tasks here. */
    private static final Set<TaskKind> KINDS =
            EnumSet.complementOf(EnumSet.of(TaskKind.TASK_UNKNOWN, TaskKind.TASK_SCRUB, TaskKind.UNRECOGNIZED));

    private final LongSupplier nanoClock;
    private final Set<Progress> running = new LinkedHashSet<>();
    /** The totals for each kind of task since the node started. */
    private final Map<TaskKind, Totals> totals = new EnumMap<>(TaskKind.class);

    private record Totals(LongAdder ended, LongAdder doneBytes) {}

    /** {@code nanoClock}: monotonic clock, in nanoseconds. */
    public RunningTasks(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        for (TaskKind kind : TaskKind.values()) {
            totals.put(kind, new Totals(new LongAdder(), new LongAdder()));
        }
    }

    private Totals totalsOf(TaskKind kind) {
        return Objects.requireNonNull(totals.get(kind));
    }

    /** How far a task is. */
    public final class Progress {
        private final RunningTask task;
        private final long beganNanos;
        private final AtomicLong doneBytes = new AtomicLong();

        private Progress(RunningTask task) {
            this.task = task;
            this.beganNanos = nanoClock.getAsLong();
        }

        /** Adds completed bytes. */
        public void advance(long bytes) {
            var _ = doneBytes.addAndGet(bytes);
            totalsOf(task.getKind()).doneBytes().add(bytes);
        }

        private RunningTask describe() {
            return task.toBuilder()
                    .setRunningMillis(TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - beganNanos))
                    .setDoneBytes(doneBytes.get())
                    .build();
        }
    }

    /** Runs work, and lists it as {@code task} until it returns. */
    public void run(RunningTask.Builder task, Consumer<Progress> work) {
        Progress begun = new Progress(task.build());
        synchronized (running) {
            running.add(begun);
        }
        try {
            work.accept(begun);
        } finally {
            synchronized (running) {
                running.remove(begun);
            }
            totalsOf(begun.task.getKind()).ended().increment();
        }
    }

    /** Registers the metrics for each kind of task. */
    public void describe(Metrics metrics) {
        byKind(
                metrics::gauges,
                "dbfs_tasks_running",
                "Background tasks running on this node.",
                kind -> list().stream().filter(task -> task.getKind() == kind).count());
        byKind(
                metrics::counters,
                "dbfs_tasks_ended_total",
                "Background tasks that have completed or failed on this node.",
                kind -> totalsOf(kind).ended().sum());
        byKind(
                metrics::counters,
                "dbfs_task_done_bytes_total",
                "Bytes copied or rewritten by background tasks on this node.",
                kind -> totalsOf(kind).doneBytes().sum());
    }

    private interface Registration {
        void register(String name, String help, Metrics.Reader reader);
    }

    private static void byKind(Registration registration, String name, String help, ToLongFunction<TaskKind> value) {
        registration.register(name, help, values -> {
            for (TaskKind kind : KINDS) {
                String text = kind.name().substring("TASK_".length()).toLowerCase(Locale.ROOT);
                values.add(value.applyAsLong(kind), "kind", text);
            }
        });
    }

    /** The tasks that run now, in the order in which they began. */
    public List<RunningTask> list() {
        synchronized (running) {
            return running.stream().map(Progress::describe).toList();
        }
    }
}
