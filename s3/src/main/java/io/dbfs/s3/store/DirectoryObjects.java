package io.dbfs.s3.store;

import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import io.dbfs.proto.S3ObjectRecord;
import java.util.Optional;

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

    /**
     * Creates the directory if necessary, and marks it as an object.
     *
     * @param source the permissions of the object that it is a copy of
     */
    public static S3ObjectRecord put(ObjectTarget target, ObjectMetadata metadata, Optional<ObjectPermissions> source) {
        UserTree tree = target.bucket().tree();
        Races.retry(() -> {
            KeyPlace place = target.requirePlace();
            if (target.ownerOnly()) {
                place.object().ifPresent(existing -> ObjectPermissions.makePrivate(tree, existing));
            }
            InodeId directory = place.object()
                    .orElseGet(() -> create(target, place, source))
                    .inode();
            // The tags of any other directory were not set through this key.
            boolean replaces = ObjectRecords.read(tree, directory).equals(ObjectRecords.MARKER);
            tree.replaceXattrs(directory, name -> replaces && ObjectMetadata.isMetadata(name), metadata.toXattrs());
            tree.setXattr(directory, ObjectRecords.XATTR, ObjectRecords.MARKER.toByteArray());
        });
        return ObjectRecords.MARKER;
    }

    private static Attributes create(ObjectTarget target, KeyPlace place, Optional<ObjectPermissions> source) {
        UserTree tree = target.bucket().tree();
        Attributes created =
                tree.makeDirectory(place.makeParents(tree), target.key().last(), target.ownerOnly());
        source.ifPresent(copied -> ObjectPermissions.of(tree, created)
                .limitedBy(copied, tree.user())
                .applyTo(tree, created));
        return created;
    }
}
