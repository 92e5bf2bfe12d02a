package io.dbfs.supernode.session;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.CloseSessionReply;
import io.dbfs.proto.CloseSessionRequest;
import io.dbfs.proto.ExpectMountCommand;
import io.dbfs.proto.ExpectMountReply;
import io.dbfs.proto.ExpectMountRequest;
import io.dbfs.proto.ExpectedMount;
import io.dbfs.proto.KeepAliveReply;
import io.dbfs.proto.KeepAliveRequest;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.OpenSessionReply;
import io.dbfs.proto.OpenSessionRequest;
import io.dbfs.proto.SessionRecord;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.supernode.export.ExportScope;
import io.dbfs.supernode.export.ExportScope.Holder;
import io.dbfs.supernode.export.SessionOwners;
import io.dbfs.supernode.group.Membership;
import io.dbfs.supernode.group.SupernodeState;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Serves sessions over gRPC. No method blocks. */
public final class SessionsService extends SessionsGrpc.SessionsImplBase {
    /** Orphans in one reply; the others follow when these are released. */
    private static final int ORPHANS_MAX = 10_000;

    private final SupernodeState state;
    private final SessionLeases leases;
    private final SessionReaper reaper;
    private final OrphanHolders orphans;
    private final SessionOwners owners;
    private final MountProfiles profiles;

    public SessionsService(
            SupernodeState state,
            SessionLeases leases,
            SessionReaper reaper,
            OrphanHolders orphans,
            SessionOwners owners,
            MountProfiles profiles) {
        this.state = state;
        this.leases = leases;
        this.reaper = reaper;
        this.orphans = orphans;
        this.owners = owners;
        this.profiles = profiles;
    }

    @Override
    public void openSession(OpenSessionRequest request, StreamObserver<OpenSessionReply> client) {
        SessionRecord.Builder session = SessionRecord.newBuilder()
                .setHost(request.getHost())
                .setMountPoint(request.getMountPoint())
                .setVersion(request.getVersion());
        Optional<Holder> holder = ExportScope.holder();
        holder.ifPresent(limited -> session.setHolder(limited.identity().name()));
        state.replies()
                .send(
                        "open session",
                        state.openSession(session.build()).thenApply(opened -> withLease(opened, holder)),
                        OpenSessionReply.getDefaultInstance(),
                        client);
    }

    private OpenSessionReply withLease(OpenSessionReply opened, Optional<Holder> holder) {
        leases.renew(new SessionId(opened.getSession()));
        return state.readHere(names -> {
            OpenSessionReply.Builder reply = opened.toBuilder()
                    .setSystemId(names.namespace().getSystemId())
                    .setQuotas(names.quotas().settings())
                    .setLeaseMillis(leases.leaseMillis())
                    .addAllSupernodes(Membership.addresses(names));
            holder.ifPresent(limited -> reply.setExport(limited.in(names).view()));
            return reply.build();
        });
    }

    @Override
    public void keepAlive(KeepAliveRequest request, StreamObserver<KeepAliveReply> client) {
        SessionId session = new SessionId(request.getSession());
        state.replies()
                .send(
                        () -> "keep session " + session + " alive",
                        owners.require(session.value())
                                .thenCompose(own -> state.read(names -> keepAlive(names, session, request))),
                        KeepAliveReply.getDefaultInstance(),
                        client);
    }

    private KeepAliveReply keepAlive(NamesReader names, SessionId session, KeepAliveRequest request) {
        boolean live =
                names.session(session).filter(record -> !record.getEnding()).isPresent();
        if (!live) {
            throw new FsException(Errno.ESTALE, "session " + session + " has ended");
        }
        leases.renew(session, MountReport.of(request, InstantSource.system()));
        KeepAliveReply.Builder reply = KeepAliveReply.newBuilder()
                .setQuotas(names.quotas().settings())
                .setSystemId(names.namespace().getSystemId());
        profiles.renewed(session, request.getProfile()).ifPresent(reply::setProfile);
        List<InodeId> held = request.getTakingOver() ? List.of() : orphans.askToRelease(names, session, ORPHANS_MAX);
        return reply.addAllOrphans(held.stream().map(InodeId::value).toList())
                .addAllSupernodes(Membership.addresses(names))
                .build();
    }

    @Override
    public void expectMount(ExpectMountRequest request, StreamObserver<ExpectMountReply> client) {
        ExpectedMount.Builder mount =
                ExpectedMount.newBuilder().setHost(request.getHost()).setMountPoint(request.getMountPoint());
        ExportScope.holder()
                .ifPresent(limited -> mount.setHolder(limited.identity().name()));
        state.replies()
                .send(
                        "record a persistent mount",
                        state.change(
                                        NamesCommand.newBuilder()
                                                .setExpectMount(ExpectMountCommand.newBuilder()
                                                        .setMount(mount)
                                                        .setExpected(request.getExpected())
                                                        .build()),
                                        FeatureLevel.RELEASE_0_3,
                                        "tracking persistent mounts")
                                .thenApply(changed -> ExpectMountReply.getDefaultInstance()),
                        ExpectMountReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void closeSession(CloseSessionRequest request, StreamObserver<CloseSessionReply> client) {
        SessionId session = new SessionId(request.getSession());
        state.replies()
                .send(
                        () -> "close session " + session,
                        owners.require(session.value())
                                .thenCompose(own -> reaper.end(session))
                                .thenApply(ended -> CloseSessionReply.getDefaultInstance()),
                        CloseSessionReply.getDefaultInstance(),
                        client);
    }
}
