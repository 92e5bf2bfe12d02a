package io.dbfs.cli.files;

import com.google.protobuf.ByteString;
import io.dbfs.admin.json.JsonText;
import io.dbfs.cli.base.SnapshotTime;
import io.dbfs.commands.RemotePaths;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.Progress;
import io.dbfs.common.TimeSource;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.common.text.Quoting;
import io.dbfs.files.ExistingTarget;
import io.dbfs.files.RestoreProgress;
import io.dbfs.files.RestoreRequest;
import io.dbfs.files.SnapshotReference;
import io.dbfs.host.CommandError;
import io.dbfs.host.SystemPath;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.path.FilePath;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends the request of {@code dbfs snapshot restore} or {@code dbfs undelete}, and prints its progress and result.
 *
 * @param ifExists the remedy for a target that exists
 */
record RestoreRun(FilesClient client, FilePrinter printer, Progress progress, String ifExists) {
    private record RestoredView(
            String path,
            String target,
            List<SnapshotView> snapshots,
            long files,
            long directories,
            long sharedBytes,
            long copiedBytes) {}

    private record SnapshotView(String name, String time) {}

    /** @param snapshot a name or a time; null for the newest snapshot that has something to restore */
    void run(@Nullable String snapshot, String path, @Nullable String target, ExistingTarget existing) {
        FilePath from = operand(path);
        FilePath to = target == null ? from : operand(target);
        RestoreRequest request = RestoreRequest.newBuilder()
                .setSnapshot(snapshot == null ? "" : withZone(snapshot))
                .setPath(from.toBytes())
                .setTarget(target == null ? ByteString.EMPTY : to.toBytes())
                .setExisting(existing)
                .build();
        RestoreProgress done = send(request);
        printer.text(
                "Restored " + to + " from " + describe(done.getSnapshotsList().get(0)) + ": "
                        + Quantities.count(done.getFiles(), "file") + ", "
                        + Quantities.count(done.getDirectories(), "directory", "directories") + ", "
                        + Quantities.describeBytes(done.getSharedBytes()) + " shared with the snapshot, "
                        + Quantities.describeBytes(done.getCopiedBytes()) + " copied.\n");
        done.getSnapshotsList().stream()
                .skip(1)
                .forEach(earlier -> printer.text("That snapshot was taken during the deletion, so the rest is from "
                        + describe(earlier) + ".\n"));
        printer.object(new RestoredView(
                JsonText.path(from.toBytes()),
                JsonText.path(to.toBytes()),
                done.getSnapshotsList().stream()
                        .map(used -> new SnapshotView(used.getName(), JsonText.time(used.getTimeNanos())))
                        .toList(),
                done.getFiles(),
                done.getDirectories(),
                done.getSharedBytes(),
                done.getCopiedBytes()));
    }

    private FilePath operand(String text) {
        return new RemotePaths(client).resolve(SystemPath.fromRoot(text));
    }

    private RestoreProgress send(RestoreRequest request) {
        try (Progress.Step step = progress.start("files", 0)) {
            AtomicLong shown = new AtomicLong();
            return client.restore(request, now -> step.add(now.getFiles() - shown.getAndSet(now.getFiles())));
        } catch (StatusRuntimeException e) {
            if (CommandError.hasErrno(e, Errno.EEXIST)) {
                throw CommandFailure.failed(CommandError.about(e).line() + "; " + ifExists);
            }
            throw explained(e);
        }
    }

    /** Adds the remedy to the failures that all requests about snapshots have. */
    static RuntimeException explained(StatusRuntimeException failure) {
        String line = CommandError.about(failure).line();
        if (CommandError.hasErrno(failure, Errno.ETIMEDOUT) || CommandError.hasErrno(failure, Errno.EIO)) {
            return CommandFailure.unavailable(
                    line + "; a cluster may be down, so check `dbfs status` and repeat the command");
        }
        if (failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                && !CommandError.hasErrno(failure, Errno.EOPNOTSUPP)) {
            return CommandFailure.failed("the gateway does not support snapshots; upgrade it to 0.3.0 or later");
        }
        return failure;
    }

    /** Makes a time mean what it means on this host, because the gateway may be in another time zone. */
    private static String withZone(String reference) {
        if (reference.isEmpty()) {
            throw CommandFailure.usage("the snapshot is empty (expected: a name, or a time such as @14:02)");
        }
        if (!reference.startsWith("@")) {
            return reference;
        }
        ZonedDateTime now = TimeSource.SYSTEM.wallClock().instant().atZone(ZoneId.systemDefault());
        Instant end = SnapshotNames.endOf(reference, now)
                .orElseThrow(() -> CommandFailure.usage(Quoting.name(reference)
                        + " is not a valid time; use a form such as @14:02, @2026-12-25 or @2026-12-25T14:02"));
        return "@"
                + DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX", Locale.ROOT)
                        .format(end.minusSeconds(1).atZone(now.getZone()));
    }

    private static String describe(SnapshotReference snapshot) {
        return "the snapshot " + snapshot.getName() + " (" + SnapshotTime.of(snapshot.getTimeNanos()) + ")";
    }
}
