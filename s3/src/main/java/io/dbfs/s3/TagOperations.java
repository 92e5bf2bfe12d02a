package io.dbfs.s3;

import com.google.common.base.Utf8;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.UriText;
import io.dbfs.s3.protocol.XmlElement;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.StoredObject;
import java.util.Map;
import java.util.TreeMap;

/** Reads and replaces the tags of an object. */
record TagOperations(S3Call call) {
    private static final int TAGS_MAX = 10;
    private static final int KEY_LENGTH_MAX = 128;
    /** The name of the extended attribute has a prefix, and at most 255 bytes. */
    private static final int KEY_BYTES_MAX = 240;

    private static final int VALUE_LENGTH_MAX = 256;

    /** Returns the tags that a new object is to have. */
    static Map<String, String> ofHeader(S3Request request) {
        return checked(UriText.decodeQuery(
                S3Request.asText(request.header("x-amz-tagging").orElse(""))));
    }

    private static Map<String, String> checked(Map<String, String> tags) {
        if (tags.size() > TAGS_MAX) {
            throw new S3Exception(S3Error.INVALID_TAG, "tags: " + tags.size() + " (expected: <= " + TAGS_MAX + ")");
        }
        tags.forEach((key, value) -> {
            if (key.isEmpty()
                    || key.indexOf(0) >= 0
                    || key.length() > KEY_LENGTH_MAX
                    || Utf8.encodedLength(key) > KEY_BYTES_MAX
                    || value.length() > VALUE_LENGTH_MAX) {
                throw new S3Exception(
                        S3Error.INVALID_TAG,
                        "a tag has a key of 1 to " + KEY_LENGTH_MAX + " characters, and a value of at most "
                                + VALUE_LENGTH_MAX);
            }
        });
        return tags;
    }

    void get() {
        try (StoredObject object = StoredObject.open(call.bucket(), call.key())) {
            XmlWriter result = new XmlWriter("Tagging").open("TagSet");
            object.metadata()
                    .tags()
                    .forEach((key, value) -> result.open("Tag")
                            .add("Key", key)
                            .add("Value", value)
                            .close());
            call.reply().send(result);
        }
    }

    void put() {
        call.withDocument("Tagging", document -> {
            Map<String, String> tags = new TreeMap<>();
            for (XmlElement tag : document.require("TagSet").allowOnly("Tag").children()) {
                if (tags.put(tag.require("Key").text(), tag.require("Value").text()) != null) {
                    throw new S3Exception(S3Error.INVALID_TAG, "two tags have the same key");
                }
            }
            replace(checked(tags));
        });
    }

    void delete() {
        replace(Map.of());
        call.reply().status(S3Call.NO_CONTENT);
    }

    private void replace(Map<String, String> tags) {
        try (StoredObject object = StoredObject.open(call.bucket(), call.key())) {
            object.setTags(tags);
        }
    }
}
