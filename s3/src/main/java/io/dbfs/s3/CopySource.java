package io.dbfs.s3;

import com.google.common.base.Splitter;
import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.s3.protocol.ByteRange;
import io.dbfs.s3.protocol.ChecksumAlgorithm;
import io.dbfs.s3.protocol.ContentHasher;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.UriText;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.s3.store.ObjectKey;
import io.dbfs.s3.store.StoredObject;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The object that a copy reads. */
record CopySource(String bucket, String key) {
    private static final String HEADER = "x-amz-copy-source";

    /** Parses the header, in which '+' is a space, as in a query. */
    static CopySource of(S3Request request) {
        String header = S3Request.asText(request.header(HEADER).orElseThrow());
        int query = header.indexOf("?versionId=");
        if (query >= 0 && !header.substring(query).equals("?versionId=null")) {
            throw S3Exception.unknownVersion(header.substring(header.indexOf('=', query) + 1));
        }
        String path = UriText.decode((query < 0 ? header : header.substring(0, query)).replace('+', ' '));
        List<String> parts = Splitter.on('/').limit(2).splitToList(path.startsWith("/") ? path.substring(1) : path);
        if (parts.size() < 2) {
            throw S3Exception.invalid(HEADER, header, "BUCKET/KEY");
        }
        return new CopySource(parts.get(0), parts.get(1));
    }

    /** Opens the source, and checks the conditions on it. */
    static StoredObject open(S3Call call) {
        CopySource named = of(call.request());
        StoredObject source = StoredObject.open(
                call.bucket(named.bucket, "x-amz-source-expected-bucket-owner"), ObjectKey.parse(named.key));
        if (source.validators().evaluate(call.request(), HEADER + "-") != Validators.Outcome.PROCEED) {
            source.close();
            throw Validators.failure();
        }
        return source;
    }

    /** Reads a range to compute its ETag and checksum. */
    static S3ObjectRecord hash(
            StoredObject source, ByteRange range, Optional<ChecksumAlgorithm> algorithm, Runnable progress) {
        ContentHasher hasher = new ContentHasher(algorithm);
        byte[] buffer = new byte[(int) Math.min(ObjectReads.BUFFER_BYTES, range.length())];
        source.read(range, ByteBuffer.wrap(buffer), piece -> {
            hasher.update(buffer, piece.remaining());
            progress.run();
        });
        return hasher.finish();
    }
}
