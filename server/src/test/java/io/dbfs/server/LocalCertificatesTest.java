package io.dbfs.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.dbfs.common.FileTrees;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.LocalPeers;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.natives.ProcessUser;
import io.dbfs.proto.GetTrustRequest;
import io.dbfs.proto.RevokeCertificateRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.supernode.authority.NewSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever has happened to the certificates of {@code dbfs up}, one check makes TLS work again. */
final class LocalCertificatesTest {
    private final LocalPeers peers = new LocalPeers(ProcessUser.id());

    @TempDir
    Path scratch;

    private SecurityDirectory directory;
    private SupernodeServer supernode;

    @BeforeEach
    void start() throws IOException {
        directory = new SecurityDirectory(scratch.resolve("security"));
        supernode = MemorySupernode.start(
                "127.0.0.1:0",
                TransportSecurity.local(this::currentTls, peers),
                Optional.of(directory.of(Role.SUPERNODE)));
    }

    @AfterEach
    void stop() {
        supernode.close();
    }

    @Test
    void certificatesThatExpiredTwoYearsAgoAreReplacedByTheSameCa() throws Exception {
        X509Certificate authority = createCertificatesOfAge(Duration.ofDays(820));

        assertEquals(authority, checkAndConnect().authorities().get(0));
    }

    @Test
    @Tag("slow")
    void anExpiredCaIsReplaced() throws Exception {
        X509Certificate authority = createCertificatesOfAge(Duration.ofDays(4000));

        assertNotEquals(authority, checkAndConnect().authorities().get(0));
    }

    @Test
    @Tag("slow")
    void revokedDamagedAndDeletedCertificatesAreReplaced() throws Exception {
        X509Certificate authority = createCertificatesOfAge(Duration.ZERO);
        Credentials first = checkAndConnect();
        assertEquals(first, checkAndConnect(), "valid certificates are kept");

        try (Channels owner = new Channels()) {
            RevokeCertificateRequest revoke = RevokeCertificateRequest.newBuilder()
                    .setRole("node")
                    .setName("first")
                    .build();
            assertEquals(
                    1,
                    SecurityGrpc.newBlockingStub(owner.control(supernode.address()))
                            .revokeCertificate(revoke)
                            .getSerialsCount());
        }
        assertNotEquals(first.chain(), checkAndConnect().chain());

        Files.writeString(directory.of(Role.NODE).resolve(Credentials.KEY_FILE), "damaged");
        Files.writeString(directory.of(Role.SUPERNODE).resolve(Credentials.CHAIN_FILE), "");
        assertEquals(authority, checkAndConnect().authorities().get(0));

        FileTrees.delete(directory.path());
        assertNotEquals(authority, checkAndConnect().authorities().get(0));
    }

    /** Returns the CA's certificate. The supernode adopts the CA as soon as it is complete. */
    private X509Certificate createCertificatesOfAge(Duration age) throws IOException {
        NewSystem.Host host = new NewSystem.Host(directory, "first", List.of(Role.SUPERNODE, Role.NODE));
        NewSystem.found(List.of(host), Instant.now().minus(age));
        return Credentials.load(directory.of(Role.NODE)).authorities().get(0);
    }

    /** Reads the files for each connection, because a running server would notice a change only after a second. */
    private TransportSecurity currentTls() {
        try {
            return directory.open(Role.SUPERNODE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the node's credentials, after a call with mutual TLS has shown that both certificates are valid. */
    private Credentials checkAndConnect() throws IOException, InterruptedException {
        try (LocalCertificates certificates =
                new LocalCertificates(directory, supernode.address(), peers, InstantSource.system())) {
            certificates.start(false);
            certificates.await();
        }
        Credentials node = Credentials.load(directory.of(Role.NODE));
        try (Channels channels = new Channels(directory.open(Role.NODE))) {
            String system = SecurityGrpc.newBlockingStub(channels.control(supernode.address()))
                    .getTrust(GetTrustRequest.getDefaultInstance())
                    .getTrust()
                    .getSystem();
            assertEquals(node.identity().system(), system);
        }
        return node;
    }
}
