package io.dbfs.supernode.health;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.HealthCode;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.BeginProfileReply;
import io.dbfs.proto.BeginProfileRequest;
import io.dbfs.proto.FindingMute;
import io.dbfs.proto.GetActivityHistoryReply;
import io.dbfs.proto.GetActivityHistoryRequest;
import io.dbfs.proto.GetActivityReply;
import io.dbfs.proto.GetActivityRequest;
import io.dbfs.proto.GetEventsReply;
import io.dbfs.proto.GetEventsRequest;
import io.dbfs.proto.GetFindingsReply;
import io.dbfs.proto.GetFindingsRequest;
import io.dbfs.proto.GetProfileReply;
import io.dbfs.proto.GetProfileRequest;
import io.dbfs.proto.GetSlowOperationsReply;
import io.dbfs.proto.GetSlowOperationsRequest;
import io.dbfs.proto.HealthChecksGrpc;
import io.dbfs.proto.MuteFindingsCommand;
import io.dbfs.proto.MuteFindingsReply;
import io.dbfs.proto.MuteFindingsRequest;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.ProfileReport;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.session.MountProfiles;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/** Serves the findings of the health checks over gRPC. No method blocks. */
public final class HealthChecksService extends HealthChecksGrpc.HealthChecksImplBase {
    private static final Duration MUTE_MAX = Duration.ofDays(365);
    private static final int SUBJECT_MAX = 1000;

    private final SupernodeState state;
    private final SystemStatus status;
    private final SystemActivity activity;
    private final ActivityRecorder history;
    private final MountProfiles profiles;
    private final HealthMonitor monitor;
    private final InstantSource clock;

    public HealthChecksService(
            SupernodeState state,
            SystemStatus status,
            SystemActivity activity,
            ActivityRecorder history,
            MountProfiles profiles,
            HealthMonitor monitor,
            InstantSource clock) {
        this.state = state;
        this.status = status;
        this.activity = activity;
        this.history = history;
        this.profiles = profiles;
        this.monitor = monitor;
        this.clock = clock;
    }

    @Override
    public void getFindings(GetFindingsRequest request, StreamObserver<GetFindingsReply> client) {
        state.replies()
                .send(
                        "get findings",
                        state.read(names -> GetFindingsReply.newBuilder()
                                .addAllFindings(monitor.findings())
                                .setPartial(status.healthInputs().isEmpty())
                                .build()),
                        GetFindingsReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void getSlowOperations(GetSlowOperationsRequest request, StreamObserver<GetSlowOperationsReply> client) {
        state.replies()
                .send(
                        "get slow operations",
                        state.read(names -> GetSlowOperationsReply.newBuilder()
                                .addAllMounts(status.slowOperations(names))
                                .build()),
                        GetSlowOperationsReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void getActivity(GetActivityRequest request, StreamObserver<GetActivityReply> client) {
        state.replies()
                .send(
                        "get activity",
                        state.read(names -> GetActivityReply.newBuilder()
                                .addAllRows(activity.busiest(names, request.getGrouping()))
                                .build()),
                        GetActivityReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void getActivityHistory(GetActivityHistoryRequest request, StreamObserver<GetActivityHistoryReply> client) {
        state.replies()
                .send(
                        "get the history of activity",
                        state.read(names -> request.getNode().isEmpty()
                                ? history.after(request.getAfterSeconds())
                                : history.after(request.getAfterSeconds(), request.getCluster(), request.getNode())),
                        GetActivityHistoryReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void getEvents(GetEventsRequest request, StreamObserver<GetEventsReply> client) {
        state.replies()
                .send(
                        "get events",
                        state.read(names -> GetEventsReply.newBuilder()
                                .addAllEvents(monitor.events())
                                .build()),
                        GetEventsReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void beginProfile(BeginProfileRequest request, StreamObserver<BeginProfileReply> client) {
        SessionId mount = new SessionId(request.getSession());
        state.replies()
                .send(
                        "begin a profile",
                        state.read(names -> {
                            if (names.session(mount).isEmpty()) {
                                throw new FsException(Errno.ENOENT, "mount " + mount + " has ended");
                            }
                            profiles.begin(mount, request.getProfile());
                            return BeginProfileReply.getDefaultInstance();
                        }),
                        BeginProfileReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void getProfile(GetProfileRequest request, StreamObserver<GetProfileReply> client) {
        state.replies()
                .send(
                        "get a profile",
                        state.read(names -> {
                            ProfileReport.Builder report =
                                    profiles.report(new SessionId(request.getSession()), request.getId()).toBuilder();
                            report.getOperationsBuilderList()
                                    .forEach(operation -> names.index()
                                            .anyPath(new InodeId(operation.getInode()))
                                            .ifPresent(path -> operation.setPath(path.toStringUtf8())));
                            return GetProfileReply.newBuilder()
                                    .setReport(report)
                                    .build();
                        }),
                        GetProfileReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void muteFindings(MuteFindingsRequest request, StreamObserver<MuteFindingsReply> client) {
        state.replies()
                .send(
                        () -> "mute " + request.getCode(),
                        CompletableFuture.completedFuture(request)
                                .thenCompose(this::mute)
                                .thenApply(muted -> {
                                    monitor.check();
                                    return MuteFindingsReply.getDefaultInstance();
                                }),
                        MuteFindingsReply.getDefaultInstance(),
                        client);
    }

    private CompletableFuture<Void> mute(MuteFindingsRequest request) {
        if (Arrays.stream(HealthCode.values()).noneMatch(code -> code.name().equals(request.getCode()))) {
            throw new FsException(Errno.EINVAL, "unknown code: " + request.getCode() + " (see: dbfs health --json)");
        }
        long millis = request.getDurationMillis();
        if (millis < 0 || millis > MUTE_MAX.toMillis()) {
            throw new FsException(
                    Errno.EINVAL, "mute: " + millis + " ms (expected: at most " + MUTE_MAX.toDays() + " days)");
        }
        if (request.getSubject().length() > SUBJECT_MAX) {
            throw new FsException(Errno.EINVAL, "subject: longer than " + SUBJECT_MAX + " characters");
        }
        long now = clock.millis();
        return state.change(
                NamesCommand.newBuilder()
                        .setMuteFindings(MuteFindingsCommand.newBuilder()
                                .setNowMillis(now)
                                .setMute(FindingMute.newBuilder()
                                        .setCode(request.getCode())
                                        .setSubject(request.getSubject())
                                        .setUntilMillis(millis == 0 ? 0 : now + millis))
                                .build()),
                FeatureLevel.LOCAL_DECISIONS,
                "muting findings");
    }
}
