package io.dbfs.csi;

import io.dbfs.proto.csi.InfoRequest;
import io.dbfs.proto.csi.RegisteredPlugin;
import io.dbfs.proto.csi.RegistrationGrpc;
import io.dbfs.proto.csi.RegistrationStatus;
import io.dbfs.proto.csi.RegistrationStatusReply;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says to the kubelet where the driver is served. The kubelet calls again after a failure. Thread-safe. */
final class KubeletRegistration extends RegistrationGrpc.RegistrationImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(KubeletRegistration.class);

    private static final String STORAGE_DRIVER = "CSIPlugin";
    /** Of the Container Storage Interface; the kubelet only compares the first number. */
    private static final String INTERFACE_VERSION = "1.0.0";

    private final CsiCalls calls;
    private final Path driver;

    /** @param driver the driver's socket */
    KubeletRegistration(CsiCalls calls, Path driver) {
        this.calls = calls;
        this.driver = driver;
    }

    /** The socket to serve at, in the directory where the kubelet looks for plugins. */
    static Path socketIn(Path directory) {
        return directory.resolve(CsiDriver.NAME + "-reg.sock");
    }

    @Override
    public void getInfo(InfoRequest request, StreamObserver<RegisteredPlugin> caller) {
        calls.answer(
                caller,
                () -> RegisteredPlugin.newBuilder()
                        .setType(STORAGE_DRIVER)
                        .setName(CsiDriver.NAME)
                        .setEndpoint(driver.toString())
                        .addSupportedVersions(INTERFACE_VERSION)
                        .build());
    }

    @Override
    public void notifyRegistrationStatus(RegistrationStatus status, StreamObserver<RegistrationStatusReply> caller) {
        if (status.getPluginRegistered()) {
            LOG.info("registered with the kubelet");
        } else {
            LOG.warn("the kubelet has refused the driver: {}", status.getError());
        }
        calls.answer(caller, RegistrationStatusReply::getDefaultInstance);
    }
}
