package io.dbfs.test.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.proto.csi.CapacityRange;
import io.dbfs.proto.csi.ControllerGrpc;
import io.dbfs.proto.csi.CreateVolumeRequest;
import io.dbfs.proto.csi.DeleteVolumeRequest;
import io.dbfs.proto.csi.ExpandVolumeReply;
import io.dbfs.proto.csi.ExpandVolumeRequest;
import io.dbfs.proto.csi.IdentityGrpc;
import io.dbfs.proto.csi.NodeGrpc;
import io.dbfs.proto.csi.PublishVolumeRequest;
import io.dbfs.proto.csi.RegistrationGrpc;
import io.dbfs.proto.csi.UnpublishVolumeRequest;
import io.dbfs.proto.csi.Volume;
import io.dbfs.proto.csi.VolumeCapability;
import io.dbfs.proto.csi.VolumeCapability.AccessMode.Mode;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.function.Executable;

/** An orchestrator's side of the Container Storage Interface, over a unix socket. */
public final class VolumeCaller implements AutoCloseable {
    private static final int DEADLINE_SECONDS = 120;

    @SuppressWarnings("deprecation") // Netty 4.2's replacement is not what grpc's shaded builder is tested with.
    private final EpollEventLoopGroup network = new EpollEventLoopGroup(1);

    private final ManagedChannel channel;

    public VolumeCaller(Path socket) {
        channel = NettyChannelBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .channelType(EpollDomainSocketChannel.class)
                .eventLoopGroup(network)
                .usePlaintext()
                .build();
    }

    IdentityGrpc.IdentityBlockingStub identity() {
        return IdentityGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    ControllerGrpc.ControllerBlockingStub controller() {
        return ControllerGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    NodeGrpc.NodeBlockingStub node() {
        return NodeGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    RegistrationGrpc.RegistrationBlockingStub registration() {
        return RegistrationGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    public Volume create(String name, long bytes) {
        return controller().createVolume(request(name, bytes).build()).getVolume();
    }

    public Volume cloneOf(String volume, String name) {
        CreateVolumeRequest.Builder request = request(name, 0);
        request.getVolumeContentSourceBuilder().getVolumeBuilder().setVolumeId(volume);
        return controller().createVolume(request.build()).getVolume();
    }

    public long expand(String volume, long required, long limit) {
        ExpandVolumeReply reply = controller()
                .controllerExpandVolume(ExpandVolumeRequest.newBuilder()
                        .setVolumeId(volume)
                        .setCapacityRange(CapacityRange.newBuilder()
                                .setRequiredBytes(required)
                                .setLimitBytes(limit))
                        .build());
        assertFalse(reply.getNodeExpansionRequired());
        return reply.getCapacityBytes();
    }

    public void delete(String volume) {
        var _ = controller()
                .deleteVolume(
                        DeleteVolumeRequest.newBuilder().setVolumeId(volume).build());
    }

    void publish(String volume, Path target, boolean readOnly) {
        var _ = node().nodePublishVolume(publication(volume, target.toString())
                .setReadonly(readOnly)
                .build());
    }

    void unpublish(String volume, Path target) {
        var _ = node().nodeUnpublishVolume(UnpublishVolumeRequest.newBuilder()
                .setVolumeId(volume)
                .setTargetPath(target.toString())
                .build());
    }

    static CreateVolumeRequest.Builder request(String name, long bytes) {
        return CreateVolumeRequest.newBuilder()
                .setName(name)
                .setCapacityRange(CapacityRange.newBuilder().setRequiredBytes(bytes))
                .addVolumeCapabilities(capability());
    }

    static PublishVolumeRequest.Builder publication(String volume, String target) {
        return PublishVolumeRequest.newBuilder()
                .setVolumeId(volume)
                .setTargetPath(target)
                .setVolumeCapability(capability());
    }

    /** A directory for any number of hosts. */
    static VolumeCapability.Builder capability() {
        return VolumeCapability.newBuilder()
                .setMount(VolumeCapability.MountVolume.getDefaultInstance())
                .setAccessMode(VolumeCapability.AccessMode.newBuilder().setMode(Mode.MULTI_NODE_MULTI_WRITER));
    }

    /** Checks that a call is refused with a code, and with a reason. */
    public static void refused(Status.Code code, Executable call) {
        Status status = assertThrows(StatusRuntimeException.class, call).getStatus();
        assertEquals(code, status.getCode(), status::toString);
        assertFalse(String.valueOf(status.getDescription()).isBlank(), status::toString);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        var _ = network.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
