package io.dbfs.s3.store;

import com.google.common.base.Strings;
import com.google.common.primitives.Longs;
import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.ObjectAccess;
import io.dbfs.common.fs.QuotaAccess;
import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.proto.S3UploadRecord;
import io.dbfs.s3.protocol.ChecksumAlgorithm;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.services.path.Permissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An incomplete multipart upload. Its directory has a file for each part, and the object's metadata as extended attributes.
 *
 * @param directory belongs to the user who started the upload
 */
public record MultipartUpload(Bucket bucket, String id, Attributes directory, S3UploadRecord record) {
    public static final int PARTS_MAX = 10_000;

    /** An empty file. The parts and the object are created in its cluster, because files can be cloned only within one. */
    static final Name HOME = Name.of("home");

    private static final Logger LOG = LoggerFactory.getLogger(MultipartUpload.class);

    /** A stored part, whose record has its size, ETag and checksum. */
    public record Part(int number, InodeId inode, Instant modified, S3ObjectRecord record) {}

    static S3Exception missing() {
        return new S3Exception(
                S3Error.NO_SUCH_UPLOAD, "the upload does not exist; it was completed or aborted, or has expired");
    }

    /** ENOENT means that the upload's directory has just been removed. */
    static RuntimeException missingOr(FsException failure) {
        return failure.errno() == Errno.ENOENT ? missing() : failure;
    }

    public Instant initiated() {
        return Instant.EPOCH.plusNanos(directory.birthNanos());
    }

    /** The checksum that all parts have, if the upload was created with one. */
    public Optional<ChecksumAlgorithm> checksum() {
        return Optional.of(record.getChecksumAlgorithm())
                .filter(name -> !name.isEmpty())
                .map(ChecksumAlgorithm::named);
    }

    private ObjectTarget target(WriteCondition condition) {
        return new ObjectTarget(bucket, ObjectKey.parse(record.getKey()), condition, record.getOwnerOnly());
    }

    private Optional<InodeId> home() {
        return Optional.of(DirectoryWalk.lookup(bucket.tree().fileSystem(), directory.inode(), HOME)
                .orElseThrow(MultipartUpload::missing)
                .inode());
    }

    /**
     * Stores a part durably, and replaces an earlier one with this number. Its bytes are charged to the directory quotas of the destination,
     * which need no room for what it will replace.
     *
     * @param writer appends the bytes, and returns their ETag and checksum
     */
    public Part addPart(int number, long bytes, Function<StagedObject, S3ObjectRecord> writer) {
        QuotaAccess quotas = bucket.tree().fileSystem().quotas();
        KeyPlace place = bucket.locate(ObjectKey.parse(record.getKey()));
        // Unlike the parent of the key, a directory with a quota is not removed with its last object.
        Optional<InodeId> charged =
                quotas.limitedDirectories(place.parent().inode()).stream().findFirst();
        long replacedBytes = place.object()
                .filter(file -> file.linkCount() == 1)
                .map(Attributes::allocatedBytes)
                .orElse(0L);
        if (charged.isPresent()) {
            replacedBytes += chargedBytes(parts(number - 1, 1).stream().filter(part -> part.number() == number));
        }
        return quotas.withCredit(replacedBytes, PARTS_MAX, () -> storePart(number, bytes, writer, charged));
    }

    private Part storePart(
            int number, long bytes, Function<StagedObject, S3ObjectRecord> writer, Optional<InodeId> charged) {
        try (StagedObject part = ObjectStaging.createPart(target(WriteCondition.NONE), bytes, home())) {
            charged.ifPresent(limited -> bucket.tree()
                    .setXattr(part.inode(), ObjectAccess.CHARGED_XATTR, Longs.toByteArray(limited.value())));
            S3ObjectRecord described = writer.apply(part).toBuilder()
                    .setSize(bytes)
                    .setCharged(charged.isPresent())
                    .build();
            Validators stored = part.publishIn(directory.inode(), Name.of(partName(number)), described);
            return new Part(number, part.inode(), stored.modified(), described);
        } catch (FsException e) {
            throw missingOr(e);
        }
    }

    private static long chargedBytes(Stream<Part> parts) {
        return parts.map(Part::record)
                .filter(S3ObjectRecord::getCharged)
                .mapToLong(S3ObjectRecord::getSize)
                .sum();
    }

    /** Names have one length, so that their order is that of the numbers. */
    private static String partName(int number) {
        return Strings.padStart(Integer.toString(number), 5, '0');
    }

    /** Returns up to {@code limit} parts whose numbers follow {@code after}. */
    public List<Part> parts(int after, int limit) {
        List<Part> parts = new ArrayList<>();
        try {
            bucket.tree().scan(directory.inode(), partName(after + 1), ObjectRecords.XATTR, entry -> {
                if (!entry.name().equals(HOME)) {
                    parts.add(new Part(
                            Integer.parseInt(entry.name().toString()),
                            entry.attributes().inode(),
                            Instant.EPOCH
                                    .plusNanos(entry.attributes().mtimeNanos())
                                    .truncatedTo(ChronoUnit.SECONDS),
                            ObjectRecords.parse(entry.xattrValues().get(0))));
                }
                return parts.size() < limit;
            });
        } catch (FsException e) {
            throw missingOr(e);
        }
        return parts;
    }

    /**
     * Clones parts into the object, publishes it, and ends the upload. Until the object is published, a failure leaves the upload as
     * it was.
     *
     * @param whole the ETag and checksum of the object
     * @param progress is called between the steps
     */
    public void complete(List<Part> parts, S3ObjectRecord whole, WriteCondition condition, Runnable progress) {
        long freed = chargedBytes(parts.stream());
        Validators _ = bucket.tree()
                .fileSystem()
                .quotas()
                .withCredit(freed, 0, () -> assemble(parts, whole, condition, progress));
        try {
            abort(progress);
        } catch (FsException e) {
            LOG.warn("the parts of the completed upload {} will be deleted when they expire: {}", id, e.explanation());
        }
    }

    private Validators assemble(List<Part> parts, S3ObjectRecord whole, WriteCondition condition, Runnable progress) {
        UserTree tree = bucket.tree();
        try (StagedObject object = ObjectStaging.createPrepaid(target(condition), whole.getSize(), home())) {
            ObjectMetadata metadata = ObjectMetadata.of(tree.xattrs(directory.inode()));
            for (Part part : parts) {
                // The parts are deleted next, so their owner needs no room for the bytes twice.
                Part _ = tree.fileSystem().quotas().overdraw(() -> {
                    object.appendPart(part);
                    return part;
                });
                progress.run();
            }
            return object.publish(whole.toBuilder().setUploadId(id).build(), metadata);
        }
    }

    /** Returns the object that an upload has become, so that a client that has missed the reply can repeat the completion. */
    public static Optional<S3ObjectRecord> completed(Bucket bucket, ObjectKey key, String id) {
        return bucket.locate(key)
                .object()
                .filter(file -> bucket.tree().permissions().allows(bucket.tree().user(), file, Permissions.READ))
                .flatMap(file -> StoredObject.find(bucket, key))
                .map(object -> {
                    try (object) {
                        return object.record();
                    }
                })
                .filter(found -> !id.isEmpty() && found.getUploadId().equals(id));
    }

    /** Ends the upload, and deletes its parts. If a part arrives at the same time, it stays until the directory expires. */
    public void abort(Runnable progress) {
        UserTree tree = bucket.tree();
        ignoringConcurrent(() -> {
            tree.removeXattr(directory.inode(), MultipartUploads.XATTR);
            tree.scan(directory.inode(), "", ObjectRecords.XATTR, entry -> {
                ignoringConcurrent(
                        () -> tree.fileSystem().unlink(tree.user().caller(), directory.inode(), entry.name()));
                progress.run();
                return true;
            });
            tree.fileSystem().removeDirectory(tree.user().caller(), InodeId.TRANSFERS, MultipartUploads.nameOf(id));
        });
    }

    private static void ignoringConcurrent(Runnable deletion) {
        try {
            deletion.run();
        } catch (FsException e) {
            if (e.errno() != Errno.ENOENT && e.errno() != Errno.ENOTEMPTY) {
                throw e;
            }
        }
    }
}
