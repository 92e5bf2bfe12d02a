package io.dbfs.cli.host;

import com.google.protobuf.ByteString;
import io.dbfs.client.codec.RemoteCall;
import io.dbfs.client.connection.GroupCalls;
import io.dbfs.common.security.Role;
import io.dbfs.proto.CertificateInfo;
import io.dbfs.proto.ListCertificatesReply;
import io.dbfs.proto.ListCertificatesRequest;
import io.dbfs.proto.RevokeCertificateReply;
import io.dbfs.proto.RevokeCertificateRequest;
import io.dbfs.proto.RotateAuthorityReply;
import io.dbfs.proto.RotateAuthorityRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.proto.Trust;
import java.util.ArrayList;
import java.util.List;

/** A system's certificates. */
record CertificateCalls(GroupCalls supernode) {

    /** Those that have not expired, by role and name, and optionally the last one of each member whose certificates have. */
    List<CertificateInfo> list(boolean includeExpired) {
        List<CertificateInfo> found = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        do {
            ListCertificatesReply page = supernode.call(RemoteCall.of(
                    SecurityGrpc.getListCertificatesMethod(),
                    ListCertificatesRequest.newBuilder()
                            .setAfter(after)
                            .setIncludeExpired(includeExpired)
                            .build(),
                    ListCertificatesReply::getRefusal));
            found.addAll(page.getCertificatesList());
            after = page.getNext();
        } while (!after.isEmpty());
        return found;
    }

    /** Revokes all certificates of somebody; returns how many. */
    int revoke(Role role, String name) {
        return supernode
                .call(RemoteCall.of(
                        SecurityGrpc.getRevokeCertificateMethod(),
                        RevokeCertificateRequest.newBuilder()
                                .setRole(role.text())
                                .setName(name)
                                .build(),
                        RevokeCertificateReply::getRefusal))
                .getSerialsCount();
    }

    /** Makes a new authority; returns whom to trust now. */
    Trust rotate() {
        return supernode
                .call(RemoteCall.of(
                        SecurityGrpc.getRotateAuthorityMethod(),
                        RotateAuthorityRequest.getDefaultInstance(),
                        RotateAuthorityReply::getRefusal))
                .getTrust();
    }
}
