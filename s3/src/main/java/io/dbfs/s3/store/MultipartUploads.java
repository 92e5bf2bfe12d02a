package io.dbfs.s3.store;

import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.security.SecretBox;
import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.proto.S3UploadRecord;
import io.dbfs.services.path.References;
import io.dbfs.services.path.ServiceUser;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The incomplete multipart uploads of a bucket that belong to one user; root has access to all. Each is a directory among the transfers,
 * which no path leads to. It is replicated as any other, so every gateway can continue the upload, and it expires as a transfer does.
 */
public record MultipartUploads(Bucket bucket) {
    static final String XATTR = "trusted.dbfs.s3.upload";

    /** The inode of the bucket and a random number, so that the uploads of a bucket are neighbours among the transfers. */
    private static final Pattern ID = Pattern.compile("[0-9a-f]{48}");

    private static final String NAME_PREFIX = "s3-";
    private static final int RANDOM_BYTES = 16;
    private static final int MODE = 0700;

    /** Starts an upload; fails if its object could not be stored now. */
    public MultipartUpload create(S3UploadRecord record, ObjectMetadata metadata) {
        UserTree tree = bucket.tree();
        String id = idPrefix() + HexFormat.of().formatHex(SecretBox.random(RANDOM_BYTES));
        ObjectTarget target =
                new ObjectTarget(bucket, ObjectKey.parse(record.getKey()), WriteCondition.NONE, record.getOwnerOnly());
        try (StagedObject home = ObjectStaging.create(target, 0, Optional.empty());
                References references = new References(tree.fileSystem())) {
            Attributes directory = references.add(
                    tree.fileSystem().makeDirectory(tree.user().caller(), InodeId.TRANSFERS, nameOf(id), MODE));
            home.publishIn(directory.inode(), MultipartUpload.HOME, S3ObjectRecord.getDefaultInstance());
            metadata.toXattrs().forEach((name, value) -> tree.setXattr(directory.inode(), name, value));
            // The upload exists from here on. Without its record, the directory is only waiting to expire.
            tree.setXattr(directory.inode(), XATTR, record.toByteArray());
            return new MultipartUpload(bucket, id, directory, record);
        }
    }

    /** Returns the upload of an object; fails with NoSuchUpload. */
    public MultipartUpload get(String id, ObjectKey key) {
        UserTree tree = bucket.tree();
        if (!ID.matcher(id).matches() || !id.startsWith(idPrefix())) {
            throw MultipartUpload.missing();
        }
        try {
            return DirectoryWalk.lookup(tree.fileSystem(), InodeId.TRANSFERS, nameOf(id))
                    .flatMap(directory ->
                            upload(id, directory, tree.xattrs(directory.inode()).get(XATTR)))
                    .filter(upload -> upload.record().getKey().equals(key.text()))
                    .orElseThrow(MultipartUpload::missing);
        } catch (FsException e) {
            throw MultipartUpload.missingOr(e);
        }
    }

    /** Passes all uploads to a visitor, in no useful order. */
    public void forEach(Consumer<MultipartUpload> visitor) {
        String prefix = NAME_PREFIX + idPrefix();
        bucket.tree().scan(InodeId.TRANSFERS, prefix, XATTR, entry -> {
            String name = entry.name().toString();
            if (name.startsWith(prefix)) {
                upload(
                                name.substring(NAME_PREFIX.length()),
                                entry.attributes(),
                                entry.xattrValues().get(0))
                        .ifPresent(visitor);
            }
            return name.startsWith(prefix);
        });
    }

    private Optional<MultipartUpload> upload(String id, Attributes directory, byte @Nullable [] record) {
        ServiceUser user = bucket.tree().user();
        if (record == null || record.length == 0 || !(user.isRoot() || user.uid() == directory.uid())) {
            return Optional.empty();
        }
        try {
            return Optional.of(new MultipartUpload(bucket, id, directory, S3UploadRecord.parseFrom(record)));
        } catch (InvalidProtocolBufferException e) {
            throw new FsException(Errno.EIO, "the record of upload " + id + " is damaged", e);
        }
    }

    private String idPrefix() {
        return HexFormat.of().toHexDigits(bucket.directory().inode().value());
    }

    static Name nameOf(String id) {
        return Name.of(NAME_PREFIX + id);
    }
}
