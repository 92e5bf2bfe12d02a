package io.dbfs.s3;

import io.dbfs.common.FileSize;
import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.s3.protocol.ByteRange;
import io.dbfs.s3.protocol.ChecksumAlgorithm;
import io.dbfs.s3.protocol.RequestBody;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.DirectoryObjects;
import io.dbfs.s3.store.ObjectMetadata;
import io.dbfs.s3.store.ObjectStaging;
import io.dbfs.s3.store.ObjectTarget;
import io.dbfs.s3.store.StagedObject;
import io.dbfs.s3.store.StoredObject;
import io.dbfs.s3.store.WriteCondition;
import java.util.Optional;
import java.util.stream.Stream;

/** PutObject and CopyObject. */
record ObjectWrites(S3Call call) {
    void put() {
        ObjectTarget target = call.target();
        ObjectMetadata metadata = MetadataHeaders.of(call.request());
        RequestBody body = RequestBody.of(call.signed());
        S3ObjectRecord stored;
        if (target.key().isDirectory()) {
            requireDirectoryObject(target, body.length());
            body.transferTo(nothing -> {}, Optional.empty());
            stored = DirectoryObjects.put(target, metadata, Optional.empty());
        } else {
            try (StagedObject object = ObjectStaging.create(target, requireSize(body.length()), Optional.empty())) {
                stored = body.transferTo(object::append, Optional.empty());
                var _ = object.publish(stored, metadata);
            }
        }
        call.reply().header("ETag", Validators.quote(stored.getEtag()));
        new ChecksumFields(stored).sendForObject(call.reply());
    }

    /** Returns the size of an object or part if a file can have it. */
    static long requireSize(long bytes) {
        if (bytes > FileSize.BYTES_MAX) {
            throw new S3Exception(
                    S3Error.ENTITY_TOO_LARGE, "size: " + bytes + " (expected: <= " + FileSize.BYTES_MAX + ")");
        }
        return bytes;
    }

    private static void requireDirectoryObject(ObjectTarget target, long bytes) {
        if (bytes > 0) {
            throw new S3Exception(
                    S3Error.INVALID_ARGUMENT, "a key that ends with '/' is a directory, and cannot have contents");
        }
        if (!target.condition().equals(WriteCondition.NONE)) {
            throw S3Exception.notImplemented("conditions on a key that ends with '/'");
        }
    }

    void copy() {
        ObjectTarget target = call.target();
        try (StoredObject source = CopySource.open(call)) {
            S3Request request = call.request();
            requireEffect(request);
            ObjectMetadata metadata = new ObjectMetadata(
                    replaces("x-amz-metadata-directive")
                            ? MetadataHeaders.headersOf(request)
                            : source.metadata().headers(),
                    replaces("x-amz-tagging-directive")
                            ? TagOperations.ofHeader(request)
                            : source.metadata().tags());
            ByteRange all = new ByteRange(0, source.record().getSize());
            if (target.key().isDirectory()) {
                requireDirectoryObject(target, all.length());
                S3ObjectRecord stored = DirectoryObjects.put(target, metadata, Optional.of(source));
                try (StoredObject directory = StoredObject.open(target.bucket(), target.key())) {
                    sendCopied(directory.validators(), stored);
                }
                return;
            }
            try (StagedObject object = ObjectStaging.create(target, all.length(), source.file())) {
                S3ObjectRecord stored = describeCopy(source, all);
                object.append(source, all, call.reply()::keepAlive);
                sendCopied(object.publish(stored, metadata), stored);
            }
        }
    }

    private void requireEffect(S3Request request) {
        boolean changes = replaces("x-amz-metadata-directive")
                || replaces("x-amz-tagging-directive")
                || call.isPrivate()
                || Stream.of("x-amz-checksum-algorithm", "x-amz-storage-class", ServerSideEncryption.HEADER)
                        .anyMatch(name -> request.header(name).isPresent());
        if (!changes && CopySource.of(request).equals(new CopySource(request.bucket(), request.key()))) {
            throw new S3Exception(
                    S3Error.INVALID_REQUEST,
                    "a copy of an object onto itself must change something, for example with x-amz-metadata-directive: REPLACE");
        }
    }

    private boolean replaces(String header) {
        String directive = call.request().header(header).orElse("COPY");
        if (!directive.equals("COPY") && !directive.equals("REPLACE")) {
            throw S3Exception.invalid(header, directive, "COPY or REPLACE");
        }
        return directive.equals("REPLACE");
    }

    /** A copy has the same bytes, so it keeps the ETag and checksum of its source. Only another checksum requires reading them. */
    private S3ObjectRecord describeCopy(StoredObject source, ByteRange all) {
        Optional<ChecksumAlgorithm> wanted =
                call.request().header("x-amz-checksum-algorithm").map(ChecksumAlgorithm::named);
        return wanted.isEmpty() || wanted.equals(new ChecksumFields(source.record()).algorithm())
                ? source.record()
                : CopySource.hash(source, all, wanted, call.reply()::keepAlive);
    }

    private void sendCopied(Validators copy, S3ObjectRecord stored) {
        XmlWriter result = new XmlWriter("CopyObjectResult")
                .add("ETag", Validators.quote(copy.etag()))
                .addTime("LastModified", copy.modified());
        new ChecksumFields(stored).addForObject(result);
        call.reply().send(result);
    }
}
