package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.names.system.Retention;
import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.RemoveExpiredCommand;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.supernode.authority.AuthorityFiles.Founded;
import io.dbfs.supernode.group.SupernodeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the CA on the leader: imports a new one from its files, rotates it before it expires, removes expired
 * records, and rotates capability keys. {@link #tick} is called by one thread.
 */
public final class AuthorityUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(AuthorityUpkeep.class);
    private static final long EXPIRY_INTERVAL_SECONDS = 3600;
    /** Identities that one command removes; the others follow with the next. */
    private static final int REMOVED_MAX = 1000;

    private final SupernodeState state;
    private final SystemAuthority authority;
    private final Optional<AuthorityFiles> files;
    private final SharedSecrets secrets;
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);
    private long expirySeconds;
    private String lastProblem = "";

    /** @param files of this process; empty if it has no directory for them */
    public AuthorityUpkeep(
            SupernodeState state, SystemAuthority authority, Optional<AuthorityFiles> files, SharedSecrets secrets) {
        this.state = state;
        this.authority = authority;
        this.files = files;
        this.secrets = secrets;
    }

    /** Called about once a second, whether this process leads or not. */
    public void tick() {
        if (!work.isDone() || state.featureLevel() < FeatureLevel.LOCAL_DECISIONS) {
            return;
        }
        CompletableFuture<Void> begun = state.leads()
                ? adopt().thenCompose(adopted -> removeExpired())
                        .thenCompose(removed -> rotateSecrets())
                        .thenCompose(rotated -> rotateAuthority())
                : forgetAdopted();
        work = begun.handle((done, failure) -> {
            report(failure);
            return null;
        });
    }

    /** The same problem is logged once, and not each second. */
    private void report(@Nullable Throwable failure) {
        String problem = failure == null ? "" : failure.toString();
        if (!problem.isEmpty() && !problem.equals(lastProblem)) {
            LOG.error("certificate authority maintenance failed and will be retried: {}", problem);
        }
        lastProblem = problem;
    }

    private CompletableFuture<Void> adopt() {
        try {
            Optional<Founded> founded =
                    files.isEmpty() ? Optional.empty() : files.get().founded();
            if (founded.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            CertificateAuthority added = founded.get().authority();
            return authority
                    .add(added, founded.get().issued(), founded.get().allowsPlain())
                    .thenAccept(done -> {
                        deleteFounded();
                        LOG.info("certificate authority of system {} is in the replicated state", added.system());
                    });
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void deleteFounded() {
        try {
            files.orElseThrow().deleteFounded();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Another process had the same files, and has taken the authority into the state. */
    private CompletableFuture<Void> forgetAdopted() {
        try {
            Optional<Founded> founded =
                    files.isEmpty() ? Optional.empty() : files.get().founded();
            if (founded.isPresent() && isInState(founded.get().authority())) {
                deleteFounded();
            }
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        } catch (NotLeaderException closed) {
            // The replica is being opened again.
            return CompletableFuture.completedFuture(null);
        }
    }

    private boolean isInState(CertificateAuthority found) {
        ByteString hash = SystemAuthority.keyHash(found.certificate().getPublicKey());
        return state.readHere(names -> names.security().authorities()).stream()
                .flatMap(record -> record.getAuthoritiesList().stream())
                .anyMatch(record -> record.getKeyHash().equals(hash));
    }

    private CompletableFuture<Void> removeExpired() {
        long now = authority.now();
        if (Math.abs(now - expirySeconds) < EXPIRY_INTERVAL_SECONDS) {
            return CompletableFuture.completedFuture(null);
        }
        RemoveExpiredCommand.Builder command = RemoveExpiredCommand.newBuilder();
        boolean due = state.readHere(names -> findExpired(
                names.security(), new Retention(now, TimeUnit.NANOSECONDS.toSeconds(names.elapsedNanos())), command));
        if (command.getIdentitiesCount() < REMOVED_MAX) {
            expirySeconds = now;
        }
        return due
                ? authority
                        .apply(SecurityCommand.newBuilder().setRemoveExpired(command))
                        .thenAccept(done -> {})
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> rotateSecrets() {
        return state.readHere(names -> secrets.rotation(names.security()))
                .map(command -> authority.apply(command).thenAccept(done -> {}))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> rotateAuthority() {
        boolean due = state.readHere(names -> names.security().authorities())
                .map(record -> Der.certificate(record.getAuthorities(0).getCertificate()))
                .filter(issuer -> CertificateAuthority.isDueForRotation(issuer, Instant.ofEpochSecond(authority.now())))
                .isPresent();
        return due
                ? authority.rotate().thenAccept(trust -> LOG.info("replaced the CA of system {}", trust.getSystem()))
                : CompletableFuture.completedFuture(null);
    }

    /** Returns whether any expired record was found. */
    private boolean findExpired(SecurityReader security, Retention retention, RemoveExpiredCommand.Builder command) {
        security.tokens().stream()
                .filter(retention::isOver)
                .forEach(token -> command.addTokens(SecurityTables.tokenId(token.getSecretHash())));
        security.identitiesAfter(ByteString.EMPTY, (key, identity) -> {
            if (canShorten(identity.getCertificatesList(), retention)) {
                command.addIdentities(key.toStringUtf8());
            }
            return command.getIdentitiesCount() < REMOVED_MAX;
        });
        return command.getTokensCount() + command.getIdentitiesCount() > 0;
    }

    /** Below feature level 2, the state machine would also delete the expired record that a member needs in order to return. */
    private boolean canShorten(List<CertificateRecord> certificates, Retention retention) {
        return retention.kept(certificates).size() < certificates.size()
                && (state.featureLevel() >= FeatureLevel.RELEASE_0_3
                        || certificates.get(certificates.size() - 1).getExpires() > retention.now());
    }
}
