package io.dbfs.backup.restore;

import com.google.common.base.Suppliers;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.UsageAge;
import io.dbfs.admin.tree.QuotaAdmin;
import io.dbfs.admin.tree.QuotaView;
import io.dbfs.admin.tree.SnapshotViews;
import io.dbfs.admin.tree.SystemTree;
import io.dbfs.backup.SystemSettings;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ExitCode;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.VolumeExportName;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.CommandError;
import io.dbfs.proto.AddUserRequest;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.ExportInfo;
import io.dbfs.proto.Protection;
import io.dbfs.proto.QuotaSubject;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Applies the settings of a backup. It is idempotent, keeps the quotas, exports and users that exist, and reports what it skips. */
record SettingsRestore(AdminClient admin, RestorePaths paths, Consumer<String> skipped) {
    void apply(SystemSettings settings) {
        settings.quotas().forEach(this::restore);
        boolean hasTls = admin.statusFromLeader().getProtection() != Protection.PROTECTION_OFF;
        Supplier<Set<ExportInfo>> existing =
                Suppliers.memoize(() -> Set.copyOf(admin.exports().exports()));
        for (SystemSettings.Export export : settings.exports()) {
            if (paths.isInPlace() && paths.translate(export.path()).isPresent()) {
                attempt("the export " + export.name(), () -> {
                    requireTls(hasTls);
                    restore(export, existing.get());
                });
            }
        }
        if (!paths.isWholeSystem()) {
            return;
        }
        for (SystemSettings.User user : settings.users()) {
            attempt("the user " + user.name(), () -> {
                requireTls(hasTls);
                admin.users()
                        .add(AddUserRequest.newBuilder().setUser(user.message()).build());
            });
        }
        if (!settings.snapshotSchedule().isEmpty()) {
            attempt("the snapshot schedule", () -> restore(settings.snapshotSchedule()));
        }
    }

    /** Snapshots that are older than the restore may hold the only copy of deleted files. */
    private void restore(List<SnapshotViews.Rule> rules) {
        if (!admin.snapshots().deletedBy(rules).isEmpty()) {
            throw CommandFailure.failed("its rules (" + SnapshotViews.Rule.describe(rules)
                    + ") would delete snapshots; see: dbfs snapshot schedule --help");
        }
        admin.snapshots().setSchedule(rules);
    }

    private void restore(SystemSettings.Quota quota) {
        String path = quota.path();
        if (path != null) {
            paths.translate(path)
                    .ifPresent(restored -> attempt(
                            "the quota of " + Quoting.name(restored),
                            () -> set(admin.quotas().directory(restored), quota)));
        } else if (paths.isWholeSystem()) {
            QuotaSubject.Kind kind = QuotaSubject.Kind.valueOf(quota.kind().toUpperCase(Locale.ROOT));
            attempt(
                    "the quota of " + quota.kind() + " " + quota.id(),
                    () -> set(QuotaAdmin.owner(kind, (int) quota.id()), quota));
        }
    }

    private void restore(SystemSettings.Export export, Set<ExportInfo> existing) {
        // The name of a volume's export contains the inode number of its directory.
        String name = VolumeExportName.matches(export.name())
                ? VolumeExportName.of(new InodeId(
                        SystemTree.find(admin.access(), export.path()).getId()))
                : export.name();
        ExportInfo wanted = ExportInfo.newBuilder()
                .setName(name)
                .setPath(ByteText.encode(export.path()))
                .setRules(export.rules())
                .build();
        if (!existing.contains(wanted)) {
            admin.exports()
                    .create(CreateExportRequest.newBuilder()
                            .setName(name)
                            .setPath(wanted.getPath())
                            .setRules(wanted.getRules())
                            .build());
        }
    }

    private void set(QuotaSubject subject, SystemSettings.Quota quota) {
        QuotaView current = admin.quotas().get(subject, UsageAge.RECENT);
        long bytes = Objects.requireNonNullElse(current.limitBytes(), 0L);
        long inodes = Objects.requireNonNullElse(current.limitInodes(), 0L);
        if (bytes == 0 && inodes == 0) {
            admin.quotas().setWithoutWaiting(subject, quota.bytes(), quota.inodes());
        } else if (bytes != quota.bytes() || inodes != quota.inodes()) {
            throw CommandFailure.failed("it already has another quota");
        }
    }

    private static void requireTls(boolean hasTls) {
        if (!hasTls) {
            throw CommandFailure.failed("this system has no TLS; see: dbfs security enable --help");
        }
    }

    /** An unavailable system fails the restore, so that a repeated command applies the remaining settings. */
    private void attempt(String setting, Runnable change) {
        try {
            change.run();
        } catch (CommandFailure | FsException failure) {
            CommandError error = CommandError.about(failure);
            if (error.exitCode() == ExitCode.UNAVAILABLE) {
                throw failure;
            }
            skipped.accept(setting + ": " + error.line());
        }
    }
}
