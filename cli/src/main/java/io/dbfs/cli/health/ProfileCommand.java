package io.dbfs.cli.health;

import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemQuery;
import io.dbfs.common.config.Quantities;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.proto.BeginProfileReply;
import io.dbfs.proto.BeginProfileRequest;
import io.dbfs.proto.GetProfileRequest;
import io.dbfs.proto.HealthChecksGrpc;
import io.dbfs.proto.MountStatus;
import io.dbfs.proto.ProfileReport;
import io.dbfs.proto.ProfileRequest;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs profile}. */
@Command(
        name = "profile",
        description = {
            "Records the slowest operations of a mount for a few seconds.",
            "Shows the file of each operation and what it spent most time waiting for. Waits for file"
                    + " locks are not included; `dbfs slow` shows those."
        },
        footer = "dbfs profile /mnt/dbfs --for 30s")
public final class ProfileCommand implements Runnable {
    private static final Duration TIME_MAX = Duration.ofHours(1);
    /** A mount learns of the profile, and reports it, when it renews its session: every 2 s if all is well. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Mixin
    private SystemQuery query;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "MOUNT",
            description = "The mount point, or HOST:DIRECTORY as shown by `dbfs top`. Not required if there is only"
                    + " one mount.")
    private @Nullable String mount;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "How long to record, at most 1h (default: ${DEFAULT-VALUE}).")
    private String time;

    @Override
    public void run() {
        Duration duration = Quantities.duration(time)
                .filter(length -> length.compareTo(Duration.ZERO) > 0 && length.compareTo(TIME_MAX) <= 0)
                .orElseThrow(
                        () -> CommandFailure.usage("--for: " + time + " (expected: a time up to 1h, such as 10s)"));
        try (SystemAccess access = query.open()) {
            long session = choose(access.ledStatus().getMountsList()).getSession();
            List<ProfiledView> slowest = ProfiledView.of(profile(access, session, duration));
            query.print(slowest, (all, out) -> out.println(ProfiledView.text(all)));
        }
    }

    private MountStatus choose(List<MountStatus> mounts) {
        List<MountStatus> chosen = mounts.stream()
                .filter(found -> mount == null || mount.equals(found.getMountPoint()) || mount.equals(name(found)))
                .toList();
        if (chosen.size() != 1) {
            String known = mounts.stream().map(ProfileCommand::name).sorted().collect(Collectors.joining(", "));
            throw CommandFailure.usage((chosen.isEmpty() ? "no such mount" : "specify a mount")
                    + (known.isEmpty() ? ": the system has no mounts" : " (expected one of: " + known + ")"));
        }
        return chosen.get(0);
    }

    private static String name(MountStatus mount) {
        return mount.getHost() + ":" + mount.getMountPoint();
    }

    private static ProfileReport profile(SystemAccess access, long session, Duration duration) {
        long id = UUID.randomUUID().getMostSignificantBits();
        BeginProfileReply unused = access.supernode(calls -> calls.call(
                HealthChecksGrpc.getBeginProfileMethod(),
                BeginProfileRequest.newBuilder()
                        .setSession(session)
                        .setProfile(ProfileRequest.newBuilder().setId(id).setDurationMillis((int) duration.toMillis()))
                        .build()));
        ProfileReport[] last = {ProfileReport.getDefaultInstance()};
        boolean complete = SystemAccess.pause(duration)
                && SystemAccess.await(
                        () -> {
                            last[0] = report(access, session, id);
                            return last[0].getComplete();
                        },
                        PATIENCE);
        if (!complete) {
            throw CommandFailure.unavailable(
                    "the mount did not report a profile; it may be hung or run an earlier release (see: dbfs status)");
        }
        return last[0];
    }

    private static ProfileReport report(SystemAccess access, long session, long id) {
        return access.supernode(calls -> calls.call(
                        HealthChecksGrpc.getGetProfileMethod(),
                        GetProfileRequest.newBuilder()
                                .setSession(session)
                                .setId(id)
                                .build()))
                .getReport();
    }
}
