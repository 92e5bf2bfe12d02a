package io.dbfs.csi;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.client.connection.CertificateRenewal;
import io.dbfs.client.connection.CertificateRenewer;
import io.dbfs.common.Version;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.csi.CsiDriver.SystemContact;
import io.dbfs.rpc.Channels;
import io.dbfs.support.host.HostName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The connection to the system with the volumes, opened when it is first needed. Thread-safe. */
final class VolumeSystem implements AutoCloseable {
    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(20);

    private final SystemContact system;
    private final String directory;
    private @Nullable DbfsFileSystem fileSystem;
    private @Nullable CertificateRenewer certificate;
    private @Nullable Provisioner provisioner;
    private @Nullable VolumeQuotas quotas;
    private Optional<VolumeExports> exports = Optional.empty();

    /** @param directory path of the directory of volumes */
    VolumeSystem(SystemContact system, String directory) {
        this.system = system;
        this.directory = directory;
    }

    /** @throws io.dbfs.common.FsException ETIMEDOUT if the system cannot be reached; the next call tries again */
    synchronized Provisioner provisioner() {
        Provisioner opened = provisioner;
        if (opened == null) {
            DbfsFileSystem connected = connected();
            opened = Provisioner.open(connected, directory, exports, Objects.requireNonNull(quotas));
            provisioner = opened;
        }
        return opened;
    }

    private synchronized DbfsFileSystem connected() {
        DbfsFileSystem connected = fileSystem;
        if (connected != null) {
            return connected;
        }
        try {
            Optional<Path> security = system.security();
            if (security.isPresent()) {
                SecurityDirectory host = new SecurityDirectory(security.get());
                new CertificateRenewal(host, Role.MOUNT, system::supernodes, new SystemIdentity(), RENEWAL_TIMEOUT)
                        .ensureValid();
            }
            TransportSecurity transport =
                    SecurityDirectory.open(security, Role.MOUNT).identified();
            connected = DbfsFileSystem.connect(
                    MountConfig.of(system.supernodes(), "csi", HostName.current(), Version.current()),
                    new Channels(transport));
            fileSystem = connected;
            quotas = new VolumeQuotas(transport, connected.supernodes());
            if (security.isPresent()) {
                SecurityDirectory host = new SecurityDirectory(security.get());
                certificate = CertificateRenewer.start(host, Role.MOUNT, connected.supernodes(), transport.system());
                if (!transport.isLimited()) {
                    exports = Optional.of(new VolumeExports(transport, connected.supernodes(), directory));
                }
            }
            return connected;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() {
        if (provisioner != null) {
            provisioner.close();
        }
        exports.ifPresent(VolumeExports::close);
        if (quotas != null) {
            quotas.close();
        }
        if (certificate != null) {
            certificate.close();
        }
        if (fileSystem != null) {
            fileSystem.close();
        }
    }
}
