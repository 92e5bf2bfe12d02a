package io.dbfs.csi;

import io.dbfs.natives.LocalFile;
import io.dbfs.natives.LocalFile.LocalSpace;
import io.dbfs.natives.NativeException;
import io.dbfs.proto.csi.NoFields;
import io.dbfs.proto.csi.NodeCapabilities;
import io.dbfs.proto.csi.NodeCapability;
import io.dbfs.proto.csi.NodeGrpc;
import io.dbfs.proto.csi.NodeInfo;
import io.dbfs.proto.csi.PublishVolumeRequest;
import io.dbfs.proto.csi.UnpublishVolumeRequest;
import io.dbfs.proto.csi.VolumeStatsReply;
import io.dbfs.proto.csi.VolumeStatsRequest;
import io.dbfs.proto.csi.VolumeUsage;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Publishes volumes to the containers on this host. Thread-safe. */
final class CsiNode extends NodeGrpc.NodeImplBase {
    private final CsiCalls calls;
    private final String id;
    private final PublishedVolumes volumes;

    /** @param id the host's name, as the orchestrator knows it */
    CsiNode(CsiCalls calls, String id, PublishedVolumes volumes) {
        this.calls = calls;
        this.id = id;
        this.volumes = volumes;
    }

    @Override
    public void nodePublishVolume(PublishVolumeRequest request, StreamObserver<NoFields> caller) {
        calls.answer(caller, request.getTargetPath(), () -> {
            String volume = CsiCalls.required("volume_id", request.getVolumeId());
            Path target = target("target_path", request.getTargetPath());
            if (!request.hasVolumeCapability()) {
                throw CsiCalls.refusal(Status.INVALID_ARGUMENT, "volume_capability: missing");
            }
            VolumeCapabilities.requireSupported(List.of(request.getVolumeCapability()));
            volumes.publish(
                    volume,
                    target,
                    VolumeCapabilities.mountOptions(request.getVolumeCapability(), request.getReadonly()),
                    VolumeGroup.parse(request.getVolumeCapability().getMount().getVolumeMountGroup()));
            return NoFields.getDefaultInstance();
        });
    }

    @Override
    public void nodeUnpublishVolume(UnpublishVolumeRequest request, StreamObserver<NoFields> caller) {
        calls.answer(caller, request.getTargetPath(), () -> {
            var _ = CsiCalls.required("volume_id", request.getVolumeId());
            volumes.unpublish(target("target_path", request.getTargetPath()));
            return NoFields.getDefaultInstance();
        });
    }

    /** Reports what df(1) shows: the volume's quota and usage, or those of the system if it has no quota. */
    @Override
    public void nodeGetVolumeStats(VolumeStatsRequest request, StreamObserver<VolumeStatsReply> caller) {
        calls.answer(caller, () -> {
            var _ = CsiCalls.required("volume_id", request.getVolumeId());
            LocalSpace space = space(volumes.requirePublished(target("volume_path", request.getVolumePath())));
            return VolumeStatsReply.newBuilder()
                    .addUsage(VolumeUsage.newBuilder()
                            .setUnit(VolumeUsage.Unit.BYTES)
                            .setTotal(space.totalBytes())
                            .setAvailable(space.availableBytes())
                            .setUsed(space.usedBytes()))
                    .addUsage(VolumeUsage.newBuilder()
                            .setUnit(VolumeUsage.Unit.INODES)
                            .setTotal(space.totalInodes())
                            .setAvailable(space.freeInodes())
                            .setUsed(space.totalInodes() - space.freeInodes()))
                    .build();
        });
    }

    private static LocalSpace space(Path volume) {
        try (LocalFile directory = LocalFile.directory(volume.toString().getBytes(StandardCharsets.UTF_8))) {
            return directory.space();
        } catch (NativeException e) {
            throw CsiCalls.refusal(Status.UNAVAILABLE, volume + ": " + e.getMessage());
        }
    }

    @Override
    public void nodeGetCapabilities(NoFields request, StreamObserver<NodeCapabilities> caller) {
        calls.answer(
                caller,
                () -> NodeCapabilities.newBuilder()
                        .addCapabilities(NodeCapability.newBuilder()
                                .setRpc(NodeCapability.Rpc.newBuilder()
                                        .setType(NodeCapability.Rpc.Type.GET_VOLUME_STATS)))
                        .addCapabilities(NodeCapability.newBuilder()
                                .setRpc(NodeCapability.Rpc.newBuilder()
                                        .setType(NodeCapability.Rpc.Type.VOLUME_MOUNT_GROUP)))
                        .build());
    }

    @Override
    public void nodeGetInfo(NoFields request, StreamObserver<NodeInfo> caller) {
        calls.answer(caller, () -> NodeInfo.newBuilder().setNodeId(id).build());
    }

    @Override
    public void nodeStageVolume(NoFields request, StreamObserver<NoFields> caller) {
        refuseStaging(caller);
    }

    @Override
    public void nodeUnstageVolume(NoFields request, StreamObserver<NoFields> caller) {
        refuseStaging(caller);
    }

    private static void refuseStaging(StreamObserver<NoFields> caller) {
        CsiCalls.refuse(caller, "volumes need no staging: they are available through the host's mount");
    }

    @Override
    public void nodeExpandVolume(NoFields request, StreamObserver<NoFields> caller) {
        CsiCalls.refuse(caller, "volumes need no expansion on a host: the controller raises their quota");
    }

    private static Path target(String field, String path) {
        Path target = Path.of(CsiCalls.required(field, path));
        if (!target.isAbsolute()) {
            throw CsiCalls.refusal(Status.INVALID_ARGUMENT, field + ": " + path + " (expected: an absolute path)");
        }
        return target.normalize();
    }
}
