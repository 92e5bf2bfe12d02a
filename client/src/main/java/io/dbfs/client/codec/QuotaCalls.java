package io.dbfs.client.codec;

import io.dbfs.client.model.Headroom;
import io.dbfs.client.model.Headroom.Amount;
import io.dbfs.client.model.Headroom.Standing;
import io.dbfs.client.model.Headroom.Subject;
import io.dbfs.client.model.QuotaKinds;
import io.dbfs.common.InodeId;
import io.dbfs.common.text.Quoting;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.GetHeadroomReply;
import io.dbfs.proto.GetHeadroomRequest;
import io.dbfs.proto.Quota;
import io.dbfs.proto.QuotaSettings;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.QuotaUsage;
import io.dbfs.proto.QuotasGrpc;
import io.dbfs.proto.UsageTotals;
import io.dbfs.rpc.leader.RemoteCall;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The requests on quotas. */
public final class QuotaCalls {
    private QuotaCalls() {}

    /**
     * Asks for the usage of some quotas.
     *
     * @param directory also ask which quotas apply in this directory
     * @param moved also ask for the usage below this directory
     */
    public static RemoteCall<Headroom> headroom(
            Optional<InodeId> directory, Collection<Subject> subjects, boolean fresh, Optional<InodeId> moved) {
        GetHeadroomRequest.Builder request = GetHeadroomRequest.newBuilder()
                .setDirectory(directory.map(InodeId::value).orElse(0L))
                .setFresh(fresh)
                .setMoved(moved.map(InodeId::value).orElse(0L));
        subjects.forEach(subject -> request.addSubjectsBuilder()
                .setKind(QuotaSubject.Kind.valueOf(subject.kind().name()))
                .setId(subject.id()));
        return RemoteCall.of(QuotasGrpc.getGetHeadroomMethod(), request.build()).map(QuotaCalls::headroom);
    }

    private static Headroom headroom(GetHeadroomReply reply) {
        Map<Subject, Standing> quotas = new HashMap<>();
        Map<Subject, String> paths = new HashMap<>();
        for (QuotaUsage usage : reply.getQuotasList()) {
            Quota quota = usage.getQuota();
            Subject subject = new Subject(
                    Subject.Kind.valueOf(quota.getSubject().getKind().name()),
                    quota.getSubject().getId());
            if (!usage.getPath().isEmpty()) {
                paths.put(subject, Quoting.name(usage.getPath()));
            }
            quotas.put(
                    subject,
                    new Standing(
                            usage.hasUsed() ? new Amount(quota.getBytes(), quota.getInodes()) : Amount.NONE,
                            amount(usage.getUsed()),
                            usage.getUsed().getOrphans() > 0 || usage.getUsed().getOrphanBytes() > 0));
        }
        return new Headroom(
                reply.getAboveList().stream()
                        .map(id -> new Subject(Subject.Kind.DIRECTORY, id))
                        .toList(),
                quotas,
                reply.getFresh(),
                reply.getPartial(),
                reply.hasMoved() ? Optional.of(amount(reply.getMoved())) : Optional.empty(),
                paths);
    }

    private static Amount amount(UsageTotals totals) {
        return new Amount(QuotaTable.usedBytes(totals), QuotaTable.usedInodes(totals));
    }

    static QuotaKinds kinds(QuotaSettings settings) {
        return new QuotaKinds(
                settings.getRevision(),
                settings.getDirectories() > 0,
                settings.getUsers() > 0,
                settings.getGroups() > 0);
    }
}
