package io.dbfs.s3.store;

import com.google.common.collect.Comparators;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Name;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.FinalLink;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.References;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The directories below the endpoint's root, as one user sees them. */
public final class Buckets {
    /** Existing directories are served under more names than Amazon allows, but never hidden ones such as {@code .snapshots}. */
    private static final Pattern SERVED = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,254}");
    /** Amazon's rules, which make every new bucket addressable by a host name. */
    private static final Pattern CREATED =
            Pattern.compile("(?!.*(\\.[.-]|-\\.))(?![0-9]+(\\.[0-9]+){3}$)[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");

    private final UserTree tree;
    private final FilePath rootPath;
    private final Attributes root;

    public Buckets(UserTree tree, FilePath rootPath) {
        this.tree = tree;
        this.rootPath = rootPath;
        try (References references = new References(tree.fileSystem())) {
            root = tree.gateway()
                    .store()
                    .paths()
                    .place(tree.user(), rootPath, FinalLink.FOLLOW, references)
                    .entry()
                    .filter(UserTree::isDirectory)
                    .orElseThrow(this::missingRoot);
        }
    }

    private S3Exception missingRoot() {
        return new S3Exception(
                S3Error.NO_SUCH_BUCKET, "the endpoint's s3_root " + rootPath + " is not a directory; create it");
    }

    /** Returns a bucket; fails with NoSuchBucket. */
    public Bucket get(String name) {
        return find(name).orElseThrow(() -> new S3Exception(S3Error.NO_SUCH_BUCKET, "the bucket does not exist"));
    }

    public Optional<Bucket> find(String name) {
        return SERVED.matcher(name).matches()
                ? tree.lookupDirectory(root, Name.of(name)).map(directory -> bucket(Name.of(name), directory))
                : Optional.empty();
    }

    private Bucket bucket(Name name, Attributes directory) {
        return new Bucket(tree, rootPath.resolve(name), directory);
    }

    /** Returns up to {@code limit} buckets whose names have a prefix and follow the bucket {@code after}, which may be empty. */
    public List<Bucket> list(String prefix, String after, int limit) {
        tree.requireListable(root);
        List<Bucket> buckets = new ArrayList<>();
        String from = after.isEmpty() ? prefix : Comparators.max(prefix, after + "/\0");
        tree.scan(root.inode(), from, ObjectRecords.XATTR, entry -> {
            String name = entry.name().toString();
            if (name.startsWith(prefix)
                    && UserTree.isDirectory(entry.attributes())
                    && SERVED.matcher(name).matches()) {
                buckets.add(bucket(entry.name(), entry.attributes()));
            }
            return name.startsWith(prefix) && buckets.size() < limit;
        });
        return buckets;
    }

    public void create(String name) {
        Optional<Bucket> existing = find(name);
        if (existing.isPresent()) {
            throw exists(existing);
        }
        if (!CREATED.matcher(name).matches()) {
            throw new S3Exception(
                    S3Error.INVALID_BUCKET_NAME, "a bucket's name has 3 to 63 lower-case letters, digits, '.' and '-'");
        }
        try {
            var _ = tree.makePrivateDirectory(root, Name.of(name));
        } catch (FsException e) {
            throw e.errno() == Errno.EEXIST ? exists(find(name)) : e;
        }
    }

    /** Clients take the first error for success, which suits every bucket that the user can write to. */
    private S3Exception exists(Optional<Bucket> bucket) {
        return bucket.filter(found -> tree.permissions()
                                .allows(tree.user(), found.directory(), Permissions.WRITE | Permissions.EXECUTE))
                        .isPresent()
                ? new S3Exception(S3Error.BUCKET_ALREADY_OWNED_BY_YOU, "the bucket exists, and you can write to it")
                : new S3Exception(S3Error.BUCKET_ALREADY_EXISTS, "the name is taken");
    }

    public void delete(Bucket bucket) {
        Name name = bucket.path().last();
        if (!tree.removeIfEmpty(root, name, bucket.directory())
                && !(VacantTrees.clear(tree, bucket.directory())
                        && tree.removeIfEmpty(root, name, bucket.directory()))) {
            throw new S3Exception(S3Error.BUCKET_NOT_EMPTY, BucketRemains.explain(bucket));
        }
    }
}
