package io.dbfs.admin.status;

import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.connection.Replicas;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ExitCode;
import io.dbfs.common.HealthCode;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ActivityGrouping;
import io.dbfs.proto.ActivityRow;
import io.dbfs.proto.BeginProfileRequest;
import io.dbfs.proto.ExpectMountRequest;
import io.dbfs.proto.GetActivityHistoryReply;
import io.dbfs.proto.GetActivityHistoryRequest;
import io.dbfs.proto.GetActivityRequest;
import io.dbfs.proto.GetEventsRequest;
import io.dbfs.proto.GetFindingsReply;
import io.dbfs.proto.GetFindingsRequest;
import io.dbfs.proto.GetProfileRequest;
import io.dbfs.proto.GetSlowOperationsRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.HealthChecksGrpc;
import io.dbfs.proto.HealthFinding;
import io.dbfs.proto.MuteFindingsRequest;
import io.dbfs.proto.ProfileReport;
import io.dbfs.proto.ProfileRequest;
import io.dbfs.proto.ProfiledOperation;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.proto.SlowMount;
import io.dbfs.proto.SlowOperation;
import io.dbfs.proto.SystemEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reports the health and activity of a system, and mutes findings. */
public record HealthAdmin(SystemAccess access) {
    /** All nodes have reported to a new leader after this time, or are unreachable. */
    private static final int PARTIAL_SECONDS_MAX = 15;

    private static final Duration SECOND = Duration.ofSeconds(1);

    /** A mount learns of the profile, and reports it, when it renews its session: every 2 s if all is well. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Returns the leader's findings, once all nodes have reported to it. A missing leader is itself reported as a
     * finding.
     *
     * @throws CommandFailure if no process of the supernode answers
     */
    public HealthReport report() {
        try {
            GetFindingsReply reply = request();
            for (int second = 0;
                    reply.getPartial() && second < PARTIAL_SECONDS_MAX && Polling.pause(SECOND);
                    second++) {
                reply = request();
            }
            if (reply.getPartial()) {
                throw CommandFailure.unavailable(
                        "the supernode leader was just elected and is still collecting reports; try again");
            }
            return new HealthReport(
                    reply.getFindingsList().stream().map(FindingView::of).toList());
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.UNAVAILABLE) {
                throw failure;
            }
            return withoutLeader(access.status(), failure);
        }
    }

    private GetFindingsReply request() {
        return access.supernode(HealthChecksGrpc.getGetFindingsMethod(), GetFindingsRequest.getDefaultInstance());
    }

    private static HealthReport withoutLeader(GetStatusReply status, CommandFailure failure) {
        if (!Refusals.refused(status.getRefusal())) {
            throw failure;
        }
        HealthCode code = HealthCode.SUPERNODE_WITHOUT_LEADER;
        List<String> idle = Replicas.notRunning(status);
        long age = status.getStateAgeMillis();
        return new HealthReport(List.of(FindingView.of(HealthFinding.newBuilder()
                .setCode(code.name())
                .setSeverity(code.severity())
                .setSubject("supernode")
                .setDetail(idle.isEmpty() ? "no process is the leader" : String.join("; ", idle))
                .setRemedy(code.remedy())
                .setSinceMillis(Instant.now().toEpochMilli() - age)
                .build())));
    }

    /**
     * Mutes a health code.
     *
     * @param subject empty for all subjects
     * @param time how long to mute the code, or zero to unmute it
     */
    public void mute(String code, String subject, Duration time) {
        MuteFindingsRequest request = MuteFindingsRequest.newBuilder()
                .setCode(code.toUpperCase(Locale.ROOT))
                .setSubject(subject)
                .setDurationMillis(time.toMillis())
                .build();
        access.supernode(HealthChecksGrpc.getMuteFindingsMethod(), request);
    }

    /** Stops reporting a persistent mount as missing. An empty mount point selects all mounts of the host. */
    public void forgetMount(String host, String mountPoint) {
        access.supernode(
                SessionsGrpc.getExpectMountMethod(),
                ExpectMountRequest.newBuilder()
                        .setHost(host)
                        .setMountPoint(mountPoint)
                        .setExpected(false)
                        .build());
    }

    /** Returns the busiest subjects according to the supernode's leader. */
    public List<ActivityView> activity(ActivityGrouping grouping) {
        GetActivityRequest request =
                GetActivityRequest.newBuilder().setGrouping(grouping).build();
        return ActivityView.of(access.supernode(HealthChecksGrpc.getGetActivityMethod(), request)
                .getRowsList());
    }

    /** Returns the activity of the whole system, or of one node. */
    public GetActivityHistoryReply history(GetActivityHistoryRequest request) {
        return access.supernode(HealthChecksGrpc.getGetActivityHistoryMethod(), request);
    }

    /** Returns the changes that the supernode's leader has seen, the newest first. */
    public List<EventView> events() {
        return access
                .supernode(HealthChecksGrpc.getGetEventsMethod(), GetEventsRequest.getDefaultInstance())
                .getEventsList()
                .stream()
                .map(EventView::of)
                .toList();
    }

    /**
     * Returns the slow operations, the longest first. Without a leader the servers report the causes themselves.
     *
     * @param warnings receives a line for each server that does not respond
     * @param paths finds the paths of inodes
     */
    public List<SlowView> slow(
            GetStatusReply status, Consumer<String> warnings, Function<Set<Long>, Map<Long, List<String>>> paths) {
        List<SlowView> slow = new ArrayList<>(SlowServers.ask(access, status, warnings));
        if (!Refusals.refused(status.getRefusal())) {
            slow.addAll(ofMounts(paths));
        }
        slow.sort(SlowView.LONGEST);
        return slow;
    }

    private List<SlowView> ofMounts(Function<Set<Long>, Map<Long, List<String>>> paths) {
        List<SlowMount> mounts = access.supernode(
                        HealthChecksGrpc.getGetSlowOperationsMethod(), GetSlowOperationsRequest.getDefaultInstance())
                .getMountsList();
        Set<Long> files = mounts.stream()
                .flatMap(mount -> mount.getOperationsList().stream())
                .map(SlowOperation::getInode)
                .filter(inode -> inode != 0)
                .collect(Collectors.toSet());
        return SlowView.of(mounts, paths.apply(files));
    }

    /** Records the operations of a mount for some time, and returns the slowest ones. */
    public List<ProfiledView> profile(long session, Duration duration) {
        long id = UUID.randomUUID().getMostSignificantBits();
        access.supernode(
                HealthChecksGrpc.getBeginProfileMethod(),
                BeginProfileRequest.newBuilder()
                        .setSession(session)
                        .setProfile(ProfileRequest.newBuilder().setId(id).setDurationMillis((int) duration.toMillis()))
                        .build());
        ProfileReport[] last = {ProfileReport.getDefaultInstance()};
        boolean complete = Polling.pause(duration)
                && Polling.await(
                        () -> {
                            last[0] = report(session, id);
                            return last[0].getComplete();
                        },
                        REPORT_TIMEOUT);
        if (!complete) {
            throw CommandFailure.unavailable(
                    "the mount did not report a profile; it may be hung or run an earlier release (see: dbfs status)");
        }
        return ProfiledView.of(last[0]);
    }

    private ProfileReport report(long session, long id) {
        return access.supernode(
                        HealthChecksGrpc.getGetProfileMethod(),
                        GetProfileRequest.newBuilder()
                                .setSession(session)
                                .setId(id)
                                .build())
                .getReport();
    }

    /**
     * The activity of a mount, a user, a directory or a node. The component names are JSON field names: they may be
     * added, but not changed or removed.
     *
     * @param subject such as "host:/mnt/data", a uid, a path, or a node's name
     * @param latencySeconds mean duration of an operation
     * @param readBytesPerSecond null for users and directories, like the bytes written
     */
    public record ActivityView(
            String subject,
            double operationsPerSecond,
            double bytesPerSecond,
            double latencySeconds,
            @Nullable Double readBytesPerSecond,
            @Nullable Double writtenBytesPerSecond) {

        static List<ActivityView> of(List<ActivityRow> rows) {
            return rows.stream()
                    .map(row -> new ActivityView(
                            row.getSubject(),
                            row.getOperationsPerSecond(),
                            row.getBytesPerSecond(),
                            (double) row.getLatencyMicros() / TimeUnit.SECONDS.toMicros(1),
                            row.hasReadBytesPerSecond() ? row.getReadBytesPerSecond() : null,
                            row.hasWrittenBytesPerSecond() ? row.getWrittenBytesPerSecond() : null))
                    .toList();
        }
    }

    /**
     * A change of the system's state. The component names are JSON field names: they may be added, but not changed or
     * removed.
     *
     * @param severity "info", "warning" or "error"
     * @param code the finding that has appeared or was resolved; null for other events
     */
    public record EventView(
            String time,
            String severity,
            String subject,
            String text,
            @Nullable String code) {
        static EventView of(SystemEvent event) {
            String severity = switch (event.getSeverity()) {
                case SEVERITY_ERROR -> "error";
                case SEVERITY_WARNING -> "warning";
                case SEVERITY_UNSPECIFIED, UNRECOGNIZED -> "info";
            };
            return new EventView(
                    Instant.ofEpochMilli(event.getTimeMillis()).toString(),
                    severity,
                    event.getSubject(),
                    event.getText(),
                    event.getCode().isEmpty() ? null : event.getCode());
        }
    }

    /**
     * One of the slowest operations. The component names are JSON field names: they may be added, but not changed or
     * removed.
     *
     * @param file a path, or an inode such as "inode 7"
     * @param waitedFor what it waited for longest; null if for no other process
     */
    public record ProfiledView(
            double seconds,
            String operation,
            String file,
            double waitedSeconds,
            @Nullable String waitedFor) {
        /** The slowest first. */
        static List<ProfiledView> of(ProfileReport report) {
            return report.getOperationsList().stream().map(ProfiledView::of).toList();
        }

        private static ProfiledView of(ProfiledOperation operation) {
            return new ProfiledView(
                    seconds(operation.getDurationMicros()),
                    operation.getOperation(),
                    operation.getPath().isEmpty()
                            ? "inode " + Long.toUnsignedString(operation.getInode())
                            : operation.getPath(),
                    seconds(operation.getWaitedMicros()),
                    operation.getWaitedFor().isEmpty() ? null : operation.getWaitedFor());
        }

        private static double seconds(long micros) {
            return (double) micros / TimeUnit.SECONDS.toMicros(1);
        }
    }
}
