package io.dbfs.s3;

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
}
