package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.proto.CertificateInfo;
import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.CertifyAgainCommand;
import io.dbfs.proto.CertifyJoinerCommand;
import io.dbfs.proto.JoinSystemRequest;
import io.dbfs.proto.ListCertificatesReply;
import io.dbfs.proto.ListCertificatesRequest;
import io.dbfs.proto.RevokeCertificateRequest;
import io.dbfs.proto.RevokeIdentityCommand;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.TokenRecord;
import io.dbfs.supernode.authority.SystemAuthority.Issued;
import java.security.PublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Issues, revokes and lists certificates. Invalid requests fail with EINVAL. Thread-safe. */
final class CertificateRequests {
    private static final int PAGE = 1000;

    /** A console session lasts at most 12 hours. The rest allows for clocks that differ. */
    static final Duration CONSOLE_SESSION_LIFETIME = Duration.ofHours(13);

    private final SystemAuthority authority;

    CertificateRequests(SystemAuthority authority) {
        this.authority = authority;
    }

    /** A certificate, and whether its token still offers the role supernode. */
    record Joined(Issued issued, boolean offersSupernode) {}

    /** Certifies the holder of a token. */
    CompletableFuture<Joined> join(JoinSystemRequest request) {
        String role = RequestChecks.role(request.getRole()).text();
        if (!request.getName().isEmpty()) {
            RequestChecks.requireName(request.getName());
        }
        PublicKey key = Der.publicKey(request.getPublicKey());
        ByteString secretHash = TokenRequests.secretHash(request.getSecret());
        SecurityCommand.Builder command = SecurityCommand.newBuilder()
                .setCertifyJoiner(CertifyJoinerCommand.newBuilder()
                        .setSecretHash(secretHash)
                        .setKeyHash(SystemAuthority.keyHash(key))
                        .setRole(role)
                        .setName(request.getName())
                        .setTemporary(
                                request.getConsoleSession() && authority.featureLevel() >= FeatureLevel.RELEASE_0_3)
                        .setExpires(
                                request.getConsoleSession()
                                        ? authority.now() + CONSOLE_SESSION_LIFETIME.toSeconds()
                                        : authority.expiry()));
        // Checked again by the state machine. Checked here too, so that requests without a valid token do not fill the
        // Raft log.
        return authority
                .read(security -> {
                    TokenRecord token = security.requireToken(secretHash);
                    if (request.getCannotEncrypt()
                            && !security.encryption().getRecoveryKey().isEmpty()) {
                        throw new FsException(
                                Errno.EOPNOTSUPP, "the system is encrypted, and the host cannot encrypt its data");
                    }
                    return token;
                })
                .thenCompose(token -> authority
                        .certify(key, command)
                        .thenApply(issued -> new Joined(issued, token.getSupernodesUsed() < token.getSupernodeUses())));
    }

    /** Renews a member's certificate. */
    CompletableFuture<Issued> renew(PeerIdentity holder, ByteString publicKey) {
        PublicKey key = Der.publicKey(publicKey);
        return authority.certify(
                key,
                SecurityCommand.newBuilder()
                        .setCertifyAgain(CertifyAgainCommand.newBuilder()
                                .setRole(holder.role().text())
                                .setName(holder.name())
                                .setKeyHash(SystemAuthority.keyHash(key))
                                .setExpires(authority.expiry())));
    }

    /** Revokes all certificates of an identity, and completes with their serial numbers; ENOENT. */
    CompletableFuture<List<Long>> revoke(String role, String name) {
        return authority
                .apply(SecurityCommand.newBuilder()
                        .setRevokeIdentity(
                                RevokeIdentityCommand.newBuilder().setRole(role).setName(name)))
                .thenApply(revoked -> revoked.getRevokedSerialsList());
    }

    /** As {@link #revoke(String, String)}, of the identity that a request names. */
    CompletableFuture<List<Long>> revoke(RevokeCertificateRequest request) {
        if (request.getSerial() == 0) {
            return revoke(RequestChecks.role(request.getRole()).text(), request.getName());
        }
        return authority
                .read(security -> find(security, request.getSerial()))
                .thenCompose(found -> found.map(holder -> revoke(holder.getRole(), holder.getName()))
                        .orElseThrow(() -> new FsException(
                                Errno.ENOENT,
                                "certificate " + Long.toUnsignedString(request.getSerial())
                                        + " does not exist or has expired")));
    }

    private Optional<CertificateRecord> find(SecurityReader security, long serial) {
        authority.require(security);
        List<CertificateRecord> found = new ArrayList<>();
        security.identitiesAfter(ByteString.EMPTY, (key, identity) -> {
            identity.getCertificatesList().stream()
                    .filter(certificate -> certificate.getSerial() == serial)
                    .forEach(found::add);
            return found.isEmpty();
        });
        return found.stream().findFirst();
    }

    /** One page of the certificates. */
    CompletableFuture<ListCertificatesReply> list(ListCertificatesRequest request) {
        return authority.read(security -> {
            authority.require(security);
            ListCertificatesReply.Builder page = ListCertificatesReply.newBuilder();
            security.identitiesAfter(request.getAfter(), (key, identity) -> {
                List<CertificateRecord> certificates = identity.getCertificatesList();
                for (int i = certificates.size() - 1; i >= 0; i--) {
                    boolean isRenewable =
                            i == certificates.size() - 1 && !certificates.get(i).getRevoked();
                    if (certificates.get(i).getExpires() > authority.now()
                            || (isRenewable && request.getIncludeExpired())) {
                        page.addCertificates(describe(certificates.get(i)));
                    }
                }
                boolean full = page.getCertificatesCount() >= PAGE;
                if (full) {
                    page.setNext(key);
                }
                return !full;
            });
            return page.build();
        });
    }

    private static CertificateInfo describe(CertificateRecord certificate) {
        return CertificateInfo.newBuilder()
                .setSerial(certificate.getSerial())
                .setRole(certificate.getRole())
                .setName(certificate.getName())
                .setIssued(certificate.getIssued())
                .setExpires(certificate.getExpires())
                .setRevoked(certificate.getRevoked())
                .setToken(TokenRequests.idText(certificate.getToken()))
                .setExport(certificate.getExport())
                .build();
    }
}
