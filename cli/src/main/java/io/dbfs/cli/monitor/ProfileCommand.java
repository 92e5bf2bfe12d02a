package io.dbfs.cli.monitor;

import io.dbfs.admin.status.HealthAdmin.ProfiledView;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.CommandFailure;
import io.dbfs.host.LocalPaths;
import io.dbfs.proto.MountStatus;
import io.dbfs.support.host.HostName;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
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
final class ProfileCommand extends BaseCommand {
    private static final Duration TIME_MAX = Duration.ofHours(1);

    @Mixin
    private SystemOptions system;

    @Mixin
    private Output.Document output;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "MOUNT",
            description =
                    "A mount point of this host, or HOST:DIRECTORY as shown by `dbfs top`. Default: the only mount of this host.")
    private @Nullable String mount;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "How long to record, at most 1h (default: ${DEFAULT-VALUE}).")
    private String time;

    @Override
    protected void run() {
        Duration duration =
                ArgumentChecks.duration("--for", time, Duration.ofNanos(1), TIME_MAX, "a time up to 1h, such as 10s");
        long session = choose(system.admin().statusFromLeader().getMountsList()).getSession();
        List<ProfiledView> slowest = system.admin().health().profile(session, duration);
        output.println(slowest, text(slowest));
    }

    private MountStatus choose(List<MountStatus> mounts) {
        List<MountStatus> named = mounts.stream().filter(this::isNamed).toList();
        List<MountStatus> own = named.stream()
                .filter(found -> found.getHost().equals(HostName.current()))
                .toList();
        List<MountStatus> chosen = own.isEmpty() ? named : own;
        if (chosen.size() != 1) {
            String known = mounts.stream().map(ProfileCommand::name).sorted().collect(Collectors.joining(", "));
            throw CommandFailure.usage(
                    (chosen.isEmpty() ? "no such mount" + (mount == null ? "" : ": " + mount) : "specify a mount")
                            + (known.isEmpty() ? ": the system has no mounts" : " (expected one of: " + known + ")"));
        }
        return chosen.get(0);
    }

    private boolean isNamed(MountStatus candidate) {
        return mount == null
                || mount.equals(name(candidate))
                || LocalPaths.of(mount).toAbsolutePath().normalize().toString().equals(candidate.getMountPoint());
    }

    private static String name(MountStatus mount) {
        return mount.getHost() + ":" + mount.getMountPoint();
    }

    private static String text(List<ProfiledView> slowest) {
        if (slowest.isEmpty()) {
            return "no operations were recorded";
        }
        AlignedTable table = new AlignedTable("TOOK", "OPERATION", "FILE", "WAITED", "FOR");
        slowest.forEach(operation -> table.row(
                millis(operation.seconds()),
                operation.operation(),
                operation.file(),
                operation.waitedFor() == null ? "-" : millis(operation.waitedSeconds()),
                operation.waitedFor() == null ? "-" : operation.waitedFor()));
        return table.toString().stripTrailing();
    }

    private static String millis(double seconds) {
        return String.format(Locale.ROOT, "%.2f ms", seconds * TimeUnit.SECONDS.toMillis(1));
    }
}
