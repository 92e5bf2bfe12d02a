package io.dbfs.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.chunk.BackgroundBandwidth;
import io.dbfs.cluster.chunk.ScrubProgress;
import io.dbfs.cluster.task.RunningTasks;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.TaskKind;
import io.dbfs.proto.WaitingTasks;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TaskReportTest {
    private final AtomicLong nanos = new AtomicLong();
    private final RunningTasks running = new RunningTasks(nanos::get);
    private final BackgroundParts background = new BackgroundParts(
            new BackgroundBandwidth(1, nanos::get), running, ScrubProgress.inMemory(), Duration.ofDays(1));

    @Test
    void aTaskIsReportedWhileItRunsWithWhatIsDone() {
        RunningTask.Builder copy =
                RunningTask.newBuilder().setKind(TaskKind.TASK_REPAIR).setTotalBytes(100);
        running.run(copy, progress -> {
            nanos.addAndGet(Duration.ofSeconds(3).toNanos());
            progress.advance(40);
            progress.advance(20);
            RunningTask expected = copy.build().toBuilder()
                    .setRunningMillis(3000)
                    .setDoneBytes(60)
                    .build();
            assertEquals(List.of(expected), report(Optional.empty()).getRunningList());
        });
        assertEquals(HeartbeatRequest.getDefaultInstance(), report(Optional.empty()));
    }

    @Test
    void filesThatAMirrorLacksWait() {
        MirrorLag.Builder lag =
                MirrorLag.newBuilder().setFiles(20).setBytes(5000).setMillis(70);
        LongStream.rangeClosed(1, 20).forEach(lag::addInodes);
        WaitingTasks waiting = report(Optional.of(lag.build())).getWaiting(0);
        assertEquals(TaskKind.TASK_MIRROR, waiting.getKind());
        assertEquals(20, waiting.getCount());
        assertEquals(5000, waiting.getBytes());
        assertEquals(LongStream.rangeClosed(1, 10).boxed().toList(), waiting.getInodesList());
    }

    private HeartbeatRequest report(Optional<MirrorLag> lag) {
        HeartbeatRequest.Builder request = HeartbeatRequest.newBuilder();
        new TaskReport(background, () -> lag, InstantSource.system()).writeTo(request);
        return request.build();
    }
}
