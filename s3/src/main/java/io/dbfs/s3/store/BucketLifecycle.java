package io.dbfs.s3.store;

import com.google.common.primitives.Longs;
import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.proto.S3LifecycleRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rules by which the objects and uploads of a bucket expire. They are an extended attribute of its directory. */
public record BucketLifecycle(Bucket bucket) {
    private static final Logger LOG = LoggerFactory.getLogger(BucketLifecycle.class);
    private static final String XATTR = "trusted.dbfs.s3.lifecycle";
    /** When an endpoint last began to apply the rules, in seconds since the epoch. */
    private static final String APPLIED_XATTR = "trusted.dbfs.s3.lifecycle.applied";

    /** Returns the rules, which only the bucket's owner may read and change. */
    public Optional<S3LifecycleRecord> get() {
        requireOwner();
        byte[] value = bucket.tree().xattrs(inode()).get(XATTR);
        try {
            return value == null
                    ? Optional.empty()
                    : Optional.of(S3LifecycleRecord.parseFrom(value))
                            .filter(rules -> rules.getBucket() == inode().value());
        } catch (InvalidProtocolBufferException e) {
            throw new FsException(
                    Errno.EIO, "the lifecycle rules of " + bucket.path() + " are damaged; put them again", e);
        }
    }

    public void put(S3LifecycleRecord rules) {
        requireOwner();
        bucket.tree()
                .setXattr(
                        inode(),
                        XATTR,
                        rules.toBuilder().setBucket(inode().value()).build().toByteArray());
    }

    public void delete() {
        requireOwner();
        bucket.tree().removeXattr(inode(), XATTR);
        bucket.tree().removeXattr(inode(), APPLIED_XATTR);
    }

    private void requireOwner() {
        bucket.tree().requireOwner(bucket.directory());
    }

    private InodeId inode() {
        return bucket.directory().inode();
    }

    /**
     * Claims the next run of the rules, unless an endpoint has done so within the interval. Two endpoints may still run
     * at once, which is harmless.
     *
     * @return the supernode's time, taken from the bucket's new ctime; empty if the rules are not due
     */
    public Optional<Instant> claim(Instant now, Duration interval) {
        UserTree tree = bucket.tree();
        byte[] applied = tree.xattrs(inode()).getOrDefault(APPLIED_XATTR, new byte[0]);
        if (applied.length == Long.BYTES
                && Math.abs(now.getEpochSecond() - Longs.fromByteArray(applied)) < interval.toSeconds()) {
            return Optional.empty();
        }
        tree.setXattr(inode(), APPLIED_XATTR, Longs.toByteArray(now.getEpochSecond()));
        return Optional.of(Instant.EPOCH.plusNanos(tree.attributes(inode()).ctimeNanos()));
    }

    /**
     * Deletes what has expired and the user may delete.
     *
     * @param continues is asked before each page of keys
     * @return the number of deleted objects
     */
    public long apply(S3LifecycleRecord.Rule rule, Instant now, BooleanSupplier continues) {
        if (rule.getAbortDays() > 0) {
            Instant limit = now.minus(Duration.ofDays(rule.getAbortDays()));
            new MultipartUploads(bucket).forEach(upload -> {
                if (upload.record().getKey().startsWith(rule.getPrefix())
                        && upload.initiated().isBefore(limit)) {
                    upload.abort(() -> {});
                }
            });
        }
        long deleted = 0;
        Instant limit = now.minus(Duration.ofDays(rule.getExpirationDays()));
        Optional<String> after = rule.getExpirationDays() > 0 ? Optional.of("") : Optional.empty();
        ListingBounds bounds = ListingBounds.NONE;
        while (after.isPresent() && continues.getAsBoolean()) {
            KeyPage page = KeyListing.read(
                    bucket, new KeyQuery(rule.getPrefix(), "", after.get(), KeyListing.PAGE_MAX), bounds);
            deleted += page.objects().stream()
                    .filter(object -> isOlder(object.attributes(), limit) && expire(object))
                    .count();
            after = page.next();
            bounds = page.bounds();
        }
        return deleted;
    }

    /** A file that has just been copied or restored with its old modification time is new, as it would be after a PUT. */
    private static boolean isOlder(Attributes file, Instant limit) {
        return file.type() == InodeType.REGULAR
                && Instant.EPOCH
                        .plusNanos(Math.max(file.mtimeNanos(), file.birthNanos()))
                        .isBefore(limit);
    }

    private boolean expire(KeyPage.Item object) {
        try {
            return new ObjectRemoval(bucket).deleteUnchanged(ObjectKey.parse(object.key()), object.attributes());
        } catch (FsException e) {
            if (e.errno() != Errno.EACCES && e.errno() != Errno.EPERM) {
                throw e;
            }
            LOG.debug("an expired object of {} stays: {}", bucket.path(), e.explanation());
            return false;
        }
    }
}
