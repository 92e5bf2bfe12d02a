package io.dbfs.admin.tree;

import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.connection.UsageAge;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ListOwnerUsageReply;
import io.dbfs.proto.ListOwnerUsageRequest;
import io.dbfs.proto.ListQuotasReply;
import io.dbfs.proto.ListQuotasRequest;
import io.dbfs.proto.MountStatus;
import io.dbfs.proto.ProcessFigures;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.QuotasGrpc;
import io.dbfs.proto.SetQuotaRequest;
import io.dbfs.rpc.leader.RemoteCall;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Administers quotas. */
public record QuotaAdmin(SystemAccess access) {
    /** Mounts learn of a change with one heartbeat and confirm it with the next. */
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(6);

    /**
     * The result of a change.
     *
     * @param ignoringMounts the mounts that run a release without quotas
     * @param unconfirmedMounts the mounts that have not confirmed the change yet
     */
    public record Changed(QuotaView quota, List<String> ignoringMounts, List<String> unconfirmedMounts) {}

    /**
     * The users or groups that use the most space.
     *
     * @param count the number of all of them
     */
    public record Owners(List<QuotaView> owners, long count) {}

    /** Returns the subject for the directory at a path. */
    public QuotaSubject directory(String path) {
        Inode inode = SystemTree.find(access, path);
        if (inode.getType() != InodeType.DIRECTORY) {
            throw CommandFailure.failed(
                    Quoting.name(path) + ": not a directory; quotas apply to directories, users and groups");
        }
        return QuotaSubject.newBuilder()
                .setKind(QuotaSubject.Kind.DIRECTORY)
                .setId(inode.getId())
                .build();
    }

    /** Returns the subject for a user or group. */
    public static QuotaSubject owner(QuotaSubject.Kind kind, int id) {
        return QuotaSubject.newBuilder()
                .setKind(kind)
                .setId(Integer.toUnsignedLong(id))
                .build();
    }

    /** Changes the given limits, where 0 removes one, and waits briefly until all mounts enforce them. */
    public Changed set(QuotaSubject subject, OptionalLong bytes, OptionalLong inodes) {
        SetQuotaRequest.Builder request = SetQuotaRequest.newBuilder().setSubject(subject);
        bytes.ifPresent(request::setBytes);
        inodes.ifPresent(request::setInodes);
        long revision = call(QuotasGrpc.getSetQuotaMethod(), request.build()).getRevision();
        Predicate<MountStatus> ignores =
                mount -> !mount.hasQuotaRevision() && !mount.getProcess().equals(ProcessFigures.getDefaultInstance());
        Predicate<MountStatus> lags = ignores.negate().and(mount -> mount.getQuotaRevision() < revision);
        Polling.await(
                () -> mounts(lags.and(mount -> mount.getSilentMillis() < CONFIRMATION_TIMEOUT.toMillis()))
                        .isEmpty(),
                CONFIRMATION_TIMEOUT);
        return new Changed(get(subject), mounts(ignores), mounts(lags));
    }

    /** Sets both limits, where 0 means none, and does not wait for the mounts. */
    public void setWithoutWaiting(QuotaSubject subject, long bytes, long inodes) {
        var _ = call(
                QuotasGrpc.getSetQuotaMethod(),
                SetQuotaRequest.newBuilder()
                        .setSubject(subject)
                        .setBytes(bytes)
                        .setInodes(inodes)
                        .build());
    }

    /** Removes a quota, and fails if there is none. */
    public Changed remove(QuotaSubject subject) {
        QuotaView before = get(subject);
        if (!before.hasLimit()) {
            throw CommandFailure.failed(Quoting.line(before.subject()) + " has no quota; see: dbfs quota list");
        }
        return set(subject, OptionalLong.of(0), OptionalLong.of(0));
    }

    private List<String> mounts(Predicate<MountStatus> wanted) {
        return access.statusFromLeader().getMountsList().stream()
                .filter(wanted)
                .map(mount -> mount.getHost() + ":" + mount.getMountPoint())
                .toList();
    }

    /** Returns the usage and the limits of a subject, which need not have a quota. */
    public QuotaView get(QuotaSubject subject) {
        return get(subject, UsageAge.CURRENT);
    }

    /** Returns the same as {@link #get(QuotaSubject)}, with usage of the given age. */
    public QuotaView get(QuotaSubject subject, UsageAge age) {
        return QuotaView.of(call(
                        QuotasGrpc.getListQuotasMethod(),
                        ListQuotasRequest.newBuilder()
                                .setSubject(subject)
                                .setFresh(age == UsageAge.CURRENT)
                                .build())
                .getQuotas(0));
    }

    /** Returns the quotas of the directories above a directory, the nearest first. A user or group has none. */
    public List<QuotaView> above(QuotaView subject) {
        List<QuotaView> quotas = new ArrayList<>();
        String path = Objects.requireNonNullElse(subject.path(), "/");
        while (path.startsWith("/") && path.length() > 1) {
            path = path.substring(0, Math.max(1, path.lastIndexOf('/')));
            QuotaView ancestor = get(directory(path), UsageAge.RECENT);
            if (ancestor.hasLimit()) {
                quotas.add(ancestor);
            }
        }
        return quotas;
    }

    /** Returns all quotas. */
    public List<QuotaView> list(UsageAge age) {
        List<QuotaView> quotas = new ArrayList<>();
        ListQuotasRequest request =
                ListQuotasRequest.newBuilder().setFresh(age == UsageAge.CURRENT).build();
        while (true) {
            ListQuotasReply page = call(QuotasGrpc.getListQuotasMethod(), request);
            page.getQuotasList().forEach(quota -> quotas.add(QuotaView.of(quota)));
            if (!page.hasNext()) {
                quotas.sort(Comparator.comparing(QuotaView::kind)
                        .thenComparing(quota -> Objects.requireNonNullElse(quota.path(), ""))
                        .thenComparingLong(QuotaView::id));
                return quotas;
            }
            request = ListQuotasRequest.newBuilder().setAfter(page.getNext()).build();
        }
    }

    /** Returns the users or groups that use the most space, the largest first. */
    public Owners owners(QuotaSubject.Kind kind, int limit, UsageAge age) {
        ListOwnerUsageReply reply = call(
                QuotasGrpc.getListOwnerUsageMethod(),
                ListOwnerUsageRequest.newBuilder()
                        .setKind(kind)
                        .setLimit(limit)
                        .setFresh(age == UsageAge.CURRENT)
                        .build());
        return new Owners(reply.getOwnersList().stream().map(QuotaView::of).toList(), reply.getCount());
    }

    /** Reports a refusal in the supernode's own words, which name the cause and the remedy. */
    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        try {
            return access.supernode(RemoteCall.of(method, request).ifUnimplemented(() -> {
                throw CommandFailure.failed(
                        "the supernode runs a release without quotas; upgrade it, then run: dbfs upgrade finalize");
            }));
        } catch (FsException refused) {
            throw switch (refused.errno()) {
                case EINVAL -> CommandFailure.usage(refused.explanation());
                case EACCES, EBUSY, ENOSPC, EOPNOTSUPP -> CommandFailure.failed(refused.explanation());
                default -> refused;
            };
        }
    }
}
