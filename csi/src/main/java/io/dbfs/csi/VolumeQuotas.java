package io.dbfs.csi;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.QuotasGrpc;
import io.dbfs.proto.SetQuotaRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RemoteCall;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enforces the capacity of volumes with directory quotas. Thread-safe. */
final class VolumeQuotas implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeQuotas.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    /** The upgrade is not finalized, the driver is limited to an export, or the system has the maximum number of quotas. */
    private static final Set<Errno> NO_QUOTA_POSSIBLE = Set.of(Errno.EOPNOTSUPP, Errno.EACCES, Errno.ENOSPC);

    private final Channels channels;
    private final GroupCalls supernode;

    VolumeQuotas(TransportSecurity security, Supplier<List<String>> supernodes) {
        channels = new Channels(security);
        supernode = new SystemGroups(supernodes, channels::control, RetryPolicy.of(TIMEOUT)).supernode();
    }

    /** Limits a new volume, unless its capacity is 0. If no quota is possible, the volume is usable without one. */
    void limitNew(String id, Directory volume, long bytes) {
        if (bytes == 0) {
            return;
        }
        try {
            set(volume, bytes);
        } catch (FsException e) {
            if (!NO_QUOTA_POSSIBLE.contains(e.errno())) {
                throw e;
            }
            LOG.warn("the size of volume {} is not enforced: {}", id, e.explanation());
        }
    }

    /** Sets the limit on bytes, and keeps a limit on inodes. */
    void set(Directory volume, long bytes) {
        // The supernode must know a new directory.
        volume.sync();
        var _ = call(
                QuotasGrpc.getSetQuotaMethod(),
                SetQuotaRequest.newBuilder()
                        .setSubject(subject(volume))
                        .setBytes(bytes)
                        .build());
    }

    /** Returns the limit on bytes, or 0. A change without limits reads it; a listing would fail until an upgrade has indexed all names. */
    long limitBytes(Directory volume) {
        return call(
                        QuotasGrpc.getSetQuotaMethod(),
                        SetQuotaRequest.newBuilder().setSubject(subject(volume)).build())
                .getQuota()
                .getBytes();
    }

    private static QuotaSubject subject(Directory volume) {
        return QuotaSubject.newBuilder()
                .setKind(QuotaSubject.Kind.DIRECTORY)
                .setId(volume.inode().value())
                .build();
    }

    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return supernode.call(RemoteCall.of(method, request).ifUnimplemented(() -> {
            throw new FsException(
                    Errno.EOPNOTSUPP,
                    "the supernode runs a release without quotas; upgrade it, then run: dbfs upgrade finalize");
        }));
    }

    @Override
    public void close() {
        channels.close();
    }
}
