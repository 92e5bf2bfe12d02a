package io.dbfs.s3;

import io.dbfs.s3.protocol.ByteRange;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Reply;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.s3.store.StoredObject;
import java.util.Optional;
import org.eclipse.jetty.io.RetainableByteBuffer;

/** GetObject and HeadObject. */
record ObjectReads(S3Call call) {
    /** The size of the pooled buffers outside the heap, from which sockets are written without another copy. */
    static final int BUFFER_BYTES = 256 << 10;

    private static final int PARTIAL_CONTENT = 206;
    static final int NOT_MODIFIED = 304;

    void head() {
        try (StoredObject object = StoredObject.open(call.bucket(), call.key())) {
            var _ = describe(object);
        }
    }

    void get() {
        try (StoredObject object = StoredObject.open(call.bucket(), call.key())) {
            describe(object).filter(range -> range.length() > 0).ifPresent(range -> send(object, range));
        }
    }

    private void send(StoredObject object, ByteRange range) {
        RetainableByteBuffer buffer = call.buffers().acquire((int) Math.min(BUFFER_BYTES, range.length()), true);
        try {
            object.read(range, buffer.getByteBuffer(), call.reply()::write);
        } finally {
            buffer.release();
        }
    }

    /** Sets the status and the headers, and returns the bytes that the body consists of, if there is one. */
    private Optional<ByteRange> describe(StoredObject object) {
        S3Request request = call.request();
        S3Reply reply = call.reply();
        Validators validators = object.validators();
        Validators.Outcome outcome = validators.evaluate(request, "");
        if (outcome == Validators.Outcome.FAILED) {
            throw Validators.failure();
        }
        long size = object.record().getSize();
        reply.header("ETag", Validators.quote(validators.etag()));
        reply.header("Last-Modified", validators.lastModified());
        reply.header("Content-Length", size);
        if (outcome == Validators.Outcome.NOT_MODIFIED) {
            reply.status(NOT_MODIFIED);
            return Optional.empty();
        }
        reply.header("Accept-Ranges", "bytes");
        MetadataHeaders.send(object.metadata(), reply);
        call.checksums().send(object, request, reply);
        MetadataHeaders.override(request, reply);
        Optional<ByteRange> range = rangeOf(object);
        if (range.isPresent()) {
            reply.status(PARTIAL_CONTENT);
            reply.header(
                    "Content-Range",
                    "bytes " + range.get().offset() + "-" + (range.get().end() - 1) + "/" + size);
            reply.header("Content-Length", range.get().length());
        } else if (request.header("x-amz-checksum-mode")
                .filter("ENABLED"::equalsIgnoreCase)
                .isPresent()) {
            new ChecksumFields(object.record()).sendForObject(reply);
        }
        return range.or(() -> Optional.of(new ByteRange(0, size)));
    }

    private Optional<ByteRange> rangeOf(StoredObject object) {
        S3Request request = call.request();
        Optional<String> part = request.parameter("partNumber");
        if (part.isPresent()) {
            if (request.header("range").isPresent()) {
                throw new S3Exception(S3Error.INVALID_REQUEST, "Range and partNumber cannot be combined");
            }
            int count = PartLayout.count(object.record());
            if (count > 0) {
                call.reply().header("x-amz-mp-parts-count", count);
            }
            return Optional.of(PartLayout.range(object.record(), MultipartOperations.partNumber(part.get())))
                    .filter(range -> range.length() > 0 || object.record().getSize() > 0);
        }
        boolean isCurrent =
                request.header("if-range").map(object.validators()::isCurrent).orElse(true);
        return request.header("range")
                .filter(header -> isCurrent)
                .flatMap(header -> ByteRange.parse(header, object.record().getSize()));
    }
}
