package io.dbfs.s3.operation;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.base.Splitter;
import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.s3.protocol.ByteRange;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Reply;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.store.StoredObject;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the MD5 of a file that was written through a mount to the tools that look for one in user metadata. Without it, they would
 * compare only sizes. Other clients do not get it, because it requires reading the file. Thread-safe.
 */
public final class SyncChecksums {
    private static final Logger LOG = LoggerFactory.getLogger(SyncChecksums.class);
    private static final String S3CMD = "x-amz-meta-s3cmd-attrs";
    private static final String RCLONE = "x-amz-meta-md5chksum";
    /** The attributes of s3cmd that a write does not change. */
    private static final Pattern LASTING = Pattern.compile("(mode|[ug]id|[ug]name):[\\w.-]{1,64}");
    /** Both tools wait five minutes for a reply. */
    private static final long HASHED_BYTES_MAX = 4L << 30;

    private static final int CACHED_MAX = 20_000;

    private final Cache<String, String> md5ByEtag = Caffeine.newBuilder()
            .maximumSize(CACHED_MAX)
            .executor(Runnable::run)
            .build();

    void send(StoredObject object, S3Request request, S3Reply reply) {
        S3ObjectRecord record = object.record();
        if (!record.getEtag().contains("-") || !record.getUploadId().isEmpty()) {
            return;
        }
        if (request.isFromS3cmd()) {
            Stream<String> lasting = Splitter.on('/')
                    .splitToStream(object.storedHeader(S3CMD).orElse(""))
                    .filter(LASTING.asMatchPredicate());
            Stream.concat(md5(object).map(md5 -> "md5:" + md5).stream(), lasting)
                    .reduce((first, next) -> first + "/" + next)
                    .ifPresent(value -> reply.header(S3CMD, value));
        } else if (object.wasUploaded()
                && request.header("user-agent").orElse("").startsWith("rclone/")) {
            // rclone sends HEAD for every file that it lists, which must not read a whole tree that was created on a
            // mount.
            md5(object)
                    .ifPresent(md5 -> reply.header(
                            RCLONE,
                            Base64.getEncoder().encodeToString(HexFormat.of().parseHex(md5))));
        }
    }

    private Optional<String> md5(StoredObject object) {
        S3ObjectRecord record = object.record();
        String md5 = md5ByEtag.getIfPresent(record.getEtag());
        if (md5 == null && record.getSize() <= HASHED_BYTES_MAX) {
            try {
                md5 = CopySource.hash(object, new ByteRange(0, record.getSize()), Optional.empty(), () -> {})
                        .getEtag();
                md5ByEtag.put(record.getEtag(), md5);
            } catch (S3Exception changedInPlace) {
                LOG.debug("a file that is being written has no MD5: {}", changedInPlace.explanation());
            }
        }
        return Optional.ofNullable(md5);
    }
}
