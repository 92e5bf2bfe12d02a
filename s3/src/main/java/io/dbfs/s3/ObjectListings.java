package io.dbfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.BaseEncoding;
import com.google.common.primitives.Bytes;
import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.proto.S3ListingBounds;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.KeyListing;
import io.dbfs.s3.store.KeyPage;
import io.dbfs.s3.store.KeyQuery;
import io.dbfs.s3.store.ListingBounds;
import java.util.Optional;

/** ListObjects, ListObjectsV2 and ListObjectVersions. All continue after a key, so any gateway can serve the next page. */
record ObjectListings(S3Call call) {
    void listVersion1() {
        ListedKeys keys = ListedKeys.of(call.request());
        KeyQuery query = query(call.request().parameter("marker").orElse(""));
        KeyPage page = KeyListing.read(call.bucket(), query);
        XmlWriter result = begin("ListBucketResult", query, page, keys).add("Marker", keys.encode(query.after()));
        page.next().ifPresent(next -> result.add("NextMarker", keys.encode(next)));
        send(result, page, keys, /* withOwners= */ true);
    }

    void listVersion2() {
        S3Request request = call.request();
        ListedKeys keys = ListedKeys.of(request);
        Optional<String> token = request.parameter("continuation-token");
        Optional<String> start = request.parameter("start-after");
        ContinuationToken from = token.filter(text -> !text.isEmpty())
                .map(ContinuationToken::parse)
                .orElseGet(() -> new ContinuationToken(start.orElse(""), ListingBounds.NONE));
        KeyQuery query = query(from.after());
        KeyPage page = KeyListing.read(call.bucket(), query, from.bounds());
        XmlWriter result = begin("ListBucketResult", query, page, keys)
                .add("KeyCount", page.objects().size() + page.prefixes().size());
        token.ifPresent(text -> result.add("ContinuationToken", text));
        start.ifPresent(key -> result.add("StartAfter", keys.encode(key)));
        page.next()
                .ifPresent(next ->
                        result.add("NextContinuationToken", new ContinuationToken(next, page.bounds()).format()));
        send(
                result,
                page,
                keys,
                request.parameter("fetch-owner").filter("true"::equals).isPresent());
    }

    /** Without versioning, each object has one version, whose ID is "null". */
    void listObjectVersions() {
        ListedKeys keys = ListedKeys.of(call.request());
        String version = call.request().parameter("version-id-marker").orElse("");
        if (!version.isEmpty() && !version.equals("null")) {
            throw S3Exception.invalid("version-id-marker", version, "null");
        }
        KeyQuery query = query(call.request().parameter("key-marker").orElse(""));
        KeyPage page = KeyListing.read(call.bucket(), query);
        XmlWriter result = begin("ListVersionsResult", query, page, keys)
                .add("KeyMarker", keys.encode(query.after()))
                .add("VersionIdMarker", version);
        page.next()
                .ifPresent(
                        next -> result.add("NextKeyMarker", keys.encode(next)).add("NextVersionIdMarker", "null"));
        for (KeyPage.Item object : page.objects()) {
            describe(result.open("Version"), object, keys, /* withOwner= */ true)
                    .add("VersionId", "null")
                    .add("IsLatest", true)
                    .close();
        }
        keys.addPrefixes(result, page.prefixes());
        call.reply().send(result);
    }

    private KeyQuery query(String after) {
        S3Request request = call.request();
        return new KeyQuery(
                request.parameter("prefix").orElse(""),
                request.parameter("delimiter").orElse(""),
                after,
                request.pageSize("max-keys", KeyListing.PAGE_MAX));
    }

    private XmlWriter begin(String root, KeyQuery query, KeyPage page, ListedKeys keys) {
        XmlWriter result = new XmlWriter(root).add("Name", call.request().bucket());
        keys.describe(result, query);
        return result.add("MaxKeys", query.limit())
                .add("IsTruncated", page.next().isPresent());
    }

    private void send(XmlWriter result, KeyPage page, ListedKeys keys, boolean withOwners) {
        for (KeyPage.Item object : page.objects()) {
            describe(result.open("Contents"), object, keys, withOwners).close();
        }
        keys.addPrefixes(result, page.prefixes());
        call.reply().send(result);
    }

    private static XmlWriter describe(XmlWriter result, KeyPage.Item object, ListedKeys keys, boolean withOwner) {
        result.add("Key", keys.encode(object.key()))
                .addTime("LastModified", object.modified())
                .add("ETag", Validators.quote(object.record().getEtag()))
                .add("Size", object.record().getSize())
                .add("StorageClass", "STANDARD");
        return withOwner ? result.addUser("Owner", object.attributes().uid()) : result;
    }

    /**
     * The position of a ListObjectsV2 listing: a key, a zero byte and the bounds, in Base64. Tokens of release 0.3 consist of the key alone.
     * That release takes a newer token for a key too, and continues at the same place, because no key contains a zero byte.
     */
    private record ContinuationToken(String after, ListingBounds bounds) {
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
                throw S3Exception.invalid(
                        "continuation-token", token, "the NextContinuationToken of the previous page");
            }
        }

        String format() {
            return ENCODING.encode(Bytes.concat(
                    after.getBytes(UTF_8), new byte[1], bounds.state().toByteArray()));
        }
    }
}
