package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.proto.AllowPlainReply;
import io.dbfs.proto.AllowPlainRequest;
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
import io.dbfs.proto.RecertifyReply;
import io.dbfs.proto.RecertifyRequest;
import io.dbfs.proto.RenewReply;
import io.dbfs.proto.RenewRequest;
import io.dbfs.proto.RevokeCertificateReply;
import io.dbfs.proto.RevokeCertificateRequest;
import io.dbfs.proto.RevokeTokenReply;
import io.dbfs.proto.RevokeTokenRequest;
import io.dbfs.proto.RotateAuthorityReply;
import io.dbfs.proto.RotateAuthorityRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.supernode.authority.SystemAuthority.Issued;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.support.audit.AuditLog;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Serves the certificate authority over gRPC and writes the audit log. Calls are authorized before they arrive here.
 * Methods only block for signing, which takes less than a millisecond.
 */
public final class SecurityService extends SecurityGrpc.SecurityImplBase {
    private final SupernodeState state;
    private final SystemAuthority authority;
    private final AuthorityKeys keys;
    private final CertificateRequests certificates;
    private final Recertification recertification;
    private final TokenRequests tokens;
    private final SharedSecrets secrets;
    private final AuditedReplies replies;

    public SecurityService(
            SupernodeState state,
            SystemAuthority authority,
            AuthorityKeys keys,
            TokenRequests tokens,
            SharedSecrets secrets,
            AuditLog audit) {
        this.state = state;
        this.authority = authority;
        this.keys = keys;
        this.certificates = new CertificateRequests(authority);
        this.recertification = new Recertification(authority, certificates);
        this.tokens = tokens;
        this.secrets = secrets;
        this.replies = new AuditedReplies(state, authority, audit);
    }

    @Override
    public void join(JoinSystemRequest request, StreamObserver<JoinSystemReply> client) {
        replies.answer(
                SecurityGrpc.getJoinMethod(),
                request,
                client,
                caller -> certificates.join(request).thenApply(this::joined));
    }

    private JoinSystemReply joined(CertificateRequests.Joined joined) {
        Issued issued = joined.issued();
        JoinSystemReply.Builder reply = JoinSystemReply.newBuilder()
                .setOffersSupernode(joined.offersSupernode())
                .addAllChain(issued.chain())
                .setTrust(issued.trust())
                .setRecoveryKey(
                        state.readHere(names -> names.security().encryption().getRecoveryKey()));
        if (issued.identity().role() == Role.SUPERNODE) {
            reply.setGroupKey(ByteString.copyFrom(keys.groupKey()));
        }
        return reply.build();
    }

    @Override
    public void renew(RenewRequest request, StreamObserver<RenewReply> client) {
        replies.answer(
                SecurityGrpc.getRenewMethod(),
                request,
                client,
                caller -> certificates
                        .renew(require(caller), request.getPublicKey())
                        .thenApply(issued -> RenewReply.newBuilder()
                                .addAllChain(issued.chain())
                                .setTrust(issued.trust())
                                .build()));
    }

    @Override
    public void recertify(RecertifyRequest request, StreamObserver<RecertifyReply> client) {

        Recertification.Claim claim;
        try {
            claim = Recertification.Claim.of(request);
        } catch (FsException invalid) {
            replies.answer(
                    SecurityGrpc.getRecertifyMethod(),
                    request,
                    client,
                    caller -> CompletableFuture.failedFuture(invalid));
            return;
        }
        PeerIdentity member = claim.identity();
        replies.answer(
                SecurityGrpc.getRecertifyMethod(),
                request,
                member.role().text() + "/" + member.name(),
                client,
                caller -> recertification.recertify(claim));
    }

    private static PeerIdentity require(@Nullable PeerIdentity caller) {
        if (caller == null) {
            throw new FsException(Errno.EACCES, "the caller presented no certificate");
        }
        return caller;
    }

    @Override
    public void leave(LeaveSystemRequest request, StreamObserver<LeaveSystemReply> client) {
        replies.answer(
                SecurityGrpc.getLeaveMethod(),
                request,
                client,
                caller -> certificates
                        .revoke(require(caller).role().text(), require(caller).name())
                        .thenApply(revoked -> LeaveSystemReply.getDefaultInstance()));
    }

    /** Not in the audit log: every process asks regularly. */
    @Override
    public void getTrust(GetTrustRequest request, StreamObserver<GetTrustReply> client) {
        PeerIdentity caller = Callers.IDENTITY.get();
        state.replies()
                .send(
                        "get trust",
                        (caller != null && caller.role() == Role.NODE ? authority.trustForNodes() : authority.trust())
                                .thenApply(trust -> GetTrustReply.newBuilder()
                                        .setTrust(trust)
                                        .addAllSupernodes(tokens.servers())
                                        .build()),
                        GetTrustReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void createToken(CreateTokenRequest request, StreamObserver<CreateTokenReply> client) {
        replies.answer(SecurityGrpc.getCreateTokenMethod(), request, client, caller -> tokens.create(request, caller));
    }

    @Override
    public void listTokens(ListTokensRequest request, StreamObserver<ListTokensReply> client) {
        state.replies()
                .send(
                        "list tokens",
                        tokens.list()
                                .thenApply(found -> ListTokensReply.newBuilder()
                                        .addAllTokens(found)
                                        .build()),
                        ListTokensReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void revokeToken(RevokeTokenRequest request, StreamObserver<RevokeTokenReply> client) {
        replies.answer(
                SecurityGrpc.getRevokeTokenMethod(),
                request,
                client,
                caller -> tokens.revoke(request.getId()).thenApply(done -> RevokeTokenReply.getDefaultInstance()));
    }

    @Override
    public void listCertificates(ListCertificatesRequest request, StreamObserver<ListCertificatesReply> client) {
        state.replies()
                .send(
                        "list certificates",
                        certificates.list(request),
                        ListCertificatesReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void revokeCertificate(RevokeCertificateRequest request, StreamObserver<RevokeCertificateReply> client) {

        replies.answer(
                SecurityGrpc.getRevokeCertificateMethod(),
                request,
                client,
                caller -> certificates
                        .revoke(request)
                        .thenApply(serials -> RevokeCertificateReply.newBuilder()
                                .addAllSerials(serials)
                                .build()));
    }

    @Override
    public void rotateAuthority(RotateAuthorityRequest request, StreamObserver<RotateAuthorityReply> client) {
        replies.answer(
                SecurityGrpc.getRotateAuthorityMethod(),
                request,
                client,
                caller -> new CaRotation(authority, secrets)
                        .replace(request.getReplaces())
                        .thenApply(trust -> RotateAuthorityReply.newBuilder()
                                .setTrust(trust)
                                .build()));
    }

    @Override
    public void allowPlain(AllowPlainRequest request, StreamObserver<AllowPlainReply> client) {
        replies.answer(
                SecurityGrpc.getAllowPlainMethod(),
                request,
                client,
                caller -> authority
                        .allowPlain(request.getAllowed())
                        .thenApply(trust ->
                                AllowPlainReply.newBuilder().setTrust(trust).build()));
    }
}
