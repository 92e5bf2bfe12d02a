package io.dbfs.s3.store;

import com.google.common.base.Joiner;
import io.dbfs.common.Attributes;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import java.util.List;
import java.util.Optional;

/**
 * The result of resolving a key.
 *
 * @param parents the existing directories on its path, starting with the bucket
 * @param next the entry of the last parent on that path, if there is one
 */
record KeyPlace(ObjectKey key, List<Attributes> parents, Optional<Attributes> next) {
    /** The deepest directory that exists. */
    Attributes parent() {
        return parents.get(parents.size() - 1);
    }

    /** The file or directory that the key names. Symbolic links and special files are not objects. */
    Optional<Attributes> object() {
        InodeType wanted = key.isDirectory() ? InodeType.DIRECTORY : InodeType.REGULAR;
        return next.filter(entry -> parents.size() == key.names().size() && entry.type() == wanted);
    }

    List<Attributes> parentsBelowBucket() {
        // The root of a snapshot stands for the bucket.
        int skipped = key.names().get(0).equals(Name.of(SnapshotNames.DIRECTORY)) ? 3 : 1;
        return parents.stream().skip(skipped).toList();
    }

    int missingParents() {
        return key.names().size() - parents.size();
    }

    /** Fails unless the user may create or replace the object, and nothing else is in its way. */
    void requireWritable(UserTree tree) {
        if (next.isEmpty()) {
            tree.permissions().requireCreate(tree.user(), parent());
        } else if (object().isEmpty()) {
            String found = switch (next.get().type()) {
                case DIRECTORY ->
                    isHidden(tree, next.get())
                            ? "a hidden directory without keys; remove it on a mount or with dbfs rm -r"
                            : "a directory";
                case REGULAR -> "a file";
                default -> "a symbolic link or special file";
            };
            String path = Joiner.on('/').join(key.names().subList(0, parents.size()));
            throw new S3Exception(S3Error.KEY_CONFLICT, "the key cannot be stored, because " + path + " is " + found);
        } else if (key.isDirectory()) {
            tree.requireAttributesWritable(next.get());
        } else {
            tree.permissions().requireRemovable(tree.user(), parent(), next.get());
        }
    }

    private static boolean isHidden(UserTree tree, Attributes directory) {
        return ObjectRecords.read(tree, directory.inode()).getImplicit()
                && new VacantTrees(tree, KeyListing.PAGE_MAX).isVacant(directory);
    }

    /** Creates the missing parents, and returns the last. Fails with EEXIST or ENOENT after a concurrent change. */
    Attributes makeParents(UserTree tree, CopyLimits limits) {
        Attributes parent = parent();
        for (int height = missingParents(); height > 0; height--) {
            Name name = key.names().get(key.names().size() - 1 - height);
            parent = new LimitedDirectories(tree).createImplicit(parent, name, limits.forParent(this, height));
        }
        return parent;
    }
}
