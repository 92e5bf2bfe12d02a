package io.dbfs.csi;

import com.google.protobuf.BoolValue;
import io.dbfs.common.Version;
import io.dbfs.proto.csi.IdentityGrpc;
import io.dbfs.proto.csi.NoFields;
import io.dbfs.proto.csi.PluginCapabilities;
import io.dbfs.proto.csi.PluginCapability;
import io.dbfs.proto.csi.PluginInfo;
import io.dbfs.proto.csi.ProbeReply;
import io.grpc.stub.StreamObserver;
import java.util.function.BooleanSupplier;

/** Says who the driver is, and whether it can be used. */
final class CsiIdentity extends IdentityGrpc.IdentityImplBase {
    private final CsiCalls calls;
    private final boolean managesVolumes;
    private final BooleanSupplier ready;

    /** @param managesVolumes whether {@link CsiController} is served */
    CsiIdentity(CsiCalls calls, boolean managesVolumes, BooleanSupplier ready) {
        this.calls = calls;
        this.managesVolumes = managesVolumes;
        this.ready = ready;
    }

    @Override
    public void getPluginInfo(NoFields request, StreamObserver<PluginInfo> caller) {
        calls.answer(
                caller,
                () -> PluginInfo.newBuilder()
                        .setName(CsiDriver.NAME)
                        .setVendorVersion(Version.current())
                        .build());
    }

    @Override
    public void getPluginCapabilities(NoFields request, StreamObserver<PluginCapabilities> caller) {
        PluginCapabilities.Builder capabilities = PluginCapabilities.newBuilder();
        if (managesVolumes) {
            capabilities.addCapabilities(PluginCapability.newBuilder()
                    .setService(PluginCapability.Service.newBuilder()
                            .setType(PluginCapability.Service.Type.CONTROLLER_SERVICE)));
            capabilities
                    .addCapabilitiesBuilder()
                    .getVolumeExpansionBuilder()
                    .setType(PluginCapability.VolumeExpansion.Type.ONLINE);
        }
        calls.answer(caller, capabilities::build);
    }

    @Override
    public void probe(NoFields request, StreamObserver<ProbeReply> caller) {
        calls.answer(
                caller,
                () -> ProbeReply.newBuilder()
                        .setReady(BoolValue.of(ready.getAsBoolean()))
                        .build());
    }
}
