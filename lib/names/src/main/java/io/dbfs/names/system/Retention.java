package io.dbfs.names.system;

import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.TokenRecord;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Decides which records of tokens and certificates can be deleted at a point in time.
 *
 * <p>The wall clock alone never causes a deletion. If it jumped ahead and was then corrected, valid tokens would be lost and
 * revoked certificates would be accepted again. A record is therefore kept until its lifetime has also passed on the log's
 * elapsed time, which does not follow jumps.
 *
 * @param now seconds since the epoch
 * @param elapsed the log's elapsed time, in seconds
 */
public record Retention(long now, long elapsed) {
    private static final String SUPERNODE = "supernode";

    static Retention at(ApplyContext at) {
        return new Retention(
                TimeUnit.NANOSECONDS.toSeconds(at.timeNanos()), TimeUnit.NANOSECONDS.toSeconds(at.elapsedNanos()));
    }

    /** Whether these rules apply. At lower feature levels, everything is deleted when the wall clock says it has expired. */
    static boolean applies(ApplyContext at) {
        return at.level() >= FeatureLevel.RELEASE_0_3;
    }

    /** Converts an expiry time to the log's elapsed time. */
    long toElapsed(long expires) {
        return elapsed + Math.max(0, expires - now);
    }

    /** Whether a token has lived its lifetime, even if it was created while the clock was ahead. */
    public boolean isOver(TokenRecord token) {
        return hasPassed(token.getExpiresElapsed(), token.getExpires());
    }

    /** Returns those certificates of one identity, the newest last, that must stay in the state. */
    public List<CertificateRecord> kept(List<CertificateRecord> certificates) {
        return IntStream.range(0, certificates.size())
                .filter(i -> isNeeded(certificates.get(i), i == certificates.size() - 1))
                .mapToObj(certificates::get)
                .toList();
    }

    private boolean isNeeded(CertificateRecord certificate, boolean isNewest) {
        if (certificate.getExpires() > now || !hasPassed(certificate.getExpiresElapsed(), certificate.getExpires())) {
            return true;
        }
        // A member renews with the key of its newest certificate. A supernode process can extend a certificate itself.
        return certificate.getRevoked()
                ? certificate.getRole().equals(SUPERNODE)
                : isNewest && !certificate.getTemporary();
    }

    /** The two clocks are equal until feature level 2, so an older record has only its wall clock time. */
    private boolean hasPassed(long expiresElapsed, long expires) {
        return elapsed >= (expiresElapsed == 0 ? expires : expiresElapsed);
    }
}
