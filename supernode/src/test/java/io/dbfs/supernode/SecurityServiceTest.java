package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TrustedPath;
import io.dbfs.proto.AllowPlainReply;
import io.dbfs.proto.AllowPlainRequest;
import io.dbfs.proto.CertificateInfo;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.CreateTokenReply;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.GetTrustReply;
import io.dbfs.proto.GetTrustRequest;
import io.dbfs.proto.JoinSystemReply;
import io.dbfs.proto.JoinSystemRequest;
import io.dbfs.proto.LeaveSystemReply;
import io.dbfs.proto.LeaveSystemRequest;
import io.dbfs.proto.ListCertificatesReply;
import io.dbfs.proto.ListCertificatesRequest;
import io.dbfs.proto.ListTokensReply;
import io.dbfs.proto.ListTokensRequest;
import io.dbfs.proto.RemoveExportRequest;
import io.dbfs.proto.RenewReply;
import io.dbfs.proto.RenewRequest;
import io.dbfs.proto.RevokeCertificateReply;
import io.dbfs.proto.RevokeCertificateRequest;
import io.dbfs.proto.RevokeTokenReply;
import io.dbfs.proto.RevokeTokenRequest;
import io.dbfs.proto.RotateAuthorityReply;
import io.dbfs.proto.RotateAuthorityRequest;
import io.dbfs.proto.Trust;
import io.dbfs.supernode.authority.SharedSecrets;
import io.dbfs.testing.Await;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What administrators and processes ask the authority for. */
class SecurityServiceTest {
    private static final PeerIdentity ADMIN = new PeerIdentity("s-1", Role.ADMIN, "alice");
    private static final PeerIdentity NODE = new PeerIdentity("s-1", Role.NODE, "a");

    private static final int REQUESTS = 2000;

    @TempDir
    private Path directory;

    private final KeyPair keys = Certificates.newKeys();
    private AuthoritySystem system;

    @BeforeEach
    void start() throws IOException {
        system = new AuthoritySystem(directory);
        system.found();
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private static ByteString encoded(KeyPair pair) {
        return ByteString.copyFrom(pair.getPublic().getEncoded());
    }

    private CreateTokenReply createToken(String... roles) {
        CreateTokenRequest request =
                CreateTokenRequest.newBuilder().addAllRoles(List.of(roles)).build();
        return system.call(ADMIN, request, system.service::createToken);
    }

    private JoinSystemReply join(CreateTokenReply token, String role, String name, KeyPair pair) {
        JoinSystemRequest request = JoinSystemRequest.newBuilder()
                .setSecret(JoinToken.parse(token.getToken()).secret())
                .setRole(role)
                .setName(name)
                .setPublicKey(encoded(pair))
                .build();
        return system.call(null, request, system.service::join);
    }

    private RenewReply renew(PeerIdentity holder, KeyPair pair) {
        return system.call(
                holder, RenewRequest.newBuilder().setPublicKey(encoded(pair)).build(), system.service::renew);
    }

    private List<CertificateInfo> list() {
        ListCertificatesReply reply =
                system.call(ADMIN, ListCertificatesRequest.getDefaultInstance(), system.service::listCertificates);
        return reply.getCertificatesList();
    }

    @Test
    void aSupernodeProcessGetsTheGroupKeyAndNobodyElse() {
        CreateTokenReply token = createToken("node", "supernode");
        assertTrue(join(token, "node", "a", keys).getGroupKey().isEmpty());
        assertEquals(32, join(token, "supernode", "a", keys).getGroupKey().size());
    }

    @Test
    void aTokenForManyHostsGrantsTheSupernodeRoleToTwoKeys() {
        CreateTokenRequest request = CreateTokenRequest.newBuilder()
                .addRoles("node")
                .setUses(10)
                .setSupernodeUses(2)
                .build();
        CreateTokenReply token = system.call(ADMIN, request, system.service::createToken);
        assertEquals(Set.of(Role.NODE), JoinToken.parse(token.getToken()).roles());
        KeyPair second = Certificates.newKeys();
        KeyPair third = Certificates.newKeys();

        assertTrue(join(token, "node", "a", keys).getOffersSupernode());
        assertEquals(32, join(token, "supernode", "a", keys).getGroupKey().size());
        assertEquals(32, join(token, "supernode", "a", keys).getGroupKey().size(), "a retry takes no further use");
        assertEquals(32, join(token, "supernode", "b", second).getGroupKey().size());

        JoinSystemReply node = join(token, "node", "c", third);
        assertEquals(0, node.getRefusal().getErrno());
        assertFalse(node.getOffersSupernode());
        JoinSystemReply refused = join(token, "supernode", "c", third);
        assertEquals(Errno.EUSERS.code(), refused.getRefusal().getErrno());
        assertTrue(refused.getGroupKey().isEmpty());
    }

    @Test
    void anOrdinaryTokenOffersNoSupernodeRole() {
        CreateTokenReply token = createToken("node");
        assertFalse(join(token, "node", "a", keys).getOffersSupernode());
        assertEquals(
                Errno.EACCES.code(),
                join(token, "supernode", "a", keys).getRefusal().getErrno());
    }

    @Test
    void storageNodesRejectTheCertificatesOfARemovedExportUntilItIsCreatedAgain() {
        CreateExportRequest export = CreateExportRequest.newBuilder()
                .setName("all")
                .setPath(ByteString.copyFromUtf8("/"))
                .build();
        system.call(ADMIN, export, system.exports::createExport);
        CreateTokenRequest limited = CreateTokenRequest.newBuilder()
                .addRoles("mount")
                .setExport("all")
                .build();
        join(system.call(ADMIN, limited, system.service::createToken), "mount", "guest", keys);
        assertEquals(List.of(), revokedFor(NODE));

        system.call(ADMIN, RemoveExportRequest.newBuilder().setName("all").build(), system.exports::removeExport);
        Await.until(
                "nodes reject the certificate",
                () -> revokedFor(NODE).equals(List.of(list().get(0).getSerial())));
        assertEquals(List.of(), revokedFor(ADMIN));

        system.call(ADMIN, export, system.exports::createExport);
        Await.until("nodes accept the certificate", () -> revokedFor(NODE).isEmpty());
    }

    private List<Long> revokedFor(PeerIdentity caller) {
        return system.call(caller, GetTrustRequest.getDefaultInstance(), system.service::getTrust)
                .getTrust()
                .getRevokedSerialsList();
    }

    @Test
    void aProcessRenewsItsCertificateUntilItIsRevoked() throws CertificateException {
        join(createToken("node"), "node", "a", keys);
        RenewReply renewed = renew(NODE, Certificates.newKeys());
        assertEquals(0, renewed.getRefusal().getErrno(), renewed::toString);
        TrustedPath.verify(
                AuthoritySystem.certificates(renewed.getChainList()),
                AuthoritySystem.certificates(renewed.getTrust().getAuthoritiesList()));
        assertEquals(2, list().size());
        RevokeCertificateReply revoked = system.call(
                ADMIN,
                RevokeCertificateRequest.newBuilder()
                        .setSerial(list().get(0).getSerial())
                        .build(),
                system.service::revokeCertificate);
        assertEquals(2, revoked.getSerialsCount());
        GetTrustReply trust = system.call(NODE, GetTrustRequest.getDefaultInstance(), system.service::getTrust);
        assertEquals(revoked.getSerialsList(), trust.getTrust().getRevokedSerialsList());
        assertEquals(Errno.EACCES.code(), renew(NODE, keys).getRefusal().getErrno());
        assertTrue(list().stream().allMatch(CertificateInfo::getRevoked));
    }

    @Test
    void whoLeavesFreesItsName() {
        join(createToken("node"), "node", "a", keys);
        KeyPair other = Certificates.newKeys();
        assertEquals(
                Errno.EEXIST.code(),
                join(createToken("node"), "node", "a", other).getRefusal().getErrno());
        LeaveSystemReply left = system.call(NODE, LeaveSystemRequest.getDefaultInstance(), system.service::leave);
        assertEquals(0, left.getRefusal().getErrno());
        assertEquals(
                0, join(createToken("node"), "node", "a", other).getRefusal().getErrno());
    }

    @Test
    void tokensAreListedWithoutTheirSecretsAndRevoked() {
        CreateTokenReply created = createToken("node", "mount");
        assertEquals("admin/alice", created.getInfo().getCreator());
        ListTokensReply listed = system.call(ADMIN, ListTokensRequest.getDefaultInstance(), system.service::listTokens);
        assertEquals(List.of(created.getInfo()), listed.getTokensList());
        RevokeTokenRequest request =
                RevokeTokenRequest.newBuilder().setId(created.getInfo().getId()).build();
        RevokeTokenReply revoked = system.call(ADMIN, request, system.service::revokeToken);
        assertEquals(0, revoked.getRefusal().getErrno());
        assertEquals(
                Errno.EACCES.code(),
                join(created, "node", "a", keys).getRefusal().getErrno());
    }

    @Test
    void requestsThatMakeNoSenseAreRefused() {
        assertEquals(Errno.EINVAL.code(), createToken().getRefusal().getErrno());
        assertEquals(Errno.EINVAL.code(), createToken("king").getRefusal().getErrno());
        CreateTokenReply twice = system.call(
                ADMIN,
                CreateTokenRequest.newBuilder()
                        .addRoles("node")
                        .setName("a")
                        .setUses(2)
                        .build(),
                system.service::createToken);
        assertEquals(Errno.EINVAL.code(), twice.getRefusal().getErrno());
        CreateTokenReply token = createToken("node");
        assertEquals(
                Errno.EINVAL.code(),
                join(token, "node", "a/b", keys).getRefusal().getErrno());
        JoinSystemReply withoutKey =
                system.call(null, JoinSystemRequest.newBuilder().setRole("node").build(), system.service::join);
        assertEquals(Errno.EINVAL.code(), withoutKey.getRefusal().getErrno());
        RenewReply stranger = system.call(
                null, RenewRequest.newBuilder().setPublicKey(encoded(keys)).build(), system.service::renew);
        assertEquals(Errno.EACCES.code(), stranger.getRefusal().getErrno());
    }

    /** An exception in the state machine would halt every replica. */
    @Test
    void anyRequestIsAnsweredWithoutAnInternalError() {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        String secret = JoinToken.parse(createToken("node", "mount").getToken()).secret();
        for (int i = 0; i < REQUESTS; i++) {
            String role = pick(random, "node", "mount", "admin", "", "\0");
            String name = pick(random, "a", "b", "", "/", "\uffff".repeat(random.nextInt(300)));
            byte[] key = keys.getPublic().getEncoded();
            key[random.nextInt(key.length)] ^= (byte) random.nextInt(3);
            JoinSystemReply joined = system.call(
                    null,
                    JoinSystemRequest.newBuilder()
                            .setSecret(pick(random, secret, "", "x"))
                            .setRole(role)
                            .setName(name)
                            .setPublicKey(ByteString.copyFrom(key, 0, key.length - random.nextInt(2)))
                            .build(),
                    system.service::join);
            assertNotEquals(Errno.EIO.code(), joined.getRefusal().getErrno(), joined::toString);
            RevokeCertificateReply revoked = system.call(
                    ADMIN,
                    RevokeCertificateRequest.newBuilder()
                            .setSerial(random.nextLong(-1, 5))
                            .setRole(role)
                            .setName(name)
                            .build(),
                    system.service::revokeCertificate);
            assertNotEquals(Errno.EIO.code(), revoked.getRefusal().getErrno(), revoked::toString);
        }
        assertEquals(0, createToken("node").getRefusal().getErrno());
    }

    private static String pick(SplittableRandom random, String... texts) {
        return texts[random.nextInt(texts.length)];
    }

    @Test
    void afterARotationBothGenerationsTrustEachOther() throws CertificateException {
        JoinSystemReply before = join(createToken("node"), "node", "a", keys);
        CreateTokenReply earlier = createToken("node");
        RotateAuthorityReply rotated =
                system.call(ADMIN, RotateAuthorityRequest.getDefaultInstance(), system.service::rotateAuthority);
        assertEquals(2, rotated.getTrust().getAuthoritiesCount(), rotated::toString);
        List<X509Certificate> renewed =
                AuthoritySystem.certificates(renew(NODE, keys).getChainList());
        List<X509Certificate> old = AuthoritySystem.certificates(before.getChainList());
        assertNotEquals(old.get(0).getIssuerX500Principal(), renewed.get(0).getIssuerX500Principal());
        TrustedPath.verify(
                renewed, AuthoritySystem.certificates(before.getTrust().getAuthoritiesList()));
        TrustedPath.verify(old, AuthoritySystem.certificates(rotated.getTrust().getAuthoritiesList()));
        TrustedPath.verify(renewed, JoinToken.parse(earlier.getToken()).authority());
        TrustedPath.verify(
                renewed, JoinToken.parse(createToken("node").getToken()).authority());
        assertEquals(
                0,
                join(earlier, "node", "b", Certificates.newKeys()).getRefusal().getErrno());
    }

    @Test
    void everybodyWhoAsksWhomToTrustLearnsWhetherPlainConnectionsAreAllowed() {
        for (boolean allowed : List.of(true, false)) {
            AllowPlainReply reply = system.call(
                    ADMIN, AllowPlainRequest.newBuilder().setAllowed(allowed).build(), system.service::allowPlain);
            GetTrustReply trust = system.call(NODE, GetTrustRequest.getDefaultInstance(), system.service::getTrust);
            assertEquals(allowed, trust.getTrust().getAllowsPlain());
            assertEquals(reply.getTrust(), trust.getTrust());
        }
    }

    @Test
    void theAuditLogSaysWhoDidWhatAndHasNoSecret() throws IOException {
        CreateTokenReply token = createToken("node");
        join(token, "node", "a", keys);
        join(token, "node", "b", Certificates.newKeys());
        system.close();
        String log = Files.readString(directory.resolve("audit.log"));
        List<String> lines = log.lines().toList();
        assertEquals(3, lines.size(), log);
        assertTrue(lines.get(0).contains("\"action\":\"create token\",\"by\":\"admin/alice\""), log);
        assertTrue(lines.get(1).contains("\"subject\":\"node/a\",\"outcome\":\"done\""), log);
        assertTrue(lines.get(2).contains("used up"), log);
        assertFalse(log.contains(JoinToken.parse(token.getToken()).secret()), log);
    }

    @Test
    void aRetriedRotationAddsOneCaAndOneCapabilityKey() {
        Trust before = system.call(ADMIN, GetTrustRequest.getDefaultInstance(), system.service::getTrust)
                .getTrust();
        RotateAuthorityReply first = rotate(before.getAuthorities(0));
        int key = newestCapabilityKey();

        assertEquals(2, rotate(before.getAuthorities(0)).getTrust().getAuthoritiesCount());
        assertEquals(key, newestCapabilityKey());
        assertEquals(3, rotate(first.getTrust().getAuthorities(0)).getTrust().getAuthoritiesCount());
        assertEquals(
                Errno.EINVAL.code(),
                rotate(ByteString.copyFromUtf8("other")).getRefusal().getErrno());
    }

    private int newestCapabilityKey() {
        return system.state.readHere(names -> SharedSecrets.newest(names.security()));
    }

    private RotateAuthorityReply rotate(ByteString replaced) {
        return system.call(
                ADMIN,
                RotateAuthorityRequest.newBuilder().setReplaces(replaced).build(),
                system.service::rotateAuthority);
    }
}
