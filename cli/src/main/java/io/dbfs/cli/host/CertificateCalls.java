package io.dbfs.cli.host;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.Role;
import io.dbfs.proto.CertificateInfo;
import io.dbfs.proto.ListCertificatesReply;
import io.dbfs.proto.ListCertificatesRequest;
import io.dbfs.proto.RevokeCertificateRequest;
import io.dbfs.proto.RotateAuthorityRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.proto.Trust;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.ArrayList;
import java.util.List;

/** A system's certificates. */
record CertificateCalls(GroupCalls supernode) {

    /** Those that have not expired, by role and name, and optionally the last one of each member whose certificates have. */
    List<CertificateInfo> list(boolean includeExpired) {
        List<CertificateInfo> found = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        do {
            ListCertificatesReply page = supernode.call(
                    SecurityGrpc.getListCertificatesMethod(),
                    ListCertificatesRequest.newBuilder()
                            .setAfter(after)
                            .setIncludeExpired(includeExpired)
                            .build());
            found.addAll(page.getCertificatesList());
            after = page.getNext();
        } while (!after.isEmpty());
        return found;
    }

    /** Revokes all certificates of somebody; returns how many. */
    int revoke(Role role, String name) {
        return supernode
                .call(
                        SecurityGrpc.getRevokeCertificateMethod(),
                        RevokeCertificateRequest.newBuilder()
                                .setRole(role.text())
                                .setName(name)
                                .build())
                .getSerialsCount();
    }

    /** Makes a new authority; returns whom to trust now. */
    Trust rotate() {
        return supernode
                .call(SecurityGrpc.getRotateAuthorityMethod(), RotateAuthorityRequest.getDefaultInstance())
                .getTrust();
    }
}
