package io.dbfs.s3.store;

import com.google.common.collect.Maps;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The headers and tags that are stored with an object. Each is an extended attribute, which programs on a mount can read and set.
 *
 * @param headers by their names in lower case; the values are bytes, as in {@link io.dbfs.s3.protocol.S3Request}
 */
public record ObjectMetadata(Map<String, String> headers, Map<String, String> tags) {
    public static final String USER_HEADER = "x-amz-meta-";
    public static final String CONTENT_TYPE = "content-type";
    /** The headers that are stored besides those of the user. */
    public static final Set<String> STANDARD_HEADERS = Set.of(
            CONTENT_TYPE, "cache-control", "content-disposition", "content-encoding", "content-language", "expires");

    /** The name that freedesktop.org recommends, and that Apache httpd and curl use. */
    private static final String TYPE_XATTR = "user.mime_type";

    private static final String HEADER_XATTR = "user.s3.";
    private static final String USER_XATTR = "user.s3.meta.";
    /** The same tags that {@code dbfs tag} sets and {@code dbfs find} searches. */
    private static final String TAG_XATTR = "user.tag.";

    /** The names under which sync tools store checksums, times and sizes. */
    private static final Pattern OF_CONTENTS = Pattern.compile(
            "md5|sha-?[0-9]|crc-?[0-9]|blake[23]|xxh|ch(ec)?ksum|digest|hash$|last.?modified(?!.?by)|mod(ification)?.?time"
                    + "|[-_.]([acm]time|etag|crc|attrs)($|[-_.])|(meta|file|content|original).?(size|length|modified)$",
            Pattern.CASE_INSENSITIVE);

    /** Removes the user metadata that is wrong once the contents have changed. */
    ObjectMetadata withoutContentFacts() {
        return new ObjectMetadata(
                Maps.filterKeys(
                        headers,
                        name -> !name.startsWith(USER_HEADER)
                                || !OF_CONTENTS.matcher(name).find()),
                tags);
    }

    static ObjectMetadata of(Map<String, byte[]> xattrs) {
        Map<String, String> headers = new TreeMap<>();
        Map<String, String> tags = new TreeMap<>();
        xattrs.forEach((name, value) -> {
            headerOf(name).ifPresent(header -> headers.put(header, new String(value, StandardCharsets.ISO_8859_1)));
            if (isTag(name)) {
                tags.put(name.substring(TAG_XATTR.length()), new String(value, StandardCharsets.UTF_8));
            }
        });
        return new ObjectMetadata(headers, tags);
    }

    private static Optional<String> headerOf(String xattr) {
        if (xattr.equals(TYPE_XATTR)) {
            return Optional.of(CONTENT_TYPE);
        }
        if (xattr.startsWith(USER_XATTR)) {
            return Optional.of(USER_HEADER + xattr.substring(USER_XATTR.length()));
        }
        return xattr.startsWith(HEADER_XATTR)
                ? Optional.of(xattr.substring(HEADER_XATTR.length())).filter(STANDARD_HEADERS::contains)
                : Optional.empty();
    }

    private static String xattrOf(String header) {
        if (header.equals(CONTENT_TYPE)) {
            return TYPE_XATTR;
        }
        return header.startsWith(USER_HEADER)
                ? USER_XATTR + header.substring(USER_HEADER.length())
                : HEADER_XATTR + header;
    }

    static boolean isTag(String xattr) {
        return xattr.startsWith(TAG_XATTR);
    }

    Map<String, byte[]> toXattrs() {
        Map<String, byte[]> xattrs = new TreeMap<>();
        headers.forEach((name, value) -> xattrs.put(xattrOf(name), value.getBytes(StandardCharsets.ISO_8859_1)));
        tags.forEach((name, value) -> xattrs.put(TAG_XATTR + name, value.getBytes(StandardCharsets.UTF_8)));
        return xattrs;
    }
}
