package io.dbfs.s3.protocol;

import com.google.common.base.Splitter;
import com.google.common.base.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/** Percent-encoding as signatures require it, which is stricter than that of {@link java.net.URLEncoder}. */
public final class UriText {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private UriText() {}

    /** Encodes everything except the unreserved characters of RFC 3986. */
    public static String encode(String text) {
        return encode(text, /* keepsSlashes= */ false);
    }

    /** As {@link #encode}, but keeps slashes. */
    public static String encodePath(String text) {
        return encode(text, /* keepsSlashes= */ true);
    }

    private static String encode(String text, boolean keepsSlashes) {
        StringBuilder encoded = new StringBuilder(text.length());
        for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
            if (isUnreserved(next) || (keepsSlashes && next == '/')) {
                encoded.append((char) next);
            } else {
                encoded.append('%').append(HEX.toHighHexDigit(next)).append(HEX.toLowHexDigit(next));
            }
        }
        return encoded.toString();
    }

    private static boolean isUnreserved(byte next) {
        return (next >= 'a' && next <= 'z')
                || (next >= 'A' && next <= 'Z')
                || (next >= '0' && next <= '9')
                || next == '-'
                || next == '.'
                || next == '_'
                || next == '~';
    }

    /** Decodes a path, in which '+' stands for itself. Fails with InvalidURI unless the result is UTF-8. */
    public static String decode(String encoded) {
        if (encoded.indexOf('%') < 0) {
            return encoded;
        }
        byte[] bytes = encoded.getBytes(StandardCharsets.UTF_8);
        int length = 0;
        for (int at = 0; at < bytes.length; at++) {
            if (bytes[at] != '%') {
                bytes[length++] = bytes[at];
            } else if (at + 2 < bytes.length
                    && HexFormat.isHexDigit(bytes[at + 1])
                    && HexFormat.isHexDigit(bytes[at + 2])) {
                bytes[length++] =
                        (byte) (HexFormat.fromHexDigit(bytes[at + 1]) << 4 | HexFormat.fromHexDigit(bytes[at + 2]));
                at += 2;
            } else {
                throw new S3Exception(S3Error.INVALID_URI, "'%' must be followed by two hexadecimal digits");
            }
        }
        if (!Utf8.isWellFormed(bytes, 0, length)) {
            throw new S3Exception(S3Error.INVALID_URI, "the URI is not UTF-8");
        }
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }

    /** Decodes a query string, in which '+' stands for a space. A name without a value gets an empty one. */
    public static Map<String, String> decodeQuery(String query) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String pair : Splitter.on('&').omitEmptyStrings().split(query.replace('+', ' '))) {
            int equals = pair.indexOf('=');
            String name = decode(equals < 0 ? pair : pair.substring(0, equals));
            if (parameters.put(name, equals < 0 ? "" : decode(pair.substring(equals + 1))) != null) {
                throw new S3Exception(S3Error.INVALID_ARGUMENT, name + " is given more than once");
            }
        }
        return parameters;
    }
}
