package io.dbfs.names;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.Quota;
import io.dbfs.proto.QuotaSettings;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.SetQuotaReply;
import io.dbfs.proto.SetQuotaRequest;

/** Sets and removes quotas. No other command reads them, so a quota never changes the outcome of an acknowledged operation. */
final class QuotaCommands {
    /** The leader visits all quotas regularly, for the health checks. */
    static final int QUOTAS_MAX = 50_000;

    private static final long ID_MAX = 0xFFFF_FFFEL;

    private QuotaCommands() {}

    static SetQuotaReply set(Transaction state, SetQuotaRequest request) {
        QuotaTable table = new QuotaTable(state);
        QuotaSubject subject = QuotaSubject.newBuilder()
                .setKindValue(request.getSubject().getKindValue())
                .setId(request.getSubject().getId())
                .build();
        Quota before = table.of(subject);
        Quota quota = before.toBuilder()
                .setBytes(request.hasBytes() ? request.getBytes() : before.getBytes())
                .setInodes(request.hasInodes() ? request.getInodes() : before.getInodes())
                .build();
        QuotaSettings.Builder settings = table.settings().toBuilder();
        if (!quota.equals(before)) {
            if (QuotaTable.hasLimits(quota)) {
                requireValid(state, quota);
                NamesTables.QUOTAS.put(state, subject, quota);
            } else {
                NamesTables.QUOTAS.delete(state, subject);
            }
            count(settings, subject, (QuotaTable.hasLimits(quota) ? 1 : 0) - (QuotaTable.hasLimits(before) ? 1 : 0));
            NamesTables.QUOTA_SETTINGS.put(
                    state,
                    settings.setRevision(new NamesTransaction(state, 0).number())
                            .build());
        }
        return SetQuotaReply.newBuilder()
                .setQuota(quota)
                .setRevision(settings.getRevision())
                .build();
    }

    private static void requireValid(Transaction state, Quota quota) {
        long id = quota.getSubject().getId();
        if (quota.getBytes() < 0 || quota.getInodes() < 0) {
            throw new FsException(Errno.EINVAL, "a limit must be less than 2^63");
        }
        if (quota.getSubject().getKind() == QuotaSubject.Kind.DIRECTORY) {
            NamesReader.requireDirectory(NamesTables.INODES
                    .get(state, InodeId.of(id))
                    .orElseThrow(() -> new FsException(Errno.ENOENT, "the directory does not exist")));
        } else if (id < 0 || id > ID_MAX) {
            throw new FsException(
                    Errno.EINVAL, "ID: " + Long.toUnsignedString(id) + " (expected: 0 to " + ID_MAX + ")");
        }
    }

    private static void count(QuotaSettings.Builder settings, QuotaSubject subject, int change) {
        switch (subject.getKind()) {
            case DIRECTORY -> settings.setDirectories(settings.getDirectories() + change);
            case USER -> settings.setUsers(settings.getUsers() + change);
            case GROUP -> settings.setGroups(settings.getGroups() + change);
            case KIND_UNSPECIFIED, UNRECOGNIZED ->
                throw new FsException(Errno.EINVAL, "a quota needs a directory, a user or a group");
        }
        if (settings.getDirectories() + settings.getUsers() + settings.getGroups() > QUOTAS_MAX) {
            throw new FsException(
                    Errno.ENOSPC,
                    "the limit of " + QUOTAS_MAX + " quotas is reached; remove some with: dbfs quota remove");
        }
    }
}
