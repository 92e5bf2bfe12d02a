package io.dbfs.cli.task;

import io.dbfs.cli.system.AlignedTable;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.common.ChunkId;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ListTasksReply;
import io.dbfs.proto.ListTasksRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.TaskKind;
import io.dbfs.proto.WaitingTasks;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The background work of a cluster. The component names are those of its JSON: they may be added, but not changed or removed.
 *
 * @param running by node
 */
public record TaskOverview(String cluster, List<Running> running, List<Waiting> waiting) {
    /**
     * Asks the leader of each selected cluster.
     *
     * @param paths finds those of inodes; who is not found is named by its inode
     */
    public static List<TaskOverview> ask(
            SystemAccess access, GetStatusReply status, Function<Set<Long>, Map<Long, List<String>>> paths) {
        Map<String, ListTasksReply> replies = new LinkedHashMap<>();
        for (ClusterStatus cluster : status.getClustersList()) {
            replies.put(
                    cluster.getName(),
                    access.cluster(cluster, MembersGrpc.getListTasksMethod(), ListTasksRequest.getDefaultInstance()));
        }
        Map<Long, List<String>> names = paths.apply(
                replies.values().stream().flatMap(TaskOverview::files).collect(Collectors.toSet()));
        return replies.entrySet().stream()
                .map(reply -> of(reply.getKey(), reply.getValue(), names))
                .toList();
    }

    /**
     * A task that a node is doing.
     *
     * @param file a path, or an inode such as "inode 7"; null if the task is not about one file
     * @param chunk null if it is not about one chunk
     * @param leftBytes null if not known
     * @param totalBytes null if not known
     */
    record Running(
            String kind,
            String node,
            @Nullable String file,
            @Nullable String chunk,
            long runningSeconds,
            @Nullable Long leftBytes,
            @Nullable Long totalBytes) {
        static Running of(RunningTask task, Map<Long, List<String>> paths) {
            return new Running(
                    kindOf(task.getKind()),
                    task.getNode(),
                    task.getInode() == 0 ? null : fileName(task.getInode(), paths),
                    task.getChunk() == 0 ? null : new ChunkId(task.getChunk()).toString(),
                    seconds(task.getRunningMillis()),
                    task.getTotalBytes() == 0 ? null : Math.max(0, task.getTotalBytes() - task.getDoneBytes()),
                    known(task.getTotalBytes()));
        }
    }

    /**
     * Tasks of one kind that no node has begun.
     *
     * @param count null if only the bytes are known
     * @param countComplete whether there are no more than that
     * @param leftBytes null if not known
     * @param waitingSeconds of the oldest; null if not known
     * @param files of the first ones, at most 10
     */
    record Waiting(
            String kind,
            @Nullable Long count,
            boolean countComplete,
            @Nullable Long leftBytes,
            @Nullable Long waitingSeconds,
            List<String> files) {
        static Waiting of(WaitingTasks tasks, Map<Long, List<String>> paths) {
            return new Waiting(
                    kindOf(tasks.getKind()),
                    known(tasks.getCount()),
                    !tasks.getMore(),
                    known(tasks.getBytes()),
                    known(seconds(tasks.getWaitingMillis())),
                    tasks.getInodesList().stream()
                            .map(inode -> fileName(inode, paths))
                            .toList());
        }

        private String countText() {
            return count == null ? "" : count + (countComplete ? "" : "+");
        }
    }

    /** {@code paths}: of files that are to be named by them. */
    static TaskOverview of(String cluster, ListTasksReply tasks, Map<Long, List<String>> paths) {
        return new TaskOverview(
                cluster,
                tasks.getRunningList().stream()
                        .map(task -> Running.of(task, paths))
                        .toList(),
                tasks.getWaitingList().stream()
                        .map(kind -> Waiting.of(kind, paths))
                        .toList());
    }

    /** The inodes that a reply names. */
    static Stream<Long> files(ListTasksReply tasks) {
        return Stream.concat(
                tasks.getRunningList().stream().map(RunningTask::getInode).filter(inode -> inode != 0),
                tasks.getWaitingList().stream().flatMap(kind -> kind.getInodesList().stream()));
    }

    private static String kindOf(TaskKind kind) {
        return switch (kind) {
            case TASK_REPAIR -> "repair";
            case TASK_SPREAD -> "spread";
            case TASK_REBALANCE -> "rebalance";
            case TASK_COMPACTION -> "compaction";
            case TASK_MIRROR -> "mirror";
            case TASK_SCRUB -> "scrub";
            case TASK_UNKNOWN, UNRECOGNIZED -> "other";
        };
    }

    private static String fileName(long inode, Map<Long, List<String>> paths) {
        List<String> names = paths.getOrDefault(inode, List.of());
        return names.isEmpty() ? "inode " + Long.toUnsignedString(inode) : names.get(0);
    }

    private static @Nullable Long known(long value) {
        return value == 0 ? null : value;
    }

    /** Rounded up, so that 0 stays "not known". */
    private static long seconds(long millis) {
        return (millis + 999) / 1000;
    }

    /** For people. */
    String text() {
        StringBuilder text = new StringBuilder("Cluster " + cluster + "\n");
        if (running.isEmpty() && waiting.isEmpty()) {
            return text.append("  no background work\n").toString();
        }
        if (!running.isEmpty()) {
            AlignedTable table = new AlignedTable("RUNNING", "NODE", "FOR", "LEFT", "CHUNK", "FILE");
            running.forEach(task -> table.row(
                    task.kind,
                    task.node,
                    time(task.runningSeconds),
                    bytes(task.leftBytes),
                    orEmpty(task.chunk),
                    orEmpty(task.file)));
            text.append(table);
        }
        if (!waiting.isEmpty()) {
            AlignedTable table = new AlignedTable("WAITING", "TASKS", "FOR", "LEFT", "FIRST FILES");
            waiting.forEach(tasks -> table.row(
                    tasks.kind,
                    tasks.countText(),
                    time(tasks.waitingSeconds),
                    bytes(tasks.leftBytes),
                    String.join(", ", tasks.files)));
            text.append(table);
        }
        return text.toString();
    }

    private static String time(@Nullable Long seconds) {
        return seconds == null ? "" : Quantities.text(Duration.ofSeconds(seconds));
    }

    private static String bytes(@Nullable Long bytes) {
        return bytes == null ? "" : Quantities.describeBytes(bytes);
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }
}
