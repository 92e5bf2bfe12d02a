package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.SecurityRecord;
import java.io.IOException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Gives a host that has lost its certificates new ones, from the certificate authority in a backup. */
public record RestoredCertificates(SecurityReader security, ByteString groupKey) {
    /** The certificate is issued as if it were this old, so that its server renews it at once and the system records the new key. */
    private static final Duration AGE = Duration.ofDays(80);

    /**
     * Stores a certificate for a member that the backup knows.
     *
     * @throws IOException if it knows no such member
     */
    public void issue(SecurityDirectory host, Role role, String name, Instant now) throws IOException {
        List<CertificateRecord> records = security.certificates(role.text(), name);
        if (records.isEmpty() || records.get(records.size() - 1).getRevoked()) {
            throw new IOException("the backup knows no " + role.text() + " named " + name
                    + "; give the name that this host had with --name");
        }
        SecurityRecord authorities = security.authorities().orElseThrow();
        CertificateAuthority authority =
                AuthorityKeys.open(new GroupKey(groupKey.toByteArray()), authorities.getAuthorities(0));
        KeyPair keys = Certificates.newKeys();
        X509Certificate own = authority.issue(
                keys.getPublic(),
                new PeerIdentity(authorities.getSystem(), role, name),
                records.get(records.size() - 1).getSerial(),
                now.minus(AGE));
        List<ByteString> chain = new ArrayList<>(List.of(ByteString.copyFrom(Der.encode(own))));
        chain.addAll(SystemAuthority.path(authorities));
        Credentials.of(keys.getPrivate(), chain, SystemAuthority.trust(security, authorities, now.getEpochSecond()))
                .store(host.of(role));
    }
}
