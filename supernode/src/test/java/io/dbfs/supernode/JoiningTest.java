package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.common.security.TrustedPath;
import io.dbfs.proto.AllowPlainRequest;
import io.dbfs.proto.CreateTokenReply;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.GetTrustReply;
import io.dbfs.proto.GetTrustRequest;
import io.dbfs.proto.JoinSystemReply;
import io.dbfs.proto.JoinSystemRequest;
import io.dbfs.proto.LeaveSystemRequest;
import io.dbfs.proto.ListCertificatesRequest;
import io.dbfs.proto.ListTokensRequest;
import io.dbfs.proto.RecertifyRequest;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.RenewRequest;
import io.dbfs.proto.RevokeCertificateRequest;
import io.dbfs.proto.RevokeTokenRequest;
import io.dbfs.proto.RotateAuthorityReply;
import io.dbfs.proto.RotateAuthorityRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.proto.SecurityGrpc.SecurityBlockingStub;
import io.dbfs.rpc.Channels;
import io.dbfs.supernode.authority.AuthorityFiles;
import io.dbfs.supernode.authority.CertificateAuthority;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Joining a system, over gRPC. */
@Timeout(60)
class JoiningTest {
    private static final int JOINERS = 8;
    private static final long TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();

    @TempDir
    private Path directory;

    private final CertificateAuthority authority = CertificateAuthority.create("s-1", Instant.now());
    private final Channels channels = new Channels();
    private SupernodeServer server;

    @BeforeEach
    void start() throws IOException {
        new AuthorityFiles(directory).found(authority, List.of());
        server = MemorySupernode.start("127.0.0.1:0", TransportSecurity.off(), Optional.of(directory));
    }

    @AfterEach
    void stop() {
        channels.close();
        server.close();
    }

    private SecurityBlockingStub security() {
        return SecurityGrpc.newBlockingStub(channels.control(server.address())).withDeadlineAfter(30, TimeUnit.SECONDS);
    }

    /** Until the process has taken its authority from the files. */
    private void awaitAuthority() {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        GetTrustReply reply;
        do {
            reply = security().getTrust(GetTrustRequest.getDefaultInstance());
            if (reply.getRefusal().getErrno() == 0) {
                return;
            }
            assertEquals(Errno.EAGAIN.code(), reply.getRefusal().getErrno(), () -> "refused otherwise");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        } while (System.nanoTime() < deadline);
        throw new AssertionError("no authority: " + reply);
    }

    @Test
    void aTokenGivesACertificateThatOthersTrust() throws CertificateException {
        awaitAuthority();
        CreateTokenReply created = security()
                .createToken(CreateTokenRequest.newBuilder().addRoles("node").build());
        JoinToken token = JoinToken.parse(created.getToken());
        assertEquals(List.of(server.address()), token.servers());
        KeyPair keys = Certificates.newKeys();
        JoinSystemReply joined = join(token, keys, "a");
        assertEquals(0, joined.getRefusal().getErrno(), joined::toString);
        List<X509Certificate> chain = certificates(joined.getChainList());
        TrustedPath.verify(chain, List.of(authority.certificate()));
        TrustedPath.verify(chain, token.authority());
        assertEquals(Optional.of(new PeerIdentity("s-1", Role.NODE, "a")), Certificates.identity(chain.get(0)));
        assertEquals(keys.getPublic(), chain.get(0).getPublicKey());
    }

    private JoinSystemReply join(JoinToken token, KeyPair keys, String name) {
        return security()
                .join(JoinSystemRequest.newBuilder()
                        .setSecret(token.secret())
                        .setRole("node")
                        .setName(name)
                        .setPublicKey(ByteString.copyFrom(keys.getPublic().getEncoded()))
                        .build());
    }

    @Test
    void ofManyWhoJoinAtOnceOneTakesTheLastUse() throws Exception {
        awaitAuthority();
        JoinToken token = JoinToken.parse(security()
                .createToken(CreateTokenRequest.newBuilder().addRoles("node").build())
                .getToken());
        ExecutorService joiners = Executors.newFixedThreadPool(JOINERS);
        try {
            List<Callable<Integer>> joins = new ArrayList<>();
            for (int i = 0; i < JOINERS; i++) {
                String name = "node-" + i;
                KeyPair keys = Certificates.newKeys();
                joins.add(() -> join(token, keys, name).getRefusal().getErrno());
            }
            List<Integer> outcomes = new ArrayList<>();
            for (Future<Integer> outcome : joiners.invokeAll(joins)) {
                outcomes.add(outcome.get());
            }
            assertEquals(1, outcomes.stream().filter(errno -> errno == 0).count(), outcomes::toString);
            assertEquals(
                    JOINERS - 1,
                    outcomes.stream()
                            .filter(errno -> errno == Errno.EACCES.code())
                            .count(),
                    outcomes::toString);
        } finally {
            joiners.shutdownNow();
        }
    }

    @Test
    void withoutAnAuthorityEachCallIsRefusedInOneClearLine() throws IOException {
        try (SupernodeServer plain = MemorySupernode.start("127.0.0.1:0")) {
            SecurityBlockingStub calls = SecurityGrpc.newBlockingStub(channels.control(plain.address()))
                    .withDeadlineAfter(30, TimeUnit.SECONDS);
            List<Refusal> refusals = List.of(
                    calls.join(JoinSystemRequest.getDefaultInstance()).getRefusal(),
                    calls.renew(RenewRequest.getDefaultInstance()).getRefusal(),
                    calls.recertify(RecertifyRequest.getDefaultInstance()).getRefusal(),
                    calls.leave(LeaveSystemRequest.getDefaultInstance()).getRefusal(),
                    calls.getTrust(GetTrustRequest.getDefaultInstance()).getRefusal(),
                    calls.createToken(CreateTokenRequest.getDefaultInstance()).getRefusal(),
                    calls.listTokens(ListTokensRequest.getDefaultInstance()).getRefusal(),
                    calls.revokeToken(RevokeTokenRequest.getDefaultInstance()).getRefusal(),
                    calls.listCertificates(ListCertificatesRequest.getDefaultInstance())
                            .getRefusal(),
                    calls.revokeCertificate(RevokeCertificateRequest.getDefaultInstance())
                            .getRefusal(),
                    calls.allowPlain(AllowPlainRequest.getDefaultInstance()).getRefusal(),
                    calls.rotateAuthority(RotateAuthorityRequest.getDefaultInstance())
                            .getRefusal());
            for (Refusal refusal : refusals) {
                assertEquals(Errno.EOPNOTSUPP.code(), refusal.getErrno(), refusal::toString);
                assertTrue(refusal.getMessage().startsWith("this system runs without security"), refusal::toString);
            }
            assertEquals(SecurityGrpc.getServiceDescriptor().getMethods().size(), refusals.size());
        }
    }

    private static List<X509Certificate> certificates(List<ByteString> encoded) throws CertificateException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (ByteString certificate : encoded) {
            certificates.add((X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(certificate.toByteArray())));
        }
        return certificates;
    }

    @Test
    void overlappingAttemptsOfOneRotationAllSucceedAndAddOneCa() throws Exception {
        awaitAuthority();
        RotateAuthorityRequest request = RotateAuthorityRequest.newBuilder()
                .setReplaces(ByteString.copyFrom(authority.certificate().getEncoded()))
                .build();
        List<Future<RotateAuthorityReply>> attempts = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            attempts.add(SecurityGrpc.newFutureStub(channels.control(server.address()))
                    .rotateAuthority(request));
        }
        for (Future<RotateAuthorityReply> attempt : attempts) {
            RotateAuthorityReply reply = attempt.get();
            assertEquals(2, reply.getTrust().getAuthoritiesCount(), reply.getRefusal()::toString);
        }
    }
}
