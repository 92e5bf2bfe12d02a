package io.dbfs.cli.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.admin.node.TaskOverview;
import io.dbfs.proto.ListTasksReply;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.TaskKind;
import io.dbfs.proto.WaitingTasks;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TaskOverviewTest {
    private static final Map<Long, List<String>> PATHS = Map.of(7L, List.of("/plan"));

    @Test
    void namesWhatRunsAndWhatWaits() {
        ListTasksReply reply = ListTasksReply.newBuilder()
                .addRunning(RunningTask.newBuilder()
                        .setKind(TaskKind.TASK_REPAIR)
                        .setNode("a-disk1")
                        .setChunk(18)
                        .setInode(7)
                        .setRunningMillis(1500)
                        .setTotalBytes(8 << 20))
                .addWaiting(WaitingTasks.newBuilder()
                        .setKind(TaskKind.TASK_COMPACTION)
                        .setCount(1000)
                        .setMore(true)
                        .addInodes(7)
                        .addInodes(8))
                .build();
        assertEquals(List.of(7L, 7L, 8L), TaskOverview.files(reply).toList());
        assertEquals(
                """
                Cluster main
                  RUNNING  NODE     FOR  LEFT     CHUNK             FILE
                  repair   a-disk1  2s   8.0 MiB  0000000000000012  /plan
                  WAITING     TASKS  FOR  LEFT  FIRST FILES
                  compaction  1000+             /plan, inode 8
                """, TasksCommand.text(TaskOverview.of("main", reply, PATHS)).replaceAll(" +\n", "\n"));
    }

    @Test
    void saysThatThereIsNothingToDo() {
        assertEquals(
                "Cluster main\n  no background work\n",
                TasksCommand.text(TaskOverview.of("main", ListTasksReply.getDefaultInstance(), Map.of())));
    }
}
