package io.dbfs.backup.save;

import com.google.common.base.Ascii;
import io.dbfs.admin.AdminClient;
import io.dbfs.backup.FileClient;
import io.dbfs.backup.Manifest;
import io.dbfs.backup.SystemSettings;
import io.dbfs.backup.WorkDirectory;
import io.dbfs.backup.restic.Cancellation;
import io.dbfs.backup.restic.Catalog;
import io.dbfs.backup.restic.FilesUpload;
import io.dbfs.backup.restic.Repository;
import io.dbfs.backup.restic.Selection;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.InodeId;
import io.dbfs.common.Progress;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.text.Quoting;
import io.dbfs.fuse.Mount;
import io.dbfs.natives.ProcessUser;
import io.dbfs.proto.BackupRetention;
import io.dbfs.proto.BackupTarget;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.proto.CreateSnapshotReply;
import io.dbfs.proto.SavedBackup;
import io.dbfs.proto.Snapshot;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps of one content backup: snapshot, files, manifest, check and retention. */
final class BackupJob {
    /** Each run reads one of this many parts of the repository. */
    private static final int CHECKED_PARTS = 30;

    /** An incomplete backup is retried every hour, but data is read about once a day. This is coprime to the number of parts. */
    private static final int RETRIES_PER_CHECK = 23;

    private static final int NAMED_PATHS_MAX = 3;
    private static final int NAMED_CHARACTERS_MAX = 300;

    private final BackupRunner runner;
    private final AdminClient admin;
    private final BackupTargetStatus status;
    private final BackupTarget target;
    private final boolean compares;
    private final RunLease lease;
    private final Cancellation cancellation;
    private final Repository repository;
    private final String source;

    /** The reason for each path that is missing from the backup, or incomplete. */
    private final Map<String, String> unreadable = new TreeMap<>();

    /** Set if the comparison has found differences. */
    private Optional<String> mismatch = Optional.empty();

    BackupJob(
            BackupRunner runner,
            BackupTargetStatus status,
            BackupRunner.Verification verification,
            RunLease lease,
            Cancellation cancellation) {
        this.runner = runner;
        this.admin = runner.admin();
        this.status = status;
        this.target = status.getTarget();
        this.compares = verification == BackupRunner.Verification.COMPARE;
        this.lease = lease;
        this.cancellation = cancellation;
        repository = Repository.of(target, admin.backupTargets().secrets(target.getName()), cancellation);
        source = Catalog.source(admin.statusFromLeader().getSystemId(), target.getName());
    }

    BackupRunner.Saved run() throws IOException {
        repository.open();
        Catalog catalog = repository.catalog();
        Snapshot snapshot;
        FilesUpload.Result files;
        try (WorkDirectory work = WorkDirectory.acquire();
                FileClient client = FileClient.connect(runner.supernodes(), work)) {
            CreateSnapshotReply taken = admin.snapshots().createForRun(lease.id());
            taken.getUnflushedMountsList()
                    .forEach(mount -> runner.warnings()
                            .accept("the backup lacks the buffered changes of " + mount + ", which did not respond"));
            snapshot = taken.getSnapshot();
            files = save(catalog, snapshot, client, work);
        }
        SavedBackup saved = SavedBackup.newBuilder()
                .setId(files.id())
                .setTimeMillis(time(snapshot).toEpochMilli())
                .setFiles(files.files())
                .setBytes(files.bytes())
                .build();
        lease.releaseSnapshot(unreadable.isEmpty() ? Optional.of(saved) : Optional.empty());
        unreadable.forEach(
                (path, reason) -> runner.warnings().accept("not backed up: " + Quoting.name(path) + ": " + reason));
        List<String> problems = Stream.of(incompleteness(), mismatch, maintain())
                .flatMap(Optional::stream)
                .toList();
        if (!problems.isEmpty()) {
            throw CommandFailure.failed(
                    "content backup " + files.id() + " was saved, but " + String.join(", and ", problems));
        }
        return new BackupRunner.Saved(
                target.getName(),
                files.id(),
                time(snapshot).toString(),
                files.files(),
                files.bytes(),
                files.filesRead(),
                files.bytesAdded());
    }

    private FilesUpload.Result save(Catalog catalog, Snapshot snapshot, FileClient client, WorkDirectory work)
            throws IOException {
        FileSystem tree = client.files().snapshot(snapshot.getName());
        Selection selection = select(tree);
        SystemSettings settings = SystemSettings.read(admin, selection, time(snapshot));
        ObservedSnapshot observed = new ObservedSnapshot(tree, ProcessUser.id() == 0, cancellation);
        Catalog.Label label = new Catalog.Label(source, catalog.nextNumber(source), lease.id());
        FilesUpload.Result files;
        Mount mount = client.mount(observed);
        try (mount) {
            files = upload(work, selection, label, snapshot, catalog.parent(source));
            if (compares) {
                // The second pass reads every file, and becomes the backup.
                String first = files.id();
                label = new Catalog.Label(source, label.number() + 1, lease.id());
                files = upload(work, selection, label, snapshot, Optional.empty());
                compare(first, files.id());
            }
        }
        unreadable.putAll(files.unreadable());
        SnapshotScan scan = new SnapshotScan(tree, observed, selection, unreadable, cancellation);
        new Manifest(work.manifest())
                .write(settings, entries -> scan.run(admin.access(), snapshot, runner.progress(), entries));
        if (unreadable.isEmpty() && scan.files() != files.files()) {
            unreadable.put(
                    "/",
                    "restic has saved " + files.files() + " of " + scan.files() + " files, and has reported no error");
        }
        // After a long pause, another host may have pruned the data that this run has uploaded.
        lease.confirm();
        repository.saveManifest(
                work.manifest(),
                label,
                time(snapshot),
                new Catalog.Totals(
                        files.files(),
                        files.bytes(),
                        unreadable.size(),
                        scan.hasDevices() || observed.hasPrivilegedXattrs()));
        return files;
    }

    /** A missing directory does not prevent the backup of the others. restic would follow a symbolic link out of the mount. */
    private Selection select(FileSystem tree) {
        List<String> existing = new ArrayList<>();
        for (String path : target.getPathsList()) {
            if (FileClient.find(tree, InodeId.ROOT, Selection.names(path))
                    .filter(FileClient::isDirectory)
                    .isPresent()) {
                existing.add(path);
            } else {
                unreadable.put(path, "there is no such directory");
            }
        }
        if (existing.isEmpty()) {
            throw CommandFailure.failed("no such directory: " + named(target.getPathsList())
                    + "; change the target with: dbfs backup target set " + target.getName() + " --path DIR");
        }
        return new Selection(existing, target.getExcludesList());
    }

    private FilesUpload.Result upload(
            WorkDirectory work, Selection selection, Catalog.Label label, Snapshot snapshot, Optional<String> parent)
            throws IOException {
        try (Progress.Step step = runner.progress().start(Progress.BYTES, expectedBytes(selection))) {
            return repository.saveFiles(work.mountPoint(), selection, label, time(snapshot), parent, step);
        }
    }

    /** Returns an upper bound, which includes the excluded files. */
    private long expectedBytes(Selection selection) {

        return selection.paths().stream().mapToLong(admin::estimateBytes).sum();
    }

    private void compare(String first, String second) throws IOException {
        if (!repository.catalog().areIdentical(first, second)) {
            mismatch = Optional.of("the comparison found files that earlier backups have in another version: "
                    + named(repository.differences(first, second)));
        }
    }

    private Optional<String> incompleteness() {
        return unreadable.isEmpty()
                ? Optional.empty()
                : Optional.of("it is incomplete, because these paths are unreadable: " + named(unreadable.keySet())
                        + "; repair, delete or exclude them (see: dbfs status --lost)");
    }

    /** Checks the repository and then deletes old backups, or returns why that has failed. */
    private Optional<String> maintain() throws IOException {
        try {
            // The lock of a lost host may have become stale during this run.
            repository.open();
            if (compares || status.getDamaged()) {
                repository.checkAll();
                lease.recordCheck(/* damaged= */ false);
            } else if (unreadable.isEmpty() || status.getFailures() % RETRIES_PER_CHECK == 0) {
                repository.checkPart(1 + status.getRuns() % CHECKED_PARTS, CHECKED_PARTS);
            } else {
                repository.checkStructure();
            }
            BackupRetention rules =
                    admin.backupTargets().get(target.getName()).getTarget().getRetention();
            if (repository.expire(source, rules)) {
                repository.prune();
            }
            return Optional.empty();
        } catch (CommandFailure failure) {
            if (repository.isDamaged()) {
                lease.recordCheck(/* damaged= */ true);
            }
            return Optional.of("checking and pruning failed: " + failure.getMessage());
        }
    }

    private static String named(Collection<String> paths) {
        return paths.stream()
                        .limit(NAMED_PATHS_MAX)
                        .map(path -> Quoting.name(Ascii.truncate(path, NAMED_CHARACTERS_MAX, "...")))
                        .collect(Collectors.joining(", "))
                + (paths.size() > NAMED_PATHS_MAX ? " and others" : "");
    }

    private static Instant time(Snapshot snapshot) {
        return Instant.EPOCH.plusNanos(snapshot.getTimeNanos()).truncatedTo(ChronoUnit.SECONDS);
    }
}
