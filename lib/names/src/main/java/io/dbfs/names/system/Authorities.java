package io.dbfs.names.system;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.AddAuthorityCommand;
import io.dbfs.proto.AuthorityRecord;
import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.SecurityRecord;
import java.util.List;

/**
 * Maintains the list of certificate authorities (CAs). The first one issues certificates, and the others are trusted
 * for a limited time.
 */
final class Authorities {
    /** Every process keeps them all, and every handshake carries their chain. */
    private static final int AUTHORITIES_MAX = 8;

    private Authorities() {}

    static void add(Transaction state, AddAuthorityCommand command) {
        SecurityRecord stored = SecurityTables.SECURITY.get(state).orElse(SecurityRecord.getDefaultInstance());
        ByteString added = command.getAuthority().getKeyHash();
        if (stored.getAuthoritiesList().stream()
                .anyMatch(known -> known.getKeyHash().equals(added))) {
            return;
        }
        SecurityRecord before = withRoom(state, stored);
        requireSuccessor(before, command);
        long serial = before.getLastSerial();
        for (CertificateRecord issued : command.getIssuedList()) {
            // Serial numbers of earlier authorities may be revoked.
            if (issued.getSerial() <= before.getLastSerial()) {
                throw new FsException(
                        Errno.EINVAL,
                        "certificate " + issued.getSerial() + " of the new CA (expected: serial numbers above "
                                + before.getLastSerial() + ")");
            }
            serial = Math.max(serial, issued.getSerial());
            IssuedCertificates.add(state, issued);
        }
        SecurityRecord.Builder after = before.toBuilder()
                .setSystem(command.getSystem())
                .setLastSerial(serial)
                .setTrustVersion(before.getTrustVersion() + 1)
                .setAllowsPlain(before.getAuthoritiesCount() == 0 ? command.getAllowsPlain() : before.getAllowsPlain())
                .clearAuthorities()
                .addAuthorities(command.getAuthority().toBuilder().setFirstSerial(before.getLastSerial() + 1));
        for (AuthorityRecord earlier : before.getAuthoritiesList()) {
            after.addAuthorities(
                    earlier.getTrustedUntil() == 0
                            ? earlier.toBuilder().setTrustedUntil(command.getPredecessorsUntil())
                            : earlier.toBuilder());
        }
        SecurityTables.SECURITY.put(state, after.build());
    }

    /** Retired CAs link certificate chains to the CAs that offline hosts trust, so one is only removed to make room. */
    private static SecurityRecord withRoom(Transaction state, SecurityRecord before) {
        int oldest = AUTHORITIES_MAX - 1;
        boolean isDropped = Retention.applies(state.at())
                && before.getAuthoritiesCount() == AUTHORITIES_MAX
                && before.getAuthorities(oldest).getTrustedUntil() <= SecurityCommands.now(state);
        return isDropped ? before.toBuilder().removeAuthorities(oldest).build() : before;
    }

    private static void requireSuccessor(SecurityRecord before, AddAuthorityCommand command) {
        if (before.getAuthoritiesCount() == 0) {
            return;
        }
        if (!before.getSystem().equals(command.getSystem())) {
            throw new FsException(
                    Errno.EINVAL, "CA of system " + command.getSystem() + " (expected: of " + before.getSystem() + ")");
        }
        if (before.getAuthoritiesCount() >= AUTHORITIES_MAX) {
            throw new FsException(
                    Errno.EBUSY,
                    before.getAuthoritiesCount() + " CAs are trusted (expected: fewer than " + AUTHORITIES_MAX
                            + "; the oldest is removed when its certificates have expired)");
        }
        if (!before.getAuthorities(0).getKeyHash().equals(command.getPredecessor())) {
            throw new FsException(Errno.EBUSY, "another CA was added at the same time");
        }
    }

    /** The authorities, which a system without security does not have: EOPNOTSUPP. */
    static SecurityRecord require(Transaction state) {
        return SecurityTables.SECURITY
                .get(state)
                .orElseThrow(() -> new FsException(Errno.EOPNOTSUPP, "this system runs without security"));
    }

    /** Signals to all processes that they must reload the trust information. */
    static void changeTrust(Transaction state) {
        SecurityRecord before = require(state);
        SecurityTables.SECURITY.put(
                state,
                before.toBuilder().setTrustVersion(before.getTrustVersion() + 1).build());
    }

    /** Sets whether processes without certificates are served. */
    static void allowPlain(Transaction state, boolean allowed) {
        SecurityRecord before = require(state);
        if (before.getAllowsPlain() != allowed) {
            SecurityTables.SECURITY.put(
                    state, before.toBuilder().setAllowsPlain(allowed).build());
            changeTrust(state);
        }
    }

    /**
     * Removes the CAs whose last certificate has expired, and returns whether there were any. The issuing CA is never
     * removed.
     */
    static boolean removeExpired(Transaction state, long now) {
        SecurityRecord before = require(state);
        List<AuthorityRecord> kept = before.getAuthoritiesList().stream()
                .filter(authority -> authority.getTrustedUntil() == 0 || authority.getTrustedUntil() > now)
                .toList();
        SecurityTables.SECURITY.put(
                state,
                before.toBuilder().clearAuthorities().addAllAuthorities(kept).build());
        return kept.size() < before.getAuthoritiesCount();
    }
}
