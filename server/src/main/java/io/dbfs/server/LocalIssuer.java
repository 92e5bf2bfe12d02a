package io.dbfs.server;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.GetTrustRequest;
import io.dbfs.proto.JoinSystemReply;
import io.dbfs.proto.JoinSystemRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.proto.Trust;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.supernode.authority.AuthorityFiles;
import io.dbfs.supernode.authority.CertificateAuthority;
import io.dbfs.supernode.authority.NewSystem;
import java.io.IOException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and replaces the CA and the server certificates of {@code dbfs up}. It calls the supernode as the system's
 * owner, so unlike an ordinary renewal it also works if a certificate is expired, revoked or lost. Not thread-safe.
 */
final class LocalIssuer {
    private static final Logger LOG = LoggerFactory.getLogger(LocalIssuer.class);
    private static final List<Role> ROLES = List.of(Role.SUPERNODE, Role.NODE);
    private static final Duration REMAINING_MIN = CertificateAuthority.LIFETIME.dividedBy(3);

    private final SecurityDirectory directory;
    private final AuthorityFiles authority;
    private final GroupCalls supernode;
    private final InstantSource clock;
    private boolean isNewSystem;

    LocalIssuer(SecurityDirectory directory, GroupCalls supernode, InstantSource clock) {
        this.directory = directory;
        this.authority = new AuthorityFiles(directory.of(Role.SUPERNODE));
        this.supernode = supernode;
        this.clock = clock;
    }

    /** Creates the first CA and its certificates, unless that has been done. The replicated state must not have a CA. */
    void initialize() throws IOException {
        isNewSystem = true;
        if (!authority.isPending() || NewSystem.wasInterrupted(directory)) {
            createAll();
        }
    }

    /**
     * Replaces whatever is missing, invalid or about to expire.
     *
     * @return false if the supernode has yet to adopt a new CA; call again soon
     * @throws FsException if the supernode refuses or does not respond
     */
    boolean update() throws IOException {
        // Checked first, because the supernode deletes the pending CA after adding it to the state.
        boolean isPending = authority.isPending();
        Optional<Trust> trust = trust();
        if (trust.isEmpty()) {
            // Until the upgrade is finalized, the state of feature level 0 cannot store a CA.
            boolean canAdopt = isNewSystem || featureLevel() >= FeatureLevel.LOCAL_DECISIONS;
            if (!isPending || (!canAdopt && !ROLES.stream().allMatch(this::hasCurrentCertificate))) {
                createAll();
            }
            return !canAdopt;
        }
        return !isPending && update(trust.get());
    }

    private boolean update(Trust trust) throws IOException {
        X509Certificate issuer = Certificates.decode(trust.getAuthoritiesList()).get(0);
        if (!authority.hasGroupKey() || expiresSoon(issuer)) {
            LOG.warn("replacing the CA, which has expired or lost its key; existing user tokens must be created again");
            authority.found(CertificateAuthority.create(trust.getSystem(), clock.instant()), List.of());
            return false;
        }
        for (Role role : ROLES) {
            Optional<Credentials> stored = load(role).filter(this::isCurrent);
            Credentials updated = stored.isPresent() && isTrusted(stored.get().withTrust(trust))
                    ? stored.get().withTrust(trust)
                    : join(role);
            if (!stored.equals(Optional.of(updated))) {
                updated.store(directory.of(role));
            }
        }
        return true;
    }

    private void createAll() throws IOException {
        NewSystem.found(List.of(new NewSystem.Host(directory, newName(), ROLES)), clock.instant());
        LOG.info("created a CA and certificates in {}", directory.path());
    }

    /** A name stays taken while its certificate is valid, so each replacement gets a new one. */
    private String newName() {
        return "up-" + clock.millis();
    }

    private Optional<Credentials> load(Role role) {
        try {
            return Optional.of(Credentials.load(directory.of(role)));
        } catch (IOException e) {
            LOG.info("the {} certificate cannot be read and will be replaced: {}", role.text(), e.toString());
            return Optional.empty();
        }
    }

    private boolean hasCurrentCertificate(Role role) {
        return load(role).filter(this::isCurrent).isPresent();
    }

    private boolean isCurrent(Credentials credentials) {
        X509Certificate own = credentials.chain().get(0);
        return !own.getNotBefore().toInstant().isAfter(clock.instant()) && !expiresSoon(own);
    }

    private boolean expiresSoon(X509Certificate certificate) {
        Instant expiry = certificate.getNotAfter().toInstant();
        return expiry.isBefore(clock.instant().plus(REMAINING_MIN));
    }

    private static boolean isTrusted(Credentials credentials) {
        X509Certificate own = credentials.chain().get(0);
        return own.getIssuerX500Principal()
                        .equals(credentials.authorities().get(0).getSubjectX500Principal())
                && !credentials.revoked().contains(own.getSerialNumber());
    }

    private Credentials join(Role role) throws IOException {
        String token = supernode
                .call(
                        SecurityGrpc.getCreateTokenMethod(),
                        CreateTokenRequest.newBuilder().addRoles(role.text()).build())
                .getToken();
        KeyPair keys = Certificates.newKeys();
        JoinSystemRequest request = JoinSystemRequest.newBuilder()
                .setSecret(JoinToken.parse(token).secret())
                .setRole(role.text())
                .setName(newName())
                .setPublicKey(ByteString.copyFrom(keys.getPublic().getEncoded()))
                .build();
        JoinSystemReply reply = supernode.call(SecurityGrpc.getJoinMethod(), request);
        LOG.info("issued a new {} certificate", role.text());
        return Credentials.of(keys.getPrivate(), reply.getChainList(), reply.getTrust());
    }

    /** Empty if the replicated state has no CA. */
    private Optional<Trust> trust() {
        try {
            return Optional.of(supernode
                    .call(SecurityGrpc.getGetTrustMethod(), GetTrustRequest.getDefaultInstance())
                    .getTrust());
        } catch (FsException e) {
            if (e.errno() == Errno.EOPNOTSUPP) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private int featureLevel() {
        return supernode
                .call(RegistryGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance())
                .getFeatureLevel();
    }
}
