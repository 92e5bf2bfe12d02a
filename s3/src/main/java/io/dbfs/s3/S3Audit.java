package io.dbfs.s3;

import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.s3.protocol.S3Action;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.support.audit.AuditLog;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes refused requests and changes of buckets to the audit log. Changes of objects are not in it, as those of files are not: they
 * would push everything else out.
 */
record S3Audit(AuditLog log) {
    /** Clients repeat a refused request many times. */
    private static final Duration REPETITIONS = Duration.ofMinutes(1);

    private static final Set<S3Action> CHANGES = Set.of(
            S3Action.CREATE_BUCKET,
            S3Action.DELETE_BUCKET,
            S3Action.PUT_BUCKET_ACL,
            S3Action.PUT_BUCKET_CORS,
            S3Action.DELETE_BUCKET_CORS,
            S3Action.PUT_BUCKET_LIFECYCLE,
            S3Action.DELETE_BUCKET_LIFECYCLE);
    private static final Set<S3Error> REFUSALS =
            Set.of(S3Error.ACCESS_DENIED, S3Error.INVALID_ACCESS_KEY_ID, S3Error.SIGNATURE_DOES_NOT_MATCH);

    void succeeded(String user, String from, S3Action action, String bucket) {
        if (CHANGES.contains(action)) {
            log.add(source(user, from), "S3 " + action.label(), bucket, AuditLog.DONE);
        }
    }

    /** @param user null if the request was not authenticated */
    void failed(@Nullable String user, String from, String operation, String bucket, S3Error error) {
        if (REFUSALS.contains(error)) {
            log.addOnce(REPETITIONS, source(user, from), "S3 " + operation, bucket, error.code());
        }
    }

    void expired(String user, String bucket, long objects) {
        log.add(source(user, null), "S3 expire " + objects + " objects", bucket, AuditLog.DONE);
    }

    /** The log shows a user as {@code client/NAME}, and does not show the system. */
    private static AuditLog.Source source(@Nullable String user, @Nullable String from) {
        return new AuditLog.Source(user == null ? null : new PeerIdentity("", Role.CLIENT, user), from);
    }
}
