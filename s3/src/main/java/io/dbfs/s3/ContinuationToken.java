package io.dbfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.BaseEncoding;
import com.google.common.primitives.Bytes;
import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.proto.S3ListingBounds;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.store.ListingBounds;

/**
 * The position of a ListObjectsV2 listing: a key, a zero byte and the bounds, in Base64. Tokens of release 0.3 consist of the key alone.
 * That release takes a newer token for a key too, and continues at the same place, because no key contains a zero byte.
 */
record ContinuationToken(String after, ListingBounds bounds) {
    private static final BaseEncoding ENCODING = BaseEncoding.base64Url().omitPadding();

    static ContinuationToken parse(String token) {
        try {
            byte[] bytes = ENCODING.decode(token);
            int end = Bytes.indexOf(bytes, (byte) 0);
            if (end < 0) {
                return new ContinuationToken(new String(bytes, UTF_8), ListingBounds.NONE);
            }
            S3ListingBounds bounds = S3ListingBounds.parser().parseFrom(bytes, end + 1, bytes.length - end - 1);
            return new ContinuationToken(new String(bytes, 0, end, UTF_8), new ListingBounds(bounds));
        } catch (IllegalArgumentException | InvalidProtocolBufferException damaged) {
            throw S3Exception.invalid("continuation-token", token, "the NextContinuationToken of the previous page");
        }
    }

    String format() {
        return ENCODING.encode(
                Bytes.concat(after.getBytes(UTF_8), new byte[1], bounds.state().toByteArray()));
    }
}
