package io.dbfs.supernode.health;

import com.google.protobuf.ByteString;
import io.dbfs.common.HealthCode;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.CertificateRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds administrator and client certificates whose renewal is overdue. Their holders are not processes that report to the
 * supernode, so only the records of the CA show this. Thread-safe.
 */
final class UnrenewedCertificates {
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(10);
    private static final int FOUND_MAX = 100;

    private Instant scanned = Instant.EPOCH;
    private List<CertificateRecord> found = List.of();

    /** Returns the newest certificate of each such holder, as of the last scan. */
    synchronized List<CertificateRecord> find(SecurityReader security, Instant now) {
        if (Duration.between(scanned, now).abs().compareTo(SCAN_INTERVAL) >= 0) {
            List<CertificateRecord> overdue = new ArrayList<>();
            scan(security, Role.ADMIN, now, overdue);
            scan(security, Role.CLIENT, now, overdue);
            found = List.copyOf(overdue);
            scanned = now;
        }
        return found;
    }

    private static void scan(SecurityReader security, Role role, Instant now, List<CertificateRecord> overdue) {
        ByteString prefix = SecurityTables.identity(role.text(), "");
        long limit = now.plus(ProcessRules.CERTIFICATE_MIN).getEpochSecond();
        security.identitiesAfter(prefix, (key, identity) -> {
            if (!key.startsWith(prefix) || overdue.size() >= FOUND_MAX) {
                return false;
            }
            CertificateRecord newest = identity.getCertificates(identity.getCertificatesCount() - 1);
            // The key of a console session is discarded when the session ends.
            if (!newest.getRevoked()
                    && newest.getExpires() < limit
                    && !newest.getName().startsWith(PeerIdentity.CONSOLE_SESSION_PREFIX)) {
                overdue.add(newest);
            }
            return true;
        });
    }

    static void check(HealthInputs system, Consumer<Finding> found) {
        for (CertificateRecord certificate : system.unrenewed()) {
            found.accept(new Finding(
                    HealthCode.CERTIFICATE_NOT_RENEWED,
                    certificate.getRole() + "/" + certificate.getName(),
                    "valid until " + Instant.ofEpochSecond(certificate.getExpires())));
        }
    }
}
