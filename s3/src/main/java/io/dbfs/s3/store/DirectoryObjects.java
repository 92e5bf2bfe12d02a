package io.dbfs.s3.store;

import io.dbfs.common.InodeId;
import io.dbfs.proto.S3ObjectRecord;

/** Keys that end with a slash, with which clients represent folders. They are directories. */
public final class DirectoryObjects {
    private DirectoryObjects() {}

    /**
     * Whether a directory is shown as an object. One that was put as such always is. One that a mount has created is while it is empty,
     * because no other key would reveal it then.
     */
    static boolean isObject(S3ObjectRecord stored, boolean isEmpty) {
        return stored.equals(ObjectRecords.MARKER) || (isEmpty && !stored.getImplicit());
    }

    /** Creates the directory if necessary, and marks it as an object. */
    public static S3ObjectRecord put(Bucket bucket, ObjectKey key, ObjectMetadata metadata, boolean ownerOnly) {
        UserTree tree = bucket.tree();
        Races.retry(() -> {
            KeyPlace place = bucket.locate(key);
            place.requireWritable(tree);
            InodeId directory = place.object()
                    .orElseGet(() -> tree.makeDirectory(place.makeParents(tree), key.last(), ownerOnly))
                    .inode();
            tree.replaceXattrs(directory, ObjectMetadata::isMetadata, metadata.toXattrs());
            tree.setXattr(directory, ObjectRecords.XATTR, ObjectRecords.MARKER.toByteArray());
        });
        return ObjectRecords.MARKER;
    }
}
