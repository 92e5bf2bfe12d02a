package io.dbfs.s3.store;

import io.dbfs.services.path.FilePath;

/**
 * The destination of a new object.
 *
 * @param ownerOnly whether only its owner may read it
 */
public record ObjectTarget(Bucket bucket, ObjectKey key, WriteCondition condition, boolean ownerOnly) {
    FilePath path() {
        return bucket.path().resolve(key.names());
    }

    /** Follows the key, and fails if the object could not be stored now. */
    KeyPlace requirePlace() {
        KeyPlace place = bucket.locate(key);
        place.requireWritable(bucket.tree());
        condition.require(bucket.tree(), place);
        return place;
    }
}
