package io.dbfs.supernode.health;

import io.dbfs.proto.ActivityPeriod;
import io.dbfs.proto.ActivityRow;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetActivityHistoryReply;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Records the activity and space of the system and of each node while this process is the leader. It takes about 250 KiB, and 45
 * KiB for each node. It is not stored. Thread-safe.
 */
public final class ActivityRecorder {
    /** Further nodes have no history. */
    static final int NODES_MAX = 500;

    private static final Duration RECENT_PERIOD = Duration.ofSeconds(5);
    private static final Duration RECENT = Duration.ofMinutes(10);
    private static final Duration DAY = Duration.ofDays(1);

    private final InstantSource clock;
    private final ActivityRing recent = new ActivityRing(RECENT_PERIOD, RECENT);
    private final ActivityRing day = new ActivityRing(Duration.ofMinutes(1), DAY);
    private final ActivityRing month = new ActivityRing(Duration.ofHours(1), Duration.ofDays(30));
    private final Map<NodeName, NodeHistory> nodes = new HashMap<>();

    private record NodeName(String cluster, String node) {}

    private record NodeHistory(ActivityRing recent, ActivityRing day) {
        NodeHistory() {
            this(new ActivityRing(RECENT_PERIOD, RECENT), new ActivityRing(Duration.ofMinutes(5), DAY));
        }
    }

    public ActivityRecorder(InstantSource clock) {
        this.clock = clock;
    }

    /** Adds the current activity of all mounts, and the figures of a status. The leader calls this once per second. */
    public synchronized void add(ActivityRow mounts, GetStatusReply status) {
        ActivityPeriod sample = sample(mounts)
                .setUsedBytes(status.getTotalBytes() - status.getFreeBytes())
                .setFreeBytes(status.getFreeBytes())
                .build();
        recent.add(sample);
        day.add(sample);
        month.add(sample);
        Set<NodeName> present = new HashSet<>();
        for (ClusterStatus cluster : status.getClustersList()) {
            for (NodeStatus node : cluster.getNodesList()) {
                NodeName name = new NodeName(cluster.getName(), node.getName());
                present.add(name);
                if (node.getHealth() == Health.HEALTHY && (nodes.size() < NODES_MAX || nodes.containsKey(name))) {
                    add(nodes.computeIfAbsent(name, added -> new NodeHistory()), node);
                }
            }
        }
        nodes.keySet().retainAll(present);
    }

    private void add(NodeHistory history, NodeStatus node) {
        ActivityPeriod sample = sample(ActivityTotals.rates(node.getActivity()))
                .setUsedBytes(node.getChunkBytes())
                .setFreeBytes(node.getUsableFreeBytes())
                .setCpu(node.getLoad().getCpu())
                .setDiskBusy(node.getLoad().getDiskBusy())
                .build();
        history.recent.add(sample);
        history.day.add(sample);
    }

    private ActivityPeriod.Builder sample(ActivityRow rates) {
        return ActivityPeriod.newBuilder()
                .setBeginSeconds(clock.instant().getEpochSecond())
                .setOperationsPerSecond(rates.getOperationsPerSecond())
                .setBytesPerSecond(rates.getBytesPerSecond())
                .setReadBytesPerSecond(rates.getReadBytesPerSecond())
                .setWrittenBytesPerSecond(rates.getWrittenBytesPerSecond())
                .setLatencyMicros(rates.getLatencyMicros());
    }

    /** Returns the system's periods that begin after this second since the epoch. */
    synchronized GetActivityHistoryReply after(long second) {
        return GetActivityHistoryReply.newBuilder()
                .addAllRecent(recent.after(second))
                .addAllDay(day.after(second))
                .addAllMonth(month.after(second))
                .build();
    }

    /** The same for one node. The result is empty if the node has no history. */
    synchronized GetActivityHistoryReply after(long second, String cluster, String node) {
        NodeHistory history = nodes.get(new NodeName(cluster, node));
        return history == null
                ? GetActivityHistoryReply.getDefaultInstance()
                : GetActivityHistoryReply.newBuilder()
                        .addAllRecent(history.recent.after(second))
                        .addAllDay(history.day.after(second))
                        .build();
    }
}
