package io.dbfs.backup;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.UsageAge;
import io.dbfs.admin.status.BackupTargetView;
import io.dbfs.admin.tree.QuotaView;
import io.dbfs.admin.tree.SnapshotViews;
import io.dbfs.backup.restic.Selection;
import io.dbfs.common.text.ByteText;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.proto.ExportInfo;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Protection;
import io.dbfs.proto.Squash;
import io.dbfs.proto.UserInfo;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The settings in a {@link Manifest}. They contain no secrets, and nothing that depends on the hosts of the system. */
public record SystemSettings(
        List<Quota> quotas,
        List<Export> exports,
        List<User> users,
        List<SnapshotViews.Rule> snapshotSchedule,
        List<BackupTargetView> backupTargets) {

    /** The quota of a "directory", which has a path, or of a "user" or a "group", which has an ID. A limit of 0 means none. */
    public record Quota(String kind, @Nullable String path, long id, long bytes, long inodes) {
        static Quota of(QuotaView quota) {
            return new Quota(
                    quota.kind(),
                    quota.path(),
                    quota.path() == null ? quota.id() : 0,
                    Objects.requireNonNullElse(quota.limitBytes(), 0L),
                    Objects.requireNonNullElse(quota.limitInodes(), 0L));
        }
    }

    /** An export with its rules. */
    public record Export(
            String name,
            String path,
            boolean readOnly,
            boolean noDelete,
            Squash squash,
            long anonymousUid,
            long anonymousGid,
            List<String> from) {
        static Export of(ExportInfo export) {
            ExportRules rules = export.getRules();
            return new Export(
                    export.getName(),
                    ByteText.decode(export.getPath()),
                    rules.getReadOnly(),
                    rules.getNoDelete(),
                    rules.getSquash(),
                    Integer.toUnsignedLong(rules.getAnonymousUid()),
                    Integer.toUnsignedLong(rules.getAnonymousGid()),
                    List.copyOf(rules.getFromList()));
        }

        public ExportRules rules() {
            return ExportRules.newBuilder()
                    .setReadOnly(readOnly)
                    .setNoDelete(noDelete)
                    .setSquash(squash)
                    .setAnonymousUid((int) anonymousUid)
                    .setAnonymousGid((int) anonymousGid)
                    .addAllFrom(from)
                    .build();
        }
    }

    /** A user of the gateways. */
    public record User(String name, long uid, long gid, List<Long> groups) {
        public UserInfo message() {
            return UserInfo.newBuilder()
                    .setName(name)
                    .setUid((int) uid)
                    .setGid((int) gid)
                    .addAllGroups(groups.stream().map(Long::intValue).toList())
                    .build();
        }
    }

    /** Reads the current settings, except those of directories that are not selected or no longer exist. */
    public static SystemSettings read(AdminClient admin, Selection selection, Instant now) {
        GetStatusReply status = admin.statusFromLeader();
        boolean hasTls = status.getProtection() != Protection.PROTECTION_OFF;
        Predicate<String> isSelected = path -> path.startsWith("/") && selection.includes(path);
        return new SystemSettings(
                admin.quotas().list(UsageAge.RECENT).stream()
                        .filter(quota -> !quota.kind().equals("directory") || isSelected.test(quota.subject()))
                        .map(Quota::of)
                        .toList(),
                hasTls
                        ? admin.exports().exports().stream()
                                .map(Export::of)
                                .filter(export -> isSelected.test(export.path()))
                                .toList()
                        : List.of(),
                hasTls
                        ? admin.users().list().stream()
                                .map(user -> new User(user.name(), user.uid(), user.gid(), user.groups()))
                                .toList()
                        : List.of(),
                admin.snapshots().schedule(),
                status.getBackupTargetsList().stream()
                        .map(target -> BackupTargetView.of(
                                BackupTargetStatus.newBuilder()
                                        .setTarget(target.getTarget())
                                        .build(),
                                now))
                        .toList());
    }
}
