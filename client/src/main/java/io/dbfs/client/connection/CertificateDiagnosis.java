package io.dbfs.client.connection;

import io.dbfs.client.codec.SecurityCalls;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.TransportFailures;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * Determines whether a certificate problem makes the supernode appear unreachable. A failed handshake does not reveal
 * its cause.
 */
public final class CertificateDiagnosis {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private CertificateDiagnosis() {}

    /** Returns one line with the cause and the remedy, or nothing if certificates are not the cause. Blocks for some seconds. */
    public static Optional<String> explain(SecurityDirectory host, Role role, List<String> supernodes) {
        CertificateRenewal renewal =
                new CertificateRenewal(host, role, () -> supernodes, new SystemIdentity(), TIMEOUT);
        try {
            Credentials own = renewal.load();
            List<String> rejections = new ArrayList<>();
            if (!isAnyTrusted(own, supernodes, rejections)) {
                return rejections.stream().findFirst();
            }
            return explainStanding(renewal, own);
        } catch (IOException refused) {
            return Optional.ofNullable(refused.getMessage());
        }
    }

    private static Optional<String> explainStanding(CertificateRenewal renewal, Credentials own) throws IOException {
        String subject = "the certificate of " + own.identity();
        try {
            return renewal.recertify().certificate().equals(own.certificate())
                    ? Optional.empty()
                    : Optional.of(subject + " was not usable and has now been renewed; run the command again");
        } catch (FsException noLeader) {
            return renewal.isValid(own)
                    ? Optional.empty()
                    : Optional.of(subject + " "
                            + Certificates.describeInvalidity(
                                    own.certificate(), InstantSource.system().instant())
                            + "; it is renewed automatically when the supernode has a leader of release 0.3 or later");
        }
    }

    /** Whether a handshake without a client certificate succeeds with any process. Collects why others were rejected. */
    private static boolean isAnyTrusted(Credentials own, List<String> supernodes, List<String> rejections)
            throws IOException {
        try (Channels channels = new Channels(TransportSecurity.anonymous(own))) {
            Map<String, Future<?>> calls = new LinkedHashMap<>();
            for (String address : supernodes) {
                calls.put(address, SecurityCalls.probe(channels.control(address), TIMEOUT));
            }
            for (Map.Entry<String, Future<?>> call : calls.entrySet()) {
                Status status = statusOf(call.getValue());
                if (status.getCode() == Status.Code.PERMISSION_DENIED) {
                    return true;
                }
                TransportFailures.rejectedCertificate(status)
                        .ifPresent(
                                reason -> rejections.add(
                                        "the server at " + call.getKey() + " is not trusted: " + reason
                                                + "; check the address and the clocks, and use dbfs leave before joining another system"));
            }
            return false;
        }
    }

    private static Status statusOf(Future<?> call) {
        try {
            call.get();
            return Status.OK;
        } catch (ExecutionException e) {
            return Status.fromThrowable(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Status.CANCELLED;
        }
    }
}
