package io.dbfs.admin.node;

import io.dbfs.common.ChunkId;
import io.dbfs.proto.ListTasksReply;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.TaskKind;
import io.dbfs.proto.WaitingTasks;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The background work of a cluster. The component names are JSON field names: they may be added, but not changed or
 * removed.
 *
 * @param running by node
 */
public record TaskOverview(String cluster, List<Running> running, List<Waiting> waiting) {

    /**
     * A task that a node is doing.
     *
     * @param file a path, or an inode such as "inode 7"; null if the task is not about one file
     * @param chunk null if it is not about one chunk
     * @param leftBytes null if not known
     * @param totalBytes null if not known
     */
    public record Running(
            String kind,
            String node,
            @Nullable String file,
            @Nullable String chunk,
            long runningSeconds,
            @Nullable Long leftBytes,
            @Nullable Long totalBytes) {
        public static Running of(RunningTask task, Map<Long, List<String>> paths) {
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
    public record Waiting(
            String kind,
            @Nullable Long count,
            boolean countComplete,
            @Nullable Long leftBytes,
            @Nullable Long waitingSeconds,
            List<String> files) {
        public static Waiting of(WaitingTasks tasks, Map<Long, List<String>> paths) {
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
    }

    /** Converts a reply. Files that appear in {@code paths} are shown by path. */
    public static TaskOverview of(String cluster, ListTasksReply tasks, Map<Long, List<String>> paths) {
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
    public static Stream<Long> files(ListTasksReply tasks) {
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
            case TASK_MIGRATE -> "migrate";
            case TASK_ENCODE -> "encode";
            case TASK_DECODE -> "decode";
            case TASK_SCRUB -> "scrub";
            case TASK_REPLICATE -> "replicate";
            case TASK_RECLASSIFY -> "reclassify";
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
}
