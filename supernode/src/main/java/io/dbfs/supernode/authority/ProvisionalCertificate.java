package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.proto.SecurityRecord;
import io.dbfs.supernode.group.SupernodeState;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a supernode process able to reach its peers when its certificate is not valid. Renewal needs a leader, and an election
 * needs valid certificates, so the process signs a short-lived one with the CA in its own replica. The leader replaces it with a
 * regular certificate after the election. Not thread-safe.
 */
public final class ProvisionalCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(ProvisionalCertificate.class);
    private static final Duration LIFETIME = Duration.ofDays(1);
    private static final Duration REMAINING_MIN = Duration.ofHours(1);

    private final SupernodeState state;
    private final AuthorityKeys keys;
    private final Path directory;
    private final TransportSecurity security;
    private final InstantSource clock;
    private String lastProblem = "";

    /** Whether this replica started without the CA, and has not stored it since. */
    private volatile boolean awaitsAuthority;

    /** @param directory contains the credentials that {@code security} uses */
    public ProvisionalCertificate(
            SupernodeState state, AuthorityKeys keys, Path directory, TransportSecurity security, InstantSource clock) {
        this.state = state;
        this.keys = keys;
        this.directory = directory;
        this.security = security;
        this.clock = clock;
        this.awaitsAuthority = !hasAuthority();
    }

    /** Called about once a second. */
    public void tick() {
        if (awaitsAuthority && hasAuthority()) {
            awaitsAuthority = false;
            storeAuthority();
        }
        if (security.certificate().filter(this::isNeededFor).isEmpty()) {
            return;
        }
        try {
            Credentials current = Credentials.load(directory);
            Optional<SecurityRecord> authorities =
                    state.readHere(names -> names.security().authorities());
            if (isNeededFor(current.certificate()) && authorities.isPresent()) {
                extend(current, authorities.get()).store(directory);
                LOG.info("issued a provisional certificate for {}, which the leader will replace", current.identity());
            }
        } catch (IOException | FsException | NotLeaderException e) {
            if (!e.toString().equals(lastProblem)) {
                lastProblem = e.toString();
                LOG.warn("the certificate in {} is not valid and cannot be extended: {}", directory, e.getMessage());
            }
        }
    }

    private boolean hasAuthority() {
        try {
            return state.readHere(names -> names.security().authorities()).isPresent();
        } catch (NotLeaderException closed) {
            // The replica is being opened again.
            return false;
        }
    }

    /**
     * Without a leader, a restarted replica has only the state of its last Raft snapshot, and a new one has none for a
     * minute.
     */
    private void storeAuthority() {
        CompletableFuture<Void> _ = state.snapshot().whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.debug("the Raft snapshot with the CA will be retried: {}", failure.toString());
                awaitsAuthority = true;
            }
        });
    }

    private boolean isNeededFor(X509Certificate own) {
        Instant now = clock.instant();
        return !Certificates.isValidAt(own, now) || !Certificates.isValidAt(own, now.plus(REMAINING_MIN));
    }

    private Credentials extend(Credentials current, SecurityRecord authorities) throws IOException {
        Instant now = clock.instant();
        X509Certificate own = keys.open(authorities.getAuthorities(0))
                .issue(
                        current.certificate().getPublicKey(),
                        current.identity(),
                        Certificates.provisionalSerial(current.certificate(), now),
                        now,
                        LIFETIME);
        List<ByteString> chain = new ArrayList<>();
        chain.add(ByteString.copyFrom(Der.encode(own)));
        chain.addAll(SystemAuthority.path(authorities));
        return new Credentials(
                current.key(),
                Certificates.decode(chain),
                current.authorities(),
                current.revoked(),
                current.allowsPlain());
    }
}
