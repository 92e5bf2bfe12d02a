package io.dbfs.s3;

import com.google.common.base.Splitter;
import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.s3.protocol.Numbers;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.KeyListing;
import io.dbfs.s3.store.StoredObject;

/** GetObjectAttributes. */
record ObjectAttributeReads(S3Call call) {
    private static final String HEADER = "x-amz-object-attributes";

    void get() {
        try (StoredObject object = StoredObject.open(call.bucket(), call.key())) {
            Validators.Outcome outcome = object.validators().evaluate(call.request(), "");
            if (outcome == Validators.Outcome.FAILED) {
                throw Validators.failure();
            }
            call.reply().header("Last-Modified", object.validators().lastModified());
            if (outcome == Validators.Outcome.NOT_MODIFIED) {
                call.reply().status(ObjectReads.NOT_MODIFIED);
                return;
            }
            XmlWriter result = new XmlWriter("GetObjectAttributesResponse");
            Splitter.on(',')
                    .trimResults()
                    .splitToStream(call.request().header(HEADER).orElse(""))
                    .distinct()
                    .forEach(name -> add(result, name, object.record()));
            call.reply().send(result);
        }
    }

    private void add(XmlWriter result, String name, S3ObjectRecord object) {
        switch (name) {
            case "ETag" -> result.add(name, object.getEtag());
            case "ObjectSize" -> result.add(name, object.getSize());
            case "StorageClass" -> result.add(name, "STANDARD");
            case "Checksum" -> new ChecksumFields(object).addAsAttribute(result);
            case "ObjectParts" -> addParts(result, object);
            default ->
                throw S3Exception.invalid(HEADER, name, "ETag, Checksum, ObjectParts, StorageClass or ObjectSize");
        }
    }

    private void addParts(XmlWriter result, S3ObjectRecord object) {
        int count = PartLayout.count(object);
        if (count == 0) {
            return;
        }
        int after = Math.min(count, number("x-amz-part-number-marker", 0));
        int limit = Math.min(KeyListing.PAGE_MAX, number("x-amz-max-parts", KeyListing.PAGE_MAX));
        int last = Math.min(count, after + limit);
        result.open("ObjectParts")
                .add("PartsCount", count)
                .add("PartNumberMarker", after)
                .add("NextPartNumberMarker", last)
                .add("MaxParts", limit)
                .add("IsTruncated", last < count);
        for (int part = after + 1; part <= last; part++) {
            result.open("Part")
                    .add("PartNumber", part)
                    .add("Size", PartLayout.range(object, part).length())
                    .close();
        }
        result.close();
    }

    private int number(String header, int fallback) {
        return call.request()
                .header(header)
                .map(text -> (int) Numbers.parse(header, text, 0, Integer.MAX_VALUE))
                .orElse(fallback);
    }
}
