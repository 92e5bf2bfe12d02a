package io.dbfs.supernode.health;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.Activity;
import io.dbfs.proto.ActivityGrouping;
import io.dbfs.proto.ActivityRow;
import io.dbfs.proto.ActivitySample;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.SessionRecord;
import io.dbfs.supernode.session.SessionLeases;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Summarizes the activity of mounts and storage nodes from their last reports. Thread-safe. */
public final class SystemActivity {
    /** Older reports are ignored as stale. */
    private static final Duration REPORT_AGE_MAX = Duration.ofSeconds(10);

    private static final int ROWS_MAX = 1000;

    private final SystemStatus status;
    private final SessionLeases leases;

    public SystemActivity(SystemStatus status, SessionLeases leases) {
        this.status = status;
        this.leases = leases;
    }

    /**
     * The busiest mounts, users, directories or nodes, at most 1000.
     *
     * @throws FsException EINVAL if the grouping is not known here
     */
    List<ActivityRow> busiest(NamesReader names, ActivityGrouping grouping) {
        return switch (grouping) {
            case BY_MOUNT -> mounts(names);
            case BY_USER -> users(names);
            case BY_DIRECTORY -> directories(names);
            case BY_NODE -> nodes(names);
            case ACTIVITY_GROUPING_UNSPECIFIED, UNRECOGNIZED ->
                throw new FsException(Errno.EINVAL, "activity cannot be grouped by " + grouping);
        };
    }

    /** Returns the current total activity of all mounts. */
    public ActivityRow ofAllMounts(NamesReader names) {
        ActivityTotals<String> total = new ActivityTotals<>();
        forEachMount(names, (session, activity) -> total.add("", activity));
        return total.busiest(1, all -> all).stream().findFirst().orElse(ActivityRow.getDefaultInstance());
    }

    private List<ActivityRow> mounts(NamesReader names) {
        ActivityTotals<String> totals = new ActivityTotals<>();
        forEachMount(
                names, (session, activity) -> totals.add(session.getHost() + ":" + session.getMountPoint(), activity));
        return totals.busiest(ROWS_MAX, mount -> mount);
    }

    private List<ActivityRow> users(NamesReader names) {
        ActivityTotals<String> totals = new ActivityTotals<>();
        forEachMount(names, (session, activity) -> {
            for (ActivitySample sample : activity.getSamplesList()) {
                totals.add(sample.hasUid() ? Integer.toUnsignedString(sample.getUid()) : "unknown", activity, sample);
            }
        });
        return totals.busiest(ROWS_MAX, user -> user);
    }

    private List<ActivityRow> directories(NamesReader names) {
        ActivityTotals<InodeId> totals = new ActivityTotals<>();
        Map<Long, InodeId> directories = new HashMap<>();
        forEachMount(names, (session, activity) -> {
            for (ActivitySample sample : activity.getSamplesList()) {
                InodeId directory = directories.computeIfAbsent(sample.getInode(), inode -> directory(names, inode));
                totals.add(directory, activity, sample);
            }
        });
        return totals.busiest(
                ROWS_MAX,
                directory -> names.index()
                        .path(directory)
                        .map(path -> path.toStringUtf8())
                        .orElse("unknown"));
    }

    /** A directory itself, or that of one of a file's names. */
    private static InodeId directory(NamesReader names, long inode) {
        Inode found = names.inode(new InodeId(inode)).orElse(Inode.getDefaultInstance());
        return new InodeId(found.getType() == InodeType.DIRECTORY ? inode : found.getParent());
    }

    private List<ActivityRow> nodes(NamesReader names) {
        ActivityTotals<String> totals = new ActivityTotals<>();
        GetStatusReply described = status.describe(names);
        for (ClusterStatus cluster : described.getClustersList()) {
            cluster.getNodesList().stream()
                    .filter(node -> node.getSilentMillis() <= REPORT_AGE_MAX.toMillis())
                    .forEach(node -> totals.add(node.getName(), node.getActivity()));
        }
        return totals.busiest(ROWS_MAX, node -> node);
    }

    private void forEachMount(NamesReader names, BiConsumer<SessionRecord, Activity> visitor) {
        names.sessions().forEach((id, session) -> {
            if (isFresh(id)) {
                visitor.accept(session, leases.report(id).activity());
            }
        });
    }

    private boolean isFresh(SessionId session) {
        return leases.silentMillis(session) <= REPORT_AGE_MAX.toMillis();
    }
}
