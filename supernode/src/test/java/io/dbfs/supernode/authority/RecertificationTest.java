package io.dbfs.supernode.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.KeyProof;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.proto.RecertifyReply;
import io.dbfs.proto.RecertifyRequest;
import io.dbfs.supernode.group.SupernodeState;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member whose certificate cannot be used proves its identity with its key. */
@SuppressWarnings("NullAway.Init") // each test calls start
class RecertificationTest {
    private static final PeerIdentity MEMBER = new PeerIdentity("s-1", Role.NODE, "a");

    @TempDir
    private Path directory;

    private Instant now = Instant.parse("2026-12-21T10:00:00Z");
    private final CertificateAuthority issuer = CertificateAuthority.create("s-1", now);
    private final Credentials member = credentials(MEMBER);
    private LocalGroup group;
    private SystemAuthority authority;
    private AuthorityUpkeep upkeep;
    private CertificateRequests certificates;

    private void start(int level) throws IOException {
        group = new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> now, level);
        SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
        AuthorityFiles files = new AuthorityFiles(directory);
        files.found(issuer, List.of(member.certificate()));
        AuthorityKeys keys = new AuthorityKeys(Optional.of(files));
        authority = new SystemAuthority(state, keys, () -> now);
        certificates = new CertificateRequests(authority);
        upkeep = new AuthorityUpkeep(state, authority, Optional.of(files), new SharedSecrets(keys, () -> now));
        upkeep.tick();
    }

    @AfterEach
    void close() {
        group.close();
    }

    private Credentials credentials(PeerIdentity identity) {
        KeyPair keys = Certificates.newKeys();
        X509Certificate certificate = issuer.issue(keys.getPublic(), identity, 1, now);
        return new Credentials(keys.getPrivate(), List.of(certificate), List.of(issuer.certificate()), Set.of(), false);
    }

    private RecertifyReply recertify(RecertifyRequest request) {
        try {
            return new Recertification(authority, certificates)
                    .recertify(Recertification.Claim.of(request))
                    .join();
        } catch (CompletionException e) {
            throw (FsException) e.getCause();
        }
    }

    private void assertRefused(Errno errno, String reason, RecertifyRequest request) {
        FsException refused = assertThrows(FsException.class, () -> recertify(request));
        assertEquals(errno, refused.errno());
        assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused::getMessage);
    }

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.LOCAL_DECISIONS, FeatureLevel.RELEASE_0_3})
    void anExpiredMemberReturnsAgainAndAgain(int level) throws IOException {
        start(level);
        assertEquals(0, recertify(KeyProof.of(member)).getChainCount(), "the certificate is still usable");

        for (int absence = 0; absence < 3; absence++) {
            now = now.plus(Duration.ofDays(730));
            upkeep.tick();
            upkeep.tick();
            X509Certificate renewed = Certificates.decode(
                            recertify(KeyProof.of(member)).getChainList())
                    .get(0);

            assertTrue(Certificates.isValidAt(renewed, now));
            assertEquals(member.certificate().getPublicKey(), renewed.getPublicKey());
            assertEquals(Optional.of(MEMBER), Certificates.identity(renewed));
            assertEquals(List.of(), authority.read(SecurityReader::tokens).join());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.LOCAL_DECISIONS, FeatureLevel.RELEASE_0_3})
    void aRevokedMemberDoesNotReturn(int level) throws IOException {
        start(level);
        certificates.revoke("node", "a").join();
        assertRefused(Errno.EACCES, "has been revoked", KeyProof.of(member));

        now = now.plus(Duration.ofDays(730));
        upkeep.tick();

        assertRefused(Errno.EACCES, "has been revoked", KeyProof.of(member));
    }

    @Test
    void onlyTheRecordedKeyCounts() throws IOException {
        start(FeatureLevel.NEWEST);
        now = now.plus(Duration.ofDays(730));
        RecertifyRequest otherKey = KeyProof.of(credentials(MEMBER));

        assertRefused(Errno.EACCES, "no record", otherKey);
        assertRefused(Errno.EACCES, "no record", KeyProof.of(credentials(new PeerIdentity("s-1", Role.ADMIN, "a"))));
        assertRefused(
                Errno.EACCES,
                "does not match",
                KeyProof.of(member).toBuilder()
                        .setSignature(otherKey.getSignature())
                        .build());
        assertRefused(
                Errno.EACCES,
                "does not match",
                KeyProof.of(member).toBuilder().clearSignature().build());
        assertRefused(
                Errno.EINVAL,
                "not valid",
                otherKey.toBuilder()
                        .setCertificate(ByteString.copyFromUtf8("x"))
                        .build());
    }

    @Test
    void aProvisionalCertificateIsReplacedAndSharesTheRevocationOfItsOriginal() throws IOException {
        start(FeatureLevel.NEWEST);
        X509Certificate extended = issuer.issue(
                member.certificate().getPublicKey(),
                MEMBER,
                Certificates.provisionalSerial(member.certificate(), now),
                now,
                Duration.ofDays(1));
        Credentials provisional =
                new Credentials(member.key(), List.of(extended), member.authorities(), Set.of(), false);

        X509Certificate regular = Certificates.decode(
                        recertify(KeyProof.of(provisional)).getChainList())
                .get(0);

        assertFalse(Certificates.isProvisional(regular));
        certificates.revoke("node", "a").join();
        assertTrue(member.withTrust(authority.trust().join()).isRevoked(extended));
    }
}
