package io.dbfs.client.codec;

import io.dbfs.client.model.MountIdentity;
import io.dbfs.client.model.MountIdentity.Restarts;
import io.dbfs.client.model.SessionLease;
import io.dbfs.client.model.SessionRenewal;
import io.dbfs.client.model.SessionRenewal.ProfilingRequest;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.proto.Activity;
import io.dbfs.proto.ActivitySample;
import io.dbfs.proto.CloseSessionRequest;
import io.dbfs.proto.DaemonRestarts;
import io.dbfs.proto.ExpectMountRequest;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.ExportView;
import io.dbfs.proto.KeepAliveRequest;
import io.dbfs.proto.OpenSessionRequest;
import io.dbfs.proto.ProfileReport;
import io.dbfs.proto.ProfileRequest;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.proto.SlowOperation;
import io.dbfs.proto.Squash;
import io.dbfs.rpc.leader.RemoteCall;
import io.dbfs.rpc.request.OperationsReport;
import io.dbfs.rpc.request.OperationsReport.ProfileResult;
import io.dbfs.rpc.request.RecentOperations;
import io.dbfs.rpc.request.RecentOperations.OperationSample;
import io.dbfs.rpc.request.SlowWait;
import io.dbfs.support.host.ProcessProbe;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Requests that maintain a mount's session at the supernode. Host, mount point and version are shown in its status. */
public final class SessionCalls {
    private SessionCalls() {}

    public static RemoteCall<SessionLease> open(String host, String mountPoint, String version) {
        OpenSessionRequest request = OpenSessionRequest.newBuilder()
                .setHost(host)
                .setMountPoint(mountPoint)
                .setVersion(version)
                .build();
        return RemoteCall.of(SessionsGrpc.getOpenSessionMethod(), request)
                .map(reply -> new SessionLease(
                        reply.getSession(),
                        Duration.ofMillis(reply.getLeaseMillis()),
                        reply.getSupernodesList(),
                        reply.hasExport() ? tree(reply.getExport()) : ExportedTree.WHOLE,
                        reply.getSystemId(),
                        QuotaCalls.kinds(reply.getQuotas())));
    }

    public static ExportedTree tree(ExportView export) {
        ExportRules rules = export.getRules();
        ExportedTree.Squash squash = switch (rules.getSquash()) {
            case SQUASH_NONE -> ExportedTree.Squash.NONE;
            case SQUASH_ROOT -> ExportedTree.Squash.ROOT;
            // An unknown mode from a newer release can only be stricter.
            case SQUASH_ALL, UNRECOGNIZED -> ExportedTree.Squash.ALL;
        };
        return new ExportedTree(
                new InodeId(export.getRoot()),
                rules.getReadOnly(),
                squash,
                rules.getAnonymousUid(),
                rules.getAnonymousGid());
    }

    /**
     * Renews the lease; fails with ESTALE if it has expired.
     *
     * @param operations the report of the mount's operations
     */
    public static RemoteCall<SessionRenewal> keepAlive(
            long session,
            MountIdentity mount,
            ProcessProbe process,
            OperationsReport operations,
            long quotaRevision,
            boolean takingOver) {
        KeepAliveRequest.Builder request = KeepAliveRequest.newBuilder()
                .setSession(session)
                .setHost(mount.host())
                .setMountPoint(mount.mountPoint())
                .setVersion(mount.version())
                .setQuotaRevision(quotaRevision)
                .setTakingOver(takingOver)
                .setProcess(process.figures())
                .addAllSlow(
                        operations.slow().stream().map(SessionCalls::toProto).toList())
                .setActivity(toProto(operations.recent()));
        mount.restarts().ifPresent(restarts -> request.setRestarts(toProto(restarts)));
        operations.profile().ifPresent(profile -> request.setProfile(toProto(profile)));
        return RemoteCall.of(SessionsGrpc.getKeepAliveMethod(), request.build())
                .map(reply -> new SessionRenewal(
                        reply.getOrphansList().stream().map(InodeId::new).toList(),
                        reply.getSupernodesList(),
                        reply.hasProfile() ? Optional.of(order(reply.getProfile())) : Optional.empty(),
                        reply.getSystemId(),
                        QuotaCalls.kinds(reply.getQuotas())));
    }

    public static ExportView toProto(ExportedTree tree) {
        return ExportView.newBuilder()
                .setRoot(tree.root().value())
                .setRules(ExportRules.newBuilder()
                        .setReadOnly(tree.readOnly())
                        .setSquash(
                                switch (tree.squash()) {
                                    case NONE -> Squash.SQUASH_NONE;
                                    case ROOT -> Squash.SQUASH_ROOT;
                                    case ALL -> Squash.SQUASH_ALL;
                                })
                        .setAnonymousUid(tree.anonymousUid())
                        .setAnonymousGid(tree.anonymousGid()))
                .build();
    }

    private static DaemonRestarts toProto(Restarts restarts) {
        DaemonRestarts.Builder message =
                DaemonRestarts.newBuilder().setCrashes(restarts.crashes()).setReloads(restarts.reloads());
        restarts.lastCrash()
                .ifPresent(crash -> message.setMillisSinceCrash(Math.max(
                        0,
                        Duration.between(crash, InstantSource.system().instant())
                                .toMillis())));
        return message.build();
    }

    private static ProfilingRequest order(ProfileRequest profile) {
        return new ProfilingRequest(profile.getId(), Duration.ofMillis(profile.getDurationMillis()));
    }

    private static ProfileReport toProto(ProfileResult profile) {
        ProfileReport.Builder report =
                ProfileReport.newBuilder().setId(profile.id()).setComplete(profile.complete());
        profile.slowest()
                .forEach(operation -> report.addOperationsBuilder()
                        .setOperation(operation.operation())
                        .setInode(operation.inode())
                        .setDurationMicros(micros(operation.duration()))
                        .setWaitedFor(operation.waitedFor())
                        .setWaitedMicros(micros(operation.waited())));
        return report.build();
    }

    private static Activity toProto(RecentOperations recent) {
        return Activity.newBuilder()
                .setPeriodMillis(recent.period().toMillis())
                .setOperations(recent.operations())
                .setBytes(recent.bytes())
                .setWrittenBytes(recent.writtenBytes())
                .setLatencyMicros(micros(recent.latency()))
                .addAllSamples(
                        recent.samples().stream().map(SessionCalls::toProto).toList())
                .build();
    }

    private static ActivitySample toProto(OperationSample sample) {
        ActivitySample.Builder message = ActivitySample.newBuilder()
                .setInode(sample.inode())
                .setOperations(sample.operations())
                .setBytes(sample.bytes())
                .setLatencyMicros(micros(sample.duration()));
        sample.uid().ifPresent(message::setUid);
        return message.build();
    }

    private static long micros(Duration time) {
        return TimeUnit.NANOSECONDS.toMicros(time.toNanos());
    }

    private static SlowOperation toProto(SlowWait wait) {
        SlowOperation.Builder operation = SlowOperation.newBuilder()
                .setOperation(wait.operation())
                .setInode(wait.inode())
                .setWaitingMillis(wait.waiting().toMillis())
                .setWaitsFor(wait.waitsFor());
        wait.holder()
                .ifPresent(
                        holder -> operation.setHolderSession(holder.session()).setHolderPid(holder.pid()));
        return operation.build();
    }

    /** Records a persistent mount, or removes the record. An empty mount point removes all records of the host. */
    public static RemoteCall<?> expectMount(String host, String mountPoint, boolean expected) {
        return RemoteCall.of(
                SessionsGrpc.getExpectMountMethod(),
                ExpectMountRequest.newBuilder()
                        .setHost(host)
                        .setMountPoint(mountPoint)
                        .setExpected(expected)
                        .build());
    }

    public static RemoteCall<?> close(long session) {
        return RemoteCall.of(
                SessionsGrpc.getCloseSessionMethod(),
                CloseSessionRequest.newBuilder().setSession(session).build());
    }
}
