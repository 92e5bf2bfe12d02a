package io.dbfs.s3;

import com.google.protobuf.ByteString;
import io.dbfs.s3.protocol.Numbers;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.Bucket;
import io.dbfs.s3.store.KeyListing;
import io.dbfs.s3.store.KeyQuery;
import io.dbfs.s3.store.MultipartUpload;
import io.dbfs.s3.store.MultipartUpload.Part;
import io.dbfs.s3.store.MultipartUploads;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** ListParts and ListMultipartUploads. */
record MultipartListings(S3Call call) {
    /**
     * A position in the list of uploads.
     *
     * @param id empty for a common prefix, and in a marker that is after all uploads of its key
     */
    private record Position(String key, String id) {
        static final Comparator<Position> ORDER = Comparator.comparing(
                        (Position position) -> ByteString.copyFromUtf8(position.key),
                        ByteString.unsignedLexicographicalComparator())
                .thenComparing(position -> position.id.isEmpty())
                .thenComparing(Position::id);
    }

    void listParts() {
        S3Request request = call.request();
        MultipartUpload upload = MultipartOperations.uploadOf(call);
        int limit = request.pageSize("max-parts", KeyListing.PAGE_MAX);
        int after = (int) Numbers.parse(
                "part-number-marker",
                request.parameter("part-number-marker").orElse("0"),
                0,
                MultipartUpload.PARTS_MAX);
        List<Part> found = upload.parts(after, limit + 1);
        List<Part> page = found.subList(0, Math.min(limit, found.size()));
        XmlWriter result = new XmlWriter("ListPartsResult")
                .add("Bucket", request.bucket())
                .add("Key", request.key())
                .add("UploadId", upload.id())
                .add("PartNumberMarker", after)
                .add(
                        "NextPartNumberMarker",
                        page.isEmpty() ? after : page.get(page.size() - 1).number())
                .add("MaxParts", limit)
                .add("IsTruncated", found.size() > limit);
        describe(result, upload);
        for (Part part : page) {
            result.open("Part")
                    .add("PartNumber", part.number())
                    .addTime("LastModified", part.modified())
                    .add("ETag", Validators.quote(part.record().getEtag()))
                    .add("Size", part.record().getSize());
            new ChecksumFields(part.record()).addForPart(result);
            result.close();
        }
        call.reply().send(result);
    }

    private static void describe(XmlWriter result, MultipartUpload upload) {
        result.addUser("Initiator", upload.directory().uid())
                .addUser("Owner", upload.directory().uid())
                .add("StorageClass", "STANDARD");
        upload.checksum()
                .ifPresent(algorithm -> result.add("ChecksumAlgorithm", algorithm)
                        .add(
                                "ChecksumType",
                                upload.record().getFullObjectChecksum()
                                        ? ChecksumFields.FULL_OBJECT
                                        : ChecksumFields.COMPOSITE));
    }

    void listUploads() {
        S3Request request = call.request();
        ListedKeys keys = ListedKeys.of(request);
        KeyQuery query = new KeyQuery(
                request.parameter("prefix").orElse(""),
                request.parameter("delimiter").orElse(""),
                request.parameter("key-marker").orElse(""),
                request.pageSize("max-uploads", KeyListing.PAGE_MAX));
        Position marker = new Position(
                query.after(), request.parameter("upload-id-marker").orElse(""));
        NavigableMap<Position, MultipartUpload> page = firstUploads(query, marker);
        boolean isTruncated = page.size() > query.limit();
        if (isTruncated) {
            page.pollLastEntry();
        }
        Position last = page.isEmpty() ? marker : page.lastKey();
        XmlWriter result = new XmlWriter("ListMultipartUploadsResult")
                .add("Bucket", request.bucket())
                .add("KeyMarker", keys.encode(marker.key))
                .add("UploadIdMarker", marker.id)
                .add("NextKeyMarker", keys.encode(last.key))
                .add("NextUploadIdMarker", last.id)
                .add("MaxUploads", query.limit())
                .add("IsTruncated", isTruncated);
        keys.describe(result, query);
        page.forEach((position, upload) -> {
            if (!position.id.isEmpty()) {
                describe(
                        result.open("Upload")
                                .add("Key", keys.encode(position.key))
                                .add("UploadId", position.id)
                                .addTime("Initiated", upload.initiated()),
                        upload);
                result.close();
            }
        });
        keys.addPrefixes(
                result,
                page.keySet().stream()
                        .filter(position -> position.id.isEmpty())
                        .map(Position::key)
                        .toList());
        call.reply().send(result);
    }

    /** Uploads are not stored by key, so all are read, and one more than a page is kept. */
    private NavigableMap<Position, MultipartUpload> firstUploads(KeyQuery query, Position marker) {
        NavigableMap<Position, MultipartUpload> first = new TreeMap<>(Position.ORDER);
        Bucket bucket = call.bucket();
        bucket.requireSearchable();
        new MultipartUploads(bucket).forEach(upload -> {
            String key = upload.record().getKey();
            Position position = query.commonPrefix(key)
                    .map(prefix -> new Position(prefix, ""))
                    .orElse(new Position(key, upload.id()));
            if (key.startsWith(query.prefix()) && Position.ORDER.compare(position, marker) > 0) {
                first.put(position, upload);
                if (first.size() > query.limit() + 1) {
                    first.pollLastEntry();
                }
            }
        });
        return first;
    }
}
