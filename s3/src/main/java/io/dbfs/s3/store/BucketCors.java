package io.dbfs.s3.store;

import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.proto.S3CorsRecord;

/** The CORS rules of a bucket, which only its owner may read and change. They are an extended attribute of its directory. */
public record BucketCors(Bucket bucket) {
    private static final String XATTR = "trusted.dbfs.s3.cors";

    /** Returns no rules if none are set. */
    public S3CorsRecord get() {
        try {
            return S3CorsRecord.parseFrom(bucket.tree().xattrs(owned()).getOrDefault(XATTR, new byte[0]));
        } catch (InvalidProtocolBufferException e) {
            throw new FsException(Errno.EIO, "the CORS rules of the bucket are damaged; put them again", e);
        }
    }

    public void put(S3CorsRecord rules) {
        bucket.tree().setXattr(owned(), XATTR, rules.toByteArray());
    }

    public void delete() {
        bucket.tree().removeXattr(owned(), XATTR);
    }

    private InodeId owned() {
        bucket.tree().requireOwner(bucket.directory());
        return bucket.directory().inode();
    }
}
