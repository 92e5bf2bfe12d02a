package io.dbfs.s3.store;

import io.dbfs.common.Attributes;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.Permissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A bucket, as one user sees it during one request. */
public record Bucket(UserTree tree, FilePath path, Attributes directory) {
    public String name() {
        return path.last().toString();
    }

    public Instant created() {
        return Instant.EPOCH.plusNanos(directory.birthNanos() == 0 ? directory.ctimeNanos() : directory.birthNanos());
    }

    /** Fails with EACCES unless the user may look up keys in it. */
    public void requireSearchable() {
        tree.permissions().require(tree.user(), directory, Permissions.EXECUTE);
    }

    public ObjectPermissions permissions() {
        return ObjectPermissions.of(tree, directory);
    }

    /** Removes the permissions of everyone but the owner. */
    public void makePrivate() {
        ObjectPermissions.makePrivate(tree, directory);
    }

    /** Follows a key as far as it leads through directories. */
    KeyPlace locate(ObjectKey key) {
        List<Attributes> parents = new ArrayList<>(List.of(directory));
        while (true) {
            Optional<Attributes> entry =
                    tree.lookup(parents.get(parents.size() - 1), key.names().get(parents.size() - 1));
            if (parents.size() == key.names().size()
                    || entry.filter(UserTree::isDirectory).isEmpty()) {
                return new KeyPlace(key, parents, entry);
            }
            parents.add(entry.get());
        }
    }
}
