package io.dbfs.s3;

import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.proto.S3UploadRecord;
import io.dbfs.s3.protocol.ByteRange;
import io.dbfs.s3.protocol.ChecksumAlgorithm;
import io.dbfs.s3.protocol.Numbers;
import io.dbfs.s3.protocol.RequestBody;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.MultipartUpload;
import io.dbfs.s3.store.MultipartUploads;
import io.dbfs.s3.store.StoredObject;
import java.util.Optional;

/** Starts and aborts multipart uploads, and stores their parts. */
record MultipartOperations(S3Call call) {
    static int partNumber(String text) {
        return (int) Numbers.parse("partNumber", text, 1, MultipartUpload.PARTS_MAX);
    }

    /** Returns the upload that a request names; fails with NoSuchUpload. */
    static MultipartUpload uploadOf(S3Call call) {
        return new MultipartUploads(call.bucket())
                .get(call.request().parameter("uploadId").orElseThrow(), call.key());
    }

    void create() {
        S3Request request = call.request();
        if (call.key().isDirectory()) {
            throw new S3Exception(
                    S3Error.INVALID_ARGUMENT, "a key that ends with '/' is a directory, and cannot have contents");
        }
        Optional<ChecksumAlgorithm> algorithm =
                request.header("x-amz-checksum-algorithm").map(ChecksumAlgorithm::named);
        boolean isFullObject = isFullObject(algorithm, request.header(ChecksumFields.TYPE_HEADER));
        S3UploadRecord record = S3UploadRecord.newBuilder()
                .setKey(request.key())
                .setChecksumAlgorithm(algorithm.map(ChecksumAlgorithm::name).orElse(""))
                .setFullObjectChecksum(isFullObject)
                .setOwnerOnly(call.isPrivate())
                .build();
        call.gateway().transfers().requireRoom(call.signed().user().ids());
        MultipartUpload upload = new MultipartUploads(call.bucket()).create(record, MetadataHeaders.of(request));
        if (algorithm.isPresent()) {
            call.reply().header("x-amz-checksum-algorithm", algorithm.get());
            call.reply()
                    .header(
                            ChecksumFields.TYPE_HEADER,
                            isFullObject ? ChecksumFields.FULL_OBJECT : ChecksumFields.COMPOSITE);
        }
        call.reply()
                .send(new XmlWriter("InitiateMultipartUploadResult")
                        .add("Bucket", request.bucket())
                        .add("Key", request.key())
                        .add("UploadId", upload.id()));
    }

    /** As at Amazon, CRC64NVME always covers the full object, a hash never does, and the other CRCs do on request. */
    private static boolean isFullObject(Optional<ChecksumAlgorithm> algorithm, Optional<String> type) {
        boolean isCrc64 = algorithm.equals(Optional.of(ChecksumAlgorithm.CRC64NVME));
        if (type.isEmpty()) {
            return isCrc64;
        }
        boolean isFullObject = type.get().equals(ChecksumFields.FULL_OBJECT);
        boolean isValid = isFullObject
                ? algorithm.filter(ChecksumAlgorithm::isCrc).isPresent()
                : type.get().equals(ChecksumFields.COMPOSITE) && algorithm.isPresent() && !isCrc64;
        if (!isValid) {
            throw new S3Exception(
                    S3Error.INVALID_REQUEST,
                    "the checksum type " + type.get() + " does not suit the checksum algorithm");
        }
        return isFullObject;
    }

    void uploadPart() {
        int number = partNumber(call.request().parameter("partNumber").orElse(""));
        MultipartUpload upload = uploadOf(call);
        RequestBody body = RequestBody.of(call.signed());
        S3ObjectRecord stored = upload.addPart(
                        number,
                        ObjectWrites.requireSize(body.length()),
                        part -> body.transferTo(part::append, upload.checksum()))
                .record();
        call.reply().header("ETag", Validators.quote(stored.getEtag()));
        new ChecksumFields(stored).sendForPart(call.reply());
    }

    /** The range is cloned, but also read, because the ETag of the object is computed from the MD5 of each part. */
    void copyPart() {
        int number = partNumber(call.request().parameter("partNumber").orElse(""));
        MultipartUpload upload = uploadOf(call);
        try (StoredObject source = CopySource.open(call)) {
            long size = source.record().getSize();
            ByteRange range = call.request()
                    .header("x-amz-copy-source-range")
                    .map(header -> ByteRange.parseExact(header, size))
                    .orElse(new ByteRange(0, size));
            MultipartUpload.Part added = upload.addPart(number, range.length(), part -> {
                S3ObjectRecord hashed = CopySource.hash(source, range, upload.checksum(), call.reply()::keepAlive);
                part.append(source, range, call.reply()::keepAlive);
                return hashed;
            });
            XmlWriter result = new XmlWriter("CopyPartResult")
                    .add("ETag", Validators.quote(added.record().getEtag()))
                    .addTime("LastModified", added.modified());
            new ChecksumFields(added.record()).addForPart(result);
            call.reply().send(result);
        }
    }

    void abort() {
        uploadOf(call).abort(() -> {});
        call.reply().status(S3Call.NO_CONTENT);
    }
}
