package io.dbfs.s3;

import com.google.common.primitives.Longs;
import io.dbfs.common.Errno;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.s3.protocol.RequestBody;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Reply;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.SignedRequest;
import io.dbfs.s3.protocol.XmlElement;
import io.dbfs.s3.store.Bucket;
import io.dbfs.s3.store.Buckets;
import io.dbfs.s3.store.ObjectKey;
import io.dbfs.s3.store.ObjectTarget;
import io.dbfs.s3.store.WriteCondition;
import io.dbfs.services.GatewayFiles;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.jetty.io.ByteBufferPool;

/**
 * An authenticated request, with what its operation needs.
 *
 * @param memory the user's share of the heap
 */
record S3Call(
        SignedRequest signed,
        S3Reply reply,
        Buckets buckets,
        GatewayFiles gateway,
        HeapBudget.Account memory,
        ByteBufferPool buffers,
        SyncChecksums checksums) {
    /** The largest document is the list of 10,000 parts with their checksums. */
    private static final int DOCUMENT_BYTES_MAX = 3 << 20;
    /** The bytes, their text, and the tree of elements. */
    private static final int HEAP_PER_DOCUMENT_BYTE = 12;

    static final int NO_CONTENT = 204;

    S3Request request() {
        return signed.request();
    }

    Bucket bucket() {
        return bucket(request().bucket(), "x-amz-expected-bucket-owner");
    }

    /** Returns a bucket, and checks its owner against a header. The UID may be padded to the 12 digits of an AWS account. */
    Bucket bucket(String name, String ownerHeader) {
        Bucket bucket = buckets.get(name);
        request().header(ownerHeader).ifPresent(expected -> {
            if (!Objects.equals(
                    Longs.tryParse(expected),
                    Integer.toUnsignedLong(bucket.directory().uid()))) {
                throw new S3Exception(
                        S3Error.ACCESS_DENIED,
                        ownerHeader + ": " + expected + " (expected: the UID of the bucket's owner)");
            }
        });
        return bucket;
    }

    ObjectKey key() {
        return ObjectKey.parse(request().key());
    }

    /** Returns the destination of the request's object, with its preconditions. */
    ObjectTarget target() {
        return new ObjectTarget(bucket(), key(), WriteCondition.of(request()), isPrivate());
    }

    boolean isPrivate() {
        return request().header("x-amz-acl").filter("private"::equals).isPresent();
    }

    /** Runs an operation with reserved memory; fails with EAGAIN if the user's share is exhausted. */
    void reserving(HeapBudget.Use use, Runnable operation) {
        HeapBudget.Reservation reservation = memory.reserve(use);
        try {
            operation.run();
        } finally {
            reservation.close();
        }
    }

    /** Verifies and parses the body, and passes it to an operation. */
    void withDocument(RequestBody body, String root, Consumer<XmlElement> operation) {
        if (body.length() > DOCUMENT_BYTES_MAX) {
            throw new S3Exception(
                    S3Error.MAX_MESSAGE_LENGTH_EXCEEDED,
                    "body: " + body.length() + " bytes (expected: <= " + DOCUMENT_BYTES_MAX + ")");
        }
        int length = (int) body.length();
        reserving(new HeapBudget.Use("S3 document", HEAP_PER_DOCUMENT_BYTE * length, Errno.EAGAIN), () -> {
            ByteBuffer document = ByteBuffer.allocate(length);
            body.transferTo(document::put, Optional.empty());
            operation.accept(XmlElement.parse(document.array(), root));
        });
    }

    void withDocument(String root, Consumer<XmlElement> operation) {
        withDocument(RequestBody.of(signed), root, operation);
    }
}
