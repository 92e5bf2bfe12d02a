package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.ScrubProgress;
import io.dbfs.cluster.task.RunningTasks;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.TaskKind;
import io.dbfs.proto.WaitingTasks;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reports a node's background work to the leader, for {@code dbfs tasks}. Thread-safe. */
final class TaskReport {
    private static final int FILES_MAX = 10;

    private final RunningTasks running;
    private final ScrubProgress scrubbed;
    private final Supplier<Optional<MirrorLag>> mirror;
    private final InstantSource clock;

    /** {@code mirror}: what this node still has to copy from another cluster; empty if it copies nothing. */
    TaskReport(BackgroundParts background, Supplier<Optional<MirrorLag>> mirror, InstantSource clock) {
        this.running = background.running();
        this.scrubbed = background.scrubbed();
        this.mirror = mirror;
        this.clock = clock;
    }

    /** Adds the tasks to a heartbeat that already says how many bytes of chunks the node has. */
    void writeTo(HeartbeatRequest.Builder request) {
        request.addAllRunning(running.list());
        scrubbed.task(request.getChunkBytes(), clock.instant()).ifPresent(request::addRunning);
        mirror.get().filter(lag -> lag.getFiles() > 0).ifPresent(lag -> request.addWaiting(waiting(lag)));
    }

    private static WaitingTasks waiting(MirrorLag lag) {
        List<Long> files = lag.getInodesList();
        return WaitingTasks.newBuilder()
                .setKind(TaskKind.TASK_MIRROR)
                .setCount(lag.getFiles())
                .setMore(lag.getCompares())
                .setBytes(lag.getBytes())
                .setWaitingMillis(lag.getMillis())
                .addAllInodes(files.subList(0, Math.min(FILES_MAX, files.size())))
                .build();
    }
}
