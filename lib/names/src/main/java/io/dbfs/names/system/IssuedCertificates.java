package io.dbfs.names.system;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.CertifyAgainCommand;
import io.dbfs.proto.IdentityRecord;
import io.dbfs.proto.SecurityRecord;
import java.util.List;
import java.util.Optional;

/**
 * Records the certificates of each identity. They all descend from one join, and the name is taken until they are
 * revoked.
 */
final class IssuedCertificates {
    /** The limit on unexpired certificates per identity, so that constant renewals cannot fill the state. */
    private static final int CERTIFICATES_MAX = 100;
    /** A renewal with the same key within this time is a retry, and gets the same certificate. */
    private static final long RETRY_SECONDS = 3600;

    private IssuedCertificates() {}

    private static IdentityRecord identity(Transaction state, String role, String name) {
        return SecurityTables.IDENTITIES
                .get(state, SecurityTables.identity(role, name))
                .orElse(IdentityRecord.getDefaultInstance());
    }

    /** Returns the certificates that are neither revoked nor expired, the newest last. */
    static List<CertificateRecord> live(Transaction state, String role, String name) {
        long now = SecurityCommands.now(state);
        return identity(state, role, name).getCertificatesList().stream()
                .filter(certificate -> !certificate.getRevoked() && certificate.getExpires() > now)
                .toList();
    }

    /** The certificates that hold the identity's name and can be revoked, the newest last. */
    private static List<CertificateRecord> held(Transaction state, String role, String name) {
        return Retention.applies(state.at())
                ? identity(state, role, name).getCertificatesList().stream()
                        .filter(certificate -> !certificate.getRevoked())
                        .toList()
                : live(state, role, name);
    }

    /** Records a certificate. */
    static void add(Transaction state, CertificateRecord certificate) {
        long expiresElapsed =
                Retention.applies(state.at()) ? Retention.at(state.at()).toElapsed(certificate.getExpires()) : 0;
        IdentityRecord before = identity(state, certificate.getRole(), certificate.getName());
        SecurityTables.IDENTITIES.put(
                state,
                SecurityTables.identity(certificate.getRole(), certificate.getName()),
                before.toBuilder()
                        .addCertificates(certificate.toBuilder().setExpiresElapsed(expiresElapsed))
                        .build());
    }

    /** Fails with EEXIST if the name is taken, so that the holder of a token cannot replace a running process. */
    static void requireFree(Transaction state, String role, String name) {
        if (!held(state, role, name).isEmpty()) {
            throw new FsException(
                    Errno.EEXIST,
                    "the name of " + role + " " + name
                            + " is taken (expected: another name, or first: dbfs cert revoke " + role + "/" + name
                            + ")");
        }
    }

    /**
     * Records a certificate with the next serial number. Fails with EBUSY if its identity has too many, and with EACCES
     * if the key was revoked and may thus be compromised.
     */
    static CertificateRecord issue(Transaction state, CertificateRecord.Builder certificate) {
        SecurityRecord authorities = Authorities.require(state);
        List<CertificateRecord> all =
                identity(state, certificate.getRole(), certificate.getName()).getCertificatesList();
        String owner = certificate.getRole() + " " + certificate.getName();
        long now = SecurityCommands.now(state);
        long unexpired = all.stream()
                .filter(old -> !Retention.applies(state.at()) || old.getExpires() > now)
                .count();
        if (unexpired >= CERTIFICATES_MAX) {
            throw new FsException(
                    Errno.EBUSY,
                    owner + " has " + unexpired + " unexpired certificates (expected: fewer than " + CERTIFICATES_MAX
                            + ")");
        }
        if (all.stream().anyMatch(old -> old.getRevoked() && old.getKeyHash().equals(certificate.getKeyHash()))) {
            throw FsException.revokedKey("this key of " + owner + " " + Refusals.REVOKED_KEY);
        }
        CertificateRecord issued = certificate
                .setSerial(authorities.getLastSerial() + 1)
                .setIssued(now)
                .build();
        SecurityTables.SECURITY.put(
                state, authorities.toBuilder().setLastSerial(issued.getSerial()).build());
        add(state, issued);
        return issued;
    }

    static CertificateRecord renew(Transaction state, CertifyAgainCommand command) {
        List<CertificateRecord> held = held(state, command.getRole(), command.getName());
        boolean hasNewestKey =
                !held.isEmpty() && held.get(held.size() - 1).getKeyHash().equals(command.getKeyHash());
        if (!hasNewestKey && live(state, command.getRole(), command.getName()).isEmpty()) {
            throw new FsException(
                    Errno.EACCES,
                    command.getRole() + " " + command.getName()
                            + " has no valid certificate: all are revoked or expired (join again)");
        }
        CertificateRecord newest = held.get(held.size() - 1);
        if (isRetry(state, newest, command)) {
            return newest;
        }
        return issue(
                state,
                CertificateRecord.newBuilder()
                        .setRole(command.getRole())
                        .setName(command.getName())
                        .setKeyHash(command.getKeyHash())
                        .setExpires(command.getExpires())
                        .setToken(newest.getToken())
                        .setExport(newest.getExport()));
    }

    private static boolean isRetry(Transaction state, CertificateRecord newest, CertifyAgainCommand command) {
        boolean isFromTheFuture = Retention.applies(state.at()) && newest.getExpires() > command.getExpires();
        return !isFromTheFuture
                && newest.getKeyHash().equals(command.getKeyHash())
                && newest.getIssued() > SecurityCommands.now(state) - RETRY_SECONDS
                && newest.getSerial()
                        >= Authorities.require(state).getAuthorities(0).getFirstSerial();
    }

    /** The newest live certificate of an identity if it is for this key. */
    static Optional<CertificateRecord> ofKey(Transaction state, String role, String name, ByteString keyHash) {
        List<CertificateRecord> live = live(state, role, name);
        return live.stream()
                .filter(certificate -> certificate.getKeyHash().equals(keyHash))
                .reduce((older, newer) -> newer);
    }

    /** Revokes all certificates of an identity, and returns their serial numbers; ENOENT if there is none. */
    static List<Long> revoke(Transaction state, String role, String name) {
        List<Long> revoked = held(state, role, name).stream()
                .map(CertificateRecord::getSerial)
                .toList();
        if (revoked.isEmpty()) {
            throw new FsException(
                    Errno.ENOENT, role + " " + name + " has no valid certificate: all are revoked or expired");
        }
        IdentityRecord.Builder after = IdentityRecord.newBuilder();
        for (CertificateRecord certificate : identity(state, role, name).getCertificatesList()) {
            boolean now = revoked.contains(certificate.getSerial());
            after.addCertificates(certificate.toBuilder().setRevoked(now || certificate.getRevoked()));
        }
        revoked.forEach(serial -> SecurityTables.REVOKED.add(state, serial));
        SecurityTables.IDENTITIES.put(state, SecurityTables.identity(role, name), after.build());
        Authorities.changeTrust(state);
        return revoked;
    }

    /** Forgets the certificates of an identity that are no longer needed. Returns whether a revoked one was among them. */
    static boolean removeExpired(Transaction state, ByteString key, long now) {
        List<CertificateRecord> all = SecurityTables.IDENTITIES
                .get(state, key)
                .orElse(IdentityRecord.getDefaultInstance())
                .getCertificatesList();
        List<CertificateRecord> kept = Retention.applies(state.at())
                ? Retention.at(state.at()).kept(all)
                : all.stream()
                        .filter(certificate -> certificate.getExpires() > now)
                        .toList();
        boolean revoked = false;
        for (CertificateRecord certificate : all) {
            if (certificate.getRevoked() && !kept.contains(certificate)) {
                SecurityTables.REVOKED.remove(state, certificate.getSerial());
                revoked = true;
            }
        }
        if (kept.isEmpty()) {
            SecurityTables.IDENTITIES.delete(state, key);
        } else {
            SecurityTables.IDENTITIES.put(
                    state,
                    key,
                    IdentityRecord.newBuilder().addAllCertificates(kept).build());
        }
        return revoked;
    }
}
