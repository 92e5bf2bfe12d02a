package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.KeyProof;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.SecretBox;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.AddTokenCommand;
import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.CertifyJoinerCommand;
import io.dbfs.proto.RecertifyReply;
import io.dbfs.proto.RecertifyRequest;
import io.dbfs.proto.RemoveTokenCommand;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.TokenRecord;
import io.dbfs.proto.Trust;
import io.dbfs.supernode.authority.SystemAuthority.Issued;
import java.io.IOException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Replaces the unusable certificate of a member that proves possession of its key. The presented certificate only names the
 * member and the key. The member's rights come from the replicated state. Thread-safe.
 */
final class Recertification {
    private static final int CERTIFICATE_BYTES_MAX = 4096;
    private static final long TOKEN_SECONDS = 3600;

    private final SystemAuthority authority;
    private final CertificateRequests certificates;

    Recertification(SystemAuthority authority, CertificateRequests certificates) {
        this.authority = authority;
        this.certificates = certificates;
    }

    /** The identity that a caller claims. */
    record Claim(X509Certificate certificate, PeerIdentity identity) {
        /**
         * Reads a request and checks its signature.
         *
         * @throws FsException EINVAL if it has no DBFS certificate, EACCES if the signature is wrong
         */
        static Claim of(RecertifyRequest request) {
            X509Certificate certificate = decode(request.getCertificate());
            PeerIdentity identity = Certificates.identity(certificate).orElseThrow(Claim::invalid);
            PublicKey key =
                    Der.publicKey(ByteString.copyFrom(certificate.getPublicKey().getEncoded()));
            if (!KeyProof.isSignedBy(request, key)) {
                throw new FsException(
                        Errno.EACCES, "the private key of " + identity + " does not match its certificate");
            }
            return new Claim(certificate, identity);
        }

        private static X509Certificate decode(ByteString encoded) {
            if (encoded.size() > CERTIFICATE_BYTES_MAX) {
                throw invalid();
            }
            try {
                return Certificates.decode(List.of(encoded)).get(0);
            } catch (IOException e) {
                throw invalid();
            }
        }

        private static FsException invalid() {
            return new FsException(Errno.EINVAL, "certificate: not valid (expected: a DBFS certificate in DER format)");
        }
    }

    private record Standing(CertificateRecord newest, Trust trust) {}

    /** Issues a new certificate unless the presented one is usable. Fails with EACCES if the caller is not a member. */
    CompletableFuture<RecertifyReply> recertify(Claim claim) {
        return authority
                .read(security -> new Standing(requireMember(security, claim), authority.trust(security)))
                .thenCompose(standing -> isUsable(claim.certificate(), standing.trust())
                        ? CompletableFuture.completedFuture(RecertifyReply.newBuilder()
                                .setTrust(standing.trust())
                                .build())
                        : issue(claim, standing.newest())
                                .thenApply(issued -> RecertifyReply.newBuilder()
                                        .addAllChain(issued.chain())
                                        .setTrust(issued.trust())
                                        .build()));
    }

    /** Returns the member's newest record. An earlier key counts only while its certificate has not expired. */
    private CertificateRecord requireMember(SecurityReader security, Claim claim) {
        PeerIdentity identity = claim.identity();
        ByteString keyHash = SystemAuthority.keyHash(claim.certificate().getPublicKey());
        List<CertificateRecord> all = security.certificates(identity.role().text(), identity.name());
        List<CertificateRecord> ofKey = all.stream()
                .filter(record -> record.getKeyHash().equals(keyHash))
                .toList();
        if (ofKey.stream().anyMatch(CertificateRecord::getRevoked)) {
            throw new FsException(Errno.EACCES, "the certificate of " + identity + " has been revoked");
        }
        if (ofKey.stream()
                .noneMatch(record -> record.getExpires() > authority.now() || record.equals(all.get(all.size() - 1)))) {
            throw new FsException(
                    Errno.EACCES,
                    "the system has no record of the certificate of " + identity
                            + ": it was revoked or replaced, or it expired under an earlier release");
        }
        return all.get(all.size() - 1);
    }

    private boolean isUsable(X509Certificate certificate, Trust trust) {
        return Certificates.isValidAt(certificate, Instant.ofEpochSecond(authority.now()))
                && !Certificates.isProvisional(certificate)
                && trust.getAuthoritiesList().stream()
                        .map(Der::certificate)
                        .anyMatch(issuer ->
                                issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()));
    }

    private CompletableFuture<Issued> issue(Claim claim, CertificateRecord newest) {
        PublicKey key = claim.certificate().getPublicKey();
        return authority.featureLevel() >= FeatureLevel.RELEASE_0_3 || newest.getExpires() > authority.now()
                ? certificates.renew(claim.identity(), ByteString.copyFrom(key.getEncoded()))
                : rejoin(key, newest);
    }

    /**
     * Below feature level 2 the state machine does not renew expired certificates, and the upgrade cannot be finalized
     * while members are locked out. The member therefore joins again, with a token whose secret is never disclosed.
     */
    private CompletableFuture<Issued> rejoin(PublicKey key, CertificateRecord newest) {
        ByteString secretHash =
                TokenRequests.secretHash(HexFormat.of().formatHex(SecretBox.random(JoinToken.SECRET_BYTES)));
        TokenRecord.Builder token = TokenRecord.newBuilder()
                .setSecretHash(secretHash)
                .addRoles(newest.getRole())
                .setName(newest.getName())
                .setExport(newest.getExport())
                .setUses(1)
                .setCreated(authority.now())
                .setExpires(authority.now() + TOKEN_SECONDS);
        CertifyJoinerCommand.Builder joiner = CertifyJoinerCommand.newBuilder()
                .setSecretHash(secretHash)
                .setKeyHash(SystemAuthority.keyHash(key))
                .setRole(newest.getRole())
                .setExpires(authority.expiry());
        RemoveTokenCommand.Builder removal = RemoveTokenCommand.newBuilder().setId(SecurityTables.tokenId(secretHash));
        return authority
                .apply(SecurityCommand.newBuilder()
                        .setAddToken(AddTokenCommand.newBuilder().setToken(token)))
                .thenCompose(added ->
                        authority.certify(key, SecurityCommand.newBuilder().setCertifyJoiner(joiner)))
                .thenCompose(issued -> authority
                        .apply(SecurityCommand.newBuilder().setRemoveToken(removal))
                        .thenApply(removed -> issued));
    }
}
