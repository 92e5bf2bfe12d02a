package io.dbfs.s3;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Reply;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.store.ObjectMetadata;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts between the metadata of objects and HTTP headers. */
final class MetadataHeaders {
    private static final String DEFAULT_TYPE = "application/octet-stream";
    /** Amazon's limit for the names and values of the user's metadata. */
    private static final int USER_BYTES_MAX = 2048;
    /** A mount can set more extended attributes than clients accept as headers. */
    private static final int SENT_BYTES_MAX = 12 << 10;
    /** The name of the extended attribute has a prefix, and at most 255 bytes. */
    private static final int NAME_BYTES_MAX = 240;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");
    private static final CharMatcher CONTROL =
            CharMatcher.inRange('\0', '\u001f').and(CharMatcher.isNot('\t'));

    private MetadataHeaders() {}

    static ObjectMetadata of(S3Request request) {
        return new ObjectMetadata(headersOf(request), TagOperations.ofHeader(request));
    }

    static Map<String, String> headersOf(S3Request request) {
        Map<String, String> stored = new TreeMap<>();
        int userBytes = 0;
        for (Map.Entry<String, String> header : request.headers().entrySet()) {
            String name = header.getKey();
            if (name.startsWith(ObjectMetadata.USER_HEADER)) {
                userBytes += name.length()
                        - ObjectMetadata.USER_HEADER.length()
                        + header.getValue().length();
                if (userBytes > USER_BYTES_MAX || name.length() > NAME_BYTES_MAX) {
                    throw new S3Exception(
                            S3Error.METADATA_TOO_LARGE,
                            "the metadata exceeds " + USER_BYTES_MAX + " bytes, or a name " + NAME_BYTES_MAX);
                }
                stored.put(name, header.getValue());
            } else if (ObjectMetadata.STANDARD_HEADERS.contains(name)) {
                stored.put(name, header.getValue());
            }
        }
        // Storing the default would cost a commit.
        stored.remove(ObjectMetadata.CONTENT_TYPE, DEFAULT_TYPE);
        stored.computeIfPresent("content-encoding", (name, value) -> Strings.emptyToNull(withoutChunking(value)));
        return stored;
    }

    /** The coding aws-chunked describes the request, not the object. */
    private static String withoutChunking(String codings) {
        return Splitter.on(',')
                .splitToStream(codings)
                .filter(coding -> !coding.strip().equals("aws-chunked"))
                .collect(Collectors.joining(","))
                .strip();
    }

    /** Sets the headers of an object. Those that HTTP cannot carry are counted in {@code x-amz-missing-meta}, as Amazon does. */
    static void send(ObjectMetadata metadata, S3Reply reply) {
        reply.header(ObjectMetadata.CONTENT_TYPE, DEFAULT_TYPE);
        int bytes = 0;
        int missing = 0;
        for (Map.Entry<String, String> header : metadata.headers().entrySet()) {
            int size = header.getKey().length() + header.getValue().length();
            if (bytes + size <= SENT_BYTES_MAX
                    && NAME.matcher(header.getKey()).matches()
                    && CONTROL.matchesNoneOf(header.getValue())) {
                reply.header(header.getKey(), header.getValue());
                bytes += size;
            } else {
                missing++;
            }
        }
        if (missing > 0) {
            reply.header("x-amz-missing-meta", missing);
        }
        if (!metadata.tags().isEmpty()) {
            reply.header("x-amz-tagging-count", metadata.tags().size());
        }
    }

    /** Sets the headers that the parameters of a read ask for, such as {@code response-content-type}. */
    static void override(S3Request request, S3Reply reply) {
        for (String name : ObjectMetadata.STANDARD_HEADERS) {
            request.parameter("response-" + name)
                    .ifPresent(value -> reply.header(name, CONTROL.replaceFrom(S3Request.asHeader(value), ' ')));
        }
    }
}
