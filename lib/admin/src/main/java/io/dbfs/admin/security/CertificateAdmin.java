package io.dbfs.admin.security;

import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.security.Role;
import io.dbfs.proto.AllowPlainRequest;
import io.dbfs.proto.CertificateInfo;
import io.dbfs.proto.GetTrustRequest;
import io.dbfs.proto.LeaveSystemRequest;
import io.dbfs.proto.ListCertificatesReply;
import io.dbfs.proto.ListCertificatesRequest;
import io.dbfs.proto.RevokeCertificateRequest;
import io.dbfs.proto.RotateAuthorityRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.proto.Trust;
import java.util.ArrayList;
import java.util.List;

/** Lists and revokes certificates, and controls whether they are required. */
public record CertificateAdmin(SystemAccess access) {

    /** Returns the certificates that have not expired, by role and name. */
    public List<HostViews.Certificate> list() {
        return list(ListCertificatesRequest.newBuilder());
    }

    /** Returns the same as {@link #list()}, and the last certificate of each member whose certificates have all expired. */
    public List<HostViews.Certificate> listWithExpired() {
        return list(ListCertificatesRequest.newBuilder().setIncludeExpired(true));
    }

    private List<HostViews.Certificate> list(ListCertificatesRequest.Builder request) {
        List<CertificateInfo> found = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        do {
            ListCertificatesReply page = access.supernode(
                    SecurityGrpc.getListCertificatesMethod(),
                    request.setAfter(after).build());
            found.addAll(page.getCertificatesList());
            after = page.getNext();
        } while (!after.isEmpty());
        return found.stream().map(HostViews.Certificate::of).toList();
    }

    /** Revokes all certificates of a holder, and returns their number. */
    public int revoke(Role role, String name) {
        return access.supernode(
                        SecurityGrpc.getRevokeCertificateMethod(),
                        RevokeCertificateRequest.newBuilder()
                                .setRole(role.text())
                                .setName(name)
                                .build())
                .getSerialsCount();
    }

    /** Creates a new certificate authority, and returns the CAs that are trusted now. */
    public Trust rotate() {
        Trust before = access.supernode(SecurityGrpc.getGetTrustMethod(), GetTrustRequest.getDefaultInstance())
                .getTrust();
        return access.supernode(
                        SecurityGrpc.getRotateAuthorityMethod(),
                        RotateAuthorityRequest.newBuilder()
                                .setReplaces(before.getAuthorities(0))
                                .build())
                .getTrust();
    }

    /** Revokes all certificates of the caller. */
    public void leave() {
        access.supernode(SecurityGrpc.getLeaveMethod(), LeaveSystemRequest.getDefaultInstance());
    }

    /** Sets whether the system serves processes without certificates. */
    public void allowPlain(boolean allowed) {
        access.supernode(
                SecurityGrpc.getAllowPlainMethod(),
                AllowPlainRequest.newBuilder().setAllowed(allowed).build());
    }
}
