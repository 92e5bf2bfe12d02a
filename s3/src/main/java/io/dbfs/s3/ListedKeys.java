package io.dbfs.s3;

import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.UriText;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.KeyQuery;
import java.util.List;
import java.util.Optional;

/** Writes the keys of a listing, which clients can ask to have URL-encoded because XML cannot hold every character. */
record ListedKeys(boolean isEncoded) {
    static ListedKeys of(S3Request request) {
        Optional<String> type = request.parameter("encoding-type");
        if (type.isPresent() && !type.get().equals("url")) {
            throw S3Exception.invalid("encoding-type", type.get(), "url");
        }
        return new ListedKeys(type.isPresent());
    }

    String encode(String key) {
        return isEncoded ? UriText.encodePath(key) : key;
    }

    /** Adds the elements that repeat the query. */
    void describe(XmlWriter result, KeyQuery query) {
        result.add("Prefix", encode(query.prefix()));
        if (!query.delimiter().isEmpty()) {
            result.add("Delimiter", encode(query.delimiter()));
        }
        if (isEncoded) {
            result.add("EncodingType", "url");
        }
    }

    void addPrefixes(XmlWriter result, List<String> prefixes) {
        prefixes.forEach(prefix ->
                result.open("CommonPrefixes").add("Prefix", encode(prefix)).close());
    }
}
