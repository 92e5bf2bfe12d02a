package io.dbfs.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.dbfs.common.FsException;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.GetTrustReply;
import io.dbfs.proto.GetTrustRequest;
import io.dbfs.proto.RevokeCertificateReply;
import io.dbfs.proto.RevokeCertificateRequest;
import io.dbfs.proto.RotateAuthorityReply;
import io.dbfs.proto.RotateAuthorityRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.RemoteCall;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import io.dbfs.supernode.SupernodeConfig;
import io.dbfs.supernode.SupernodeMember;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.supernode.authority.NewSystem;
import io.dbfs.testing.Await;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A mount, an administrator and a supernode that is their authority. */
@Timeout(300)
final class CertificateRenewerTest {

    @TempDir
    private Path directory;

    private SecurityDirectory host;
    private String address;
    private SupernodeServer server;

    @BeforeEach
    void start() throws IOException {
        host = new SecurityDirectory(directory.resolve("security"));
        NewSystem.found(
                List.of(new NewSystem.Host(host, "one", List.of(Role.SUPERNODE, Role.MOUNT, Role.ADMIN))),
                Instant.now());
        SupernodeMember self = new SupernodeMember(TestPorts.nextLoopback(), TestPorts.nextLoopback());
        address = self.apiAddress();
        server = SupernodeServer.start(
                SupernodeConfig.of(self, List.of(self), directory.resolve("data")),
                host.open(Role.SUPERNODE),
                Optional.of(host.of(Role.SUPERNODE)));
        TransportSecurity admin = host.open(Role.ADMIN);
        Await.until("the supernode has taken the authority into its state", () -> !isRefused(admin));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private CertificateRenewer keeper(Role role) throws IOException {
        return CertificateRenewer.start(host, role, () -> List.of(address), new SystemIdentity());
    }

    private <R> R as(Role role, RemoteCall<R> call) throws IOException {
        try (Channels channels = new Channels(host.open(role))) {
            return new SystemGroups(() -> List.of(address), channels::control, RetryPolicy.of(Duration.ofSeconds(60)))
                    .supernode()
                    .call(call);
        }
    }

    private GetTrustReply trust(Role role) throws IOException {
        return as(role, RemoteCall.of(SecurityGrpc.getGetTrustMethod(), GetTrustRequest.getDefaultInstance()));
    }

    @Test
    void aNewAuthorityRenewsEverybody() throws IOException {
        try (CertificateRenewer mount = keeper(Role.MOUNT)) {
            mount.check();
            Credentials before = Credentials.load(host.of(Role.MOUNT));
            assertEquals(BigInteger.TWO, before.chain().get(0).getSerialNumber(), "nothing was due");
            RotateAuthorityReply rotated = as(
                    Role.ADMIN,
                    RemoteCall.of(
                            SecurityGrpc.getRotateAuthorityMethod(), RotateAuthorityRequest.getDefaultInstance()));
            assertEquals(2, rotated.getTrust().getAuthoritiesCount());

            mount.check();
            Credentials after = Credentials.load(host.of(Role.MOUNT));
            assertEquals(2, after.authorities().size());
            assertEquals(before.identity(), after.identity());
            assertNotEquals(
                    before.chain().get(0).getIssuerX500Principal(),
                    after.chain().get(0).getIssuerX500Principal());
            // The supernode still has a certificate of the earlier authority, and the mount one of the new.
            assertEquals(rotated.getTrust(), trust(Role.MOUNT).getTrust());
        }
    }

    @Test
    void whoIsRevokedIsRefused() throws IOException {
        trust(Role.MOUNT);
        RevokeCertificateReply revoked = as(
                Role.ADMIN,
                RemoteCall.of(
                        SecurityGrpc.getRevokeCertificateMethod(),
                        RevokeCertificateRequest.newBuilder()
                                .setRole("mount")
                                .setName("one")
                                .build()));
        assertEquals(List.of(2L), revoked.getSerialsList());
        try (CertificateRenewer supernode = keeper(Role.SUPERNODE)) {
            supernode.check();
        }
        TransportSecurity mount = host.open(Role.MOUNT);
        Await.until("the server has read who is revoked", () -> isRefused(mount));
        trust(Role.ADMIN);
    }

    private boolean isRefused(TransportSecurity security) {
        try (Channels channels = new Channels(security)) {
            new SystemGroups(() -> List.of(address), channels::control, RetryPolicy.of(Duration.ofSeconds(2)))
                    .supernode()
                    .call(SecurityGrpc.getGetTrustMethod(), GetTrustRequest.getDefaultInstance());
            return false;
        } catch (FsException e) {
            return true;
        }
    }
}
