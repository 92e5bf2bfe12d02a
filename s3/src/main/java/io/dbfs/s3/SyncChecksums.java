package io.dbfs.s3;

import com.google.common.base.Splitter;
import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.s3.protocol.S3Reply;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.store.ComputedMd5s;
import io.dbfs.s3.store.StoredObject;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Supplies the MD5 of a file that was written through a mount to the tools that look for one in user metadata. Without it, they would
 * compare only sizes. Other clients do not get it, because it requires reading the file. Thread-safe.
 */
final class SyncChecksums {
    private static final String S3CMD = "x-amz-meta-s3cmd-attrs";
    private static final String RCLONE = "x-amz-meta-md5chksum";
    /** The attributes of s3cmd that a write does not change. */
    private static final Pattern LASTING = Pattern.compile("(mode|[ug]id|[ug]name):[\\w.-]{1,64}");
    /** The cache takes up to 1/16 of the heap. */
    private static final int HEAP_DIVISOR = 16;

    private final ComputedMd5s md5s;

    SyncChecksums(LongSupplier nanoTime) {
        md5s = new ComputedMd5s(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, nanoTime);
    }

    void send(StoredObject object, S3Request request, S3Reply reply) {
        S3ObjectRecord record = object.record();
        if (!record.getEtag().contains("-") || !record.getUploadId().isEmpty()) {
            return;
        }
        if (request.isFromS3cmd()) {
            Stream<String> lasting = Splitter.on('/')
                    .splitToStream(object.storedHeader(S3CMD).orElse(""))
                    .filter(LASTING.asMatchPredicate());
            Stream.concat(md5(object, request).map(md5 -> "md5:" + md5).stream(), lasting)
                    .reduce((first, next) -> first + "/" + next)
                    .ifPresent(value -> reply.header(S3CMD, value));
        } else if (request.header("user-agent").orElse("").startsWith("rclone/")) {
            // The request does not reveal whether rclone wants the checksum or only the time.
            md5(object, request)
                    .ifPresent(md5 -> reply.header(
                            RCLONE,
                            Base64.getEncoder().encodeToString(HexFormat.of().parseHex(md5))));
        }
    }

    /** A request for a range must not read the whole file. */
    private Optional<String> md5(StoredObject object, S3Request request) {
        return request.header("range").isPresent() ? md5s.cached(object) : md5s.compute(object);
    }
}
