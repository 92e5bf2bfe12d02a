package io.dbfs.csi;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.VolumeExportName;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.ExportsGrpc;
import io.dbfs.proto.RemoveExportRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and removes the exports of volumes; both are idempotent. Thread-safe. */
final class VolumeExports implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeExports.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Channels channels;
    private final GroupCalls supernode;
    private final String directory;

    /**
     * @param security with the certificate of a mount of the whole tree
     * @param directory path of the directory of volumes
     */
    VolumeExports(TransportSecurity security, Supplier<List<String>> supernodes, String directory) {
        channels = new Channels(security.alwaysEncrypted());
        supernode = new SystemGroups(supernodes, channels::control, RetryPolicy.of(TIMEOUT)).supernode();
        this.directory = directory;
    }

    void create(String id, InodeId volume) {
        try {
            var _ = supernode.call(
                    ExportsGrpc.getCreateExportMethod(),
                    CreateExportRequest.newBuilder()
                            .setName(VolumeExportName.of(volume))
                            .setPath(ByteString.copyFromUtf8("/" + directory + "/" + id))
                            .build());
        } catch (FsException e) {
            if (e.errno() == Errno.EUSERS) {
                // Pods do not need the export, so the limit on exports must not limit volumes.
                LOG.warn("volume {} has no export: {}", id, e.getMessage());
            } else if (e.errno() != Errno.EEXIST) {
                throw e;
            }
        }
    }

    void remove(InodeId volume) {
        try {
            var _ = supernode.call(
                    ExportsGrpc.getRemoveExportMethod(),
                    RemoveExportRequest.newBuilder()
                            .setName(VolumeExportName.of(volume))
                            .build());
        } catch (FsException e) {
            if (e.errno() != Errno.ENOENT) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        channels.close();
    }
}
