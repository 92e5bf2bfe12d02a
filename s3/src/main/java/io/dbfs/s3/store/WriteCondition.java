package io.dbfs.s3.store;

import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.Validators;
import java.util.Optional;

/**
 * The precondition of a write or deletion.
 *
 * @param mustBeNew {@code If-None-Match: *}
 * @param etags the value of {@code If-Match}
 */
public record WriteCondition(boolean mustBeNew, Optional<String> etags) {
    public static final WriteCondition NONE = new WriteCondition(/* mustBeNew= */ false, Optional.empty());

    public static WriteCondition of(S3Request request) {
        Optional<String> noneMatch = request.header("if-none-match");
        if (noneMatch.filter(value -> !value.equals("*")).isPresent()
                || request.header("if-unmodified-since").isPresent()) {
            throw S3Exception.notImplemented("conditions on changes other than If-Match and If-None-Match: *");
        }
        return new WriteCondition(noneMatch.isPresent(), request.header("if-match"));
    }

    /** Checks the condition. The caller must then change the object only if it still is the inode that {@code place} has found. */
    void require(UserTree tree, KeyPlace place) {
        if (mustBeNew && place.object().isPresent()) {
            throw Validators.failure();
        }
        if (etags.isPresent()) {
            try (StoredObject current = place.object()
                    .flatMap(found -> StoredObject.open(tree, place, found))
                    .orElseThrow(StoredObject::missing)) {
                if (!current.validators().matches(etags.get())) {
                    throw Validators.failure();
                }
            }
        }
    }
}
