package io.dbfs.supernode.authority;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.Sha256;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.proto.AddAuthorityCommand;
import io.dbfs.proto.AllowPlainCommand;
import io.dbfs.proto.AuthorityRecord;
import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.SecurityOutcome;
import io.dbfs.proto.SecurityRecord;
import io.dbfs.proto.Trust;
import io.dbfs.supernode.group.SupernodeState;
import java.math.BigInteger;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The authority in the replicated state. The state machine decides who gets a certificate; only then the leader signs it, so that no
 * certificate exists that the state does not know. Thread-safe; futures fail as those of {@link SupernodeState}, and with EOPNOTSUPP if
 * the system runs without security.
 */
public final class SystemAuthority {
    /** Earlier CAs remain trusted for this long after their certificates have expired. */
    private static final Duration CLOCK_SKEW_MARGIN = Duration.ofDays(1);

    private final SupernodeState state;
    private final AuthorityKeys keys;
    private final InstantSource clock;
    private long scannedSecond;
    private List<Long> serialsWithoutExport = List.of();

    public SystemAuthority(SupernodeState state, AuthorityKeys keys, InstantSource clock) {
        this.state = state;
        this.keys = keys;
        this.clock = clock;
    }

    /** A new certificate chain, with the trust information for its owner. */
    public record Issued(PeerIdentity identity, List<ByteString> chain, Trust trust) {}

    /** Returns when a certificate that is issued now expires, in seconds since the epoch. */
    long expiry() {
        return clock.instant().plus(CertificateAuthority.LIFETIME).getEpochSecond();
    }

    /** Seconds since the epoch. */
    long now() {
        return clock.instant().getEpochSecond();
    }

    /** Proposes a command that requests a certificate, and signs the certificate if the state machine accepts it. */
    CompletableFuture<Issued> certify(PublicKey holder, SecurityCommand.Builder command) {
        return authorities()
                // Open the key first, so that a process that cannot sign does not consume a use of the token.
                .thenApply(authorities -> keys.open(authorities.getAuthorities(0)))
                .thenCompose(ready -> state.security(command))
                .thenCompose(allowed -> read(security -> sign(holder, allowed.getCertificate(), security)));
    }

    private Issued sign(PublicKey holder, CertificateRecord allowed, SecurityReader security) {
        SecurityRecord authorities = require(security);
        Role role = Role.of(allowed.getRole()).orElseThrow();
        PeerIdentity identity = new PeerIdentity(authorities.getSystem(), role, allowed.getName(), allowed.getExport());
        Instant expires = Instant.ofEpochSecond(allowed.getExpires());
        boolean isForSession =
                allowed.getExpires() - allowed.getIssued() <= CertificateRequests.CONSOLE_SESSION_LIFETIME.toSeconds();
        Duration lifetime = isForSession ? CertificateRequests.CONSOLE_SESSION_LIFETIME : CertificateAuthority.LIFETIME;
        X509Certificate certificate = keys.open(authorities.getAuthorities(0))
                .issue(holder, identity, BigInteger.valueOf(allowed.getSerial()), expires.minus(lifetime), lifetime);
        List<ByteString> chain = new ArrayList<>();
        chain.add(ByteString.copyFrom(Der.encode(certificate)));
        chain.addAll(path(authorities));
        return new Issued(identity, chain, trust(security));
    }

    /**
     * Returns the chain from the issuing CA to the oldest. Each is signed by its predecessor, and the oldest is
     * self-signed.
     */
    static List<ByteString> path(SecurityRecord authorities) {
        List<ByteString> path = new ArrayList<>();
        for (int i = 0; i < authorities.getAuthoritiesCount(); i++) {
            AuthorityRecord authority = authorities.getAuthorities(i);
            boolean last = i == authorities.getAuthoritiesCount() - 1
                    || authority.getByPredecessor().isEmpty();
            path.add(last ? authority.getCertificate() : authority.getByPredecessor());
            if (last) {
                break;
            }
        }
        return path;
    }

    /** Returns the CAs, with the issuing one first. */
    CompletableFuture<SecurityRecord> authorities() {
        return read(this::require);
    }

    /** The authorities of a state; EOPNOTSUPP, or EAGAIN while the first one has not been committed yet. */
    @CanIgnoreReturnValue
    SecurityRecord require(SecurityReader security) {
        return security.authorities()
                .orElseThrow(() -> keys.hasNewAuthority() && state.featureLevel() >= FeatureLevel.LOCAL_DECISIONS
                        ? new FsException(Errno.EAGAIN, "the CA of this system is being set up")
                        : new FsException(
                                Errno.EOPNOTSUPP,
                                "this system runs without security: it has no CA to issue certificates"));
    }

    /** Returns the current trust information. */
    public CompletableFuture<Trust> trust() {
        return read(this::trust);
    }

    /**
     * Returns the trust for storage nodes, which do not know exports. It lists the certificates of a removed export as revoked
     * until the export is created again, so that their capabilities cannot be used.
     */
    CompletableFuture<Trust> trustForNodes() {
        return read(security -> trust(security).toBuilder()
                .addAllRevokedSerials(serialsWithoutExport(security))
                .build());
    }

    /** Scans at most once per second, however many nodes ask. */
    private synchronized List<Long> serialsWithoutExport(SecurityReader security) {
        if (scannedSecond != now()) {
            scannedSecond = now();
            serialsWithoutExport = security.serialsWithoutExport();
        }
        return serialsWithoutExport;
    }

    Trust trust(SecurityReader security) {
        return trust(security, require(security), now());
    }

    static Trust trust(SecurityReader security, SecurityRecord authorities, long now) {
        return Trust.newBuilder()
                .setSystem(authorities.getSystem())
                .addAllAuthorities(authorities.getAuthoritiesList().stream()
                        .filter(authority -> authority.getTrustedUntil() == 0 || authority.getTrustedUntil() > now)
                        .map(AuthorityRecord::getCertificate)
                        .toList())
                .addAllRevokedSerials(security.revokedSerials())
                .setVersion(authorities.getTrustVersion())
                .setAllowsPlain(authorities.getAllowsPlain())
                .build();
    }

    /** Creates a new issuing CA; may fail with EBUSY. */
    CompletableFuture<Trust> rotate() {
        return authorities().thenCompose(this::rotate);
    }

    /** Replaces the CA that issues in this state. Fails with EBUSY if it has been replaced since. */
    CompletableFuture<Trust> rotate(SecurityRecord before) {
        CertificateAuthority current = keys.open(before.getAuthorities(0));
        CertificateAuthority successor = current.successor(clock.instant());
        byte[] byCurrent = Der.encode(current.certify(successor));
        AuthorityRecord.Builder record = keys.seal(successor).setByPredecessor(ByteString.copyFrom(byCurrent));
        return add(before, record, List.of(), /* allowsPlain= */ false).thenCompose(added -> trust());
    }

    /**
     * Adds an authority that was made outside of the state.
     *
     * @param issued certificates that it has issued
     * @param allowsPlain whether the system, if this is its first authority, still serves processes without certificates
     */
    CompletableFuture<SecurityOutcome> add(
            CertificateAuthority authority, List<X509Certificate> issued, boolean allowsPlain) {
        return read(SecurityReader::authorities)
                .thenCompose(before -> add(
                        before.orElse(SecurityRecord.newBuilder()
                                .setSystem(authority.system())
                                .build()),
                        keys.seal(authority),
                        issued,
                        allowsPlain));
    }

    private CompletableFuture<SecurityOutcome> add(
            SecurityRecord before,
            AuthorityRecord.Builder authority,
            List<X509Certificate> issued,
            boolean allowsPlain) {
        AddAuthorityCommand.Builder command = AddAuthorityCommand.newBuilder()
                .setSystem(before.getSystem())
                .setAuthority(authority)
                .setAllowsPlain(allowsPlain)
                .setPredecessorsUntil(expiry() + CLOCK_SKEW_MARGIN.toSeconds())
                .addAllIssued(issued.stream().map(SystemAuthority::record).toList());
        if (before.getAuthoritiesCount() > 0) {
            command.setPredecessor(before.getAuthorities(0).getKeyHash());
        }
        return state.security(SecurityCommand.newBuilder().setAddAuthority(command));
    }

    private static CertificateRecord record(X509Certificate issued) {
        PeerIdentity holder = Certificates.identity(issued)
                .orElseThrow(() -> new IllegalArgumentException("a certificate without a DBFS identity"));
        return CertificateRecord.newBuilder()
                .setSerial(issued.getSerialNumber().longValueExact())
                .setRole(holder.role().text())
                .setName(holder.name())
                .setKeyHash(keyHash(issued.getPublicKey()))
                .setIssued(issued.getNotAfter()
                        .toInstant()
                        .minus(CertificateAuthority.LIFETIME)
                        .getEpochSecond())
                .setExpires(issued.getNotAfter().toInstant().getEpochSecond())
                .build();
    }

    /** Returns the hash that identifies a public key in the state. */
    static ByteString keyHash(PublicKey key) {
        return ByteString.copyFrom(Sha256.of(key.getEncoded()));
    }

    /** Sets whether processes without certificates are served, and returns the new trust information. */
    CompletableFuture<Trust> allowPlain(boolean allowed) {
        return state.security(SecurityCommand.newBuilder()
                        .setAllowPlain(AllowPlainCommand.newBuilder().setAllowed(allowed)))
                .thenCompose(done -> trust());
    }

    /** The feature level of the replicated state. */
    int featureLevel() {
        return state.featureLevel();
    }

    /** Applies a command that issues no certificate. */
    CompletableFuture<SecurityOutcome> apply(SecurityCommand.Builder command) {
        return state.security(command);
    }

    /** Reads a state that includes all acknowledged changes. */
    <R> CompletableFuture<R> read(Function<SecurityReader, R> question) {
        return state.read(names -> question.apply(names.security()));
    }
}
