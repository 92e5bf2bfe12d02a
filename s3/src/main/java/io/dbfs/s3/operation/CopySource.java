package io.dbfs.s3.operation;

import com.google.common.base.Splitter;
import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.s3.body.ChecksumAlgorithm;
import io.dbfs.s3.body.ContentHasher;
import io.dbfs.s3.protocol.ByteRange;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Reply;
import io.dbfs.s3.protocol.UriText;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.s3.store.ObjectKey;
import io.dbfs.s3.store.StoredObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The object that a copy reads. */
final class CopySource {
    private static final String HEADER = "x-amz-copy-source";

    private CopySource() {}

    /** Opens the source, and checks the conditions on it. */
    static StoredObject open(S3Call call) {
        String header = call.request().header(HEADER).orElseThrow();
        int query = header.indexOf("?versionId=");
        if (query >= 0 && !header.endsWith("?versionId=null")) {
            throw S3Exception.notImplemented("versions of objects; copy from .snapshots/ instead");
        }
        String encoded = new String(
                (query < 0 ? header : header.substring(0, query)).getBytes(StandardCharsets.ISO_8859_1),
                StandardCharsets.UTF_8);
        String path = UriText.decode(encoded);
        List<String> parts = Splitter.on('/').limit(2).splitToList(path.startsWith("/") ? path.substring(1) : path);
        if (parts.size() < 2) {
            throw S3Exception.invalid(HEADER, header, "BUCKET/KEY");
        }
        StoredObject source = StoredObject.open(call.buckets().get(parts.get(0)), ObjectKey.parse(parts.get(1)));
        if (source.validators().evaluate(call.request(), HEADER + "-") != Validators.Outcome.PROCEED) {
            source.close();
            throw Validators.failure();
        }
        return source;
    }

    /** Reads a range to compute its ETag and checksum. */
    static S3ObjectRecord hash(
            StoredObject source, ByteRange range, Optional<ChecksumAlgorithm> algorithm, S3Reply reply) {
        ContentHasher hasher = new ContentHasher(algorithm);
        byte[] buffer = new byte[(int) Math.min(ObjectReads.BUFFER_BYTES, range.length())];
        source.read(range, ByteBuffer.wrap(buffer), piece -> {
            hasher.update(buffer, piece.remaining());
            reply.keepAlive();
        });
        return hasher.finish();
    }
}
