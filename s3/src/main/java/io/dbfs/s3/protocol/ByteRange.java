package io.dbfs.s3.protocol;

import com.google.common.primitives.Longs;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A part of an object. */
public record ByteRange(long offset, long length) {
    private static final Pattern SINGLE = Pattern.compile("bytes=([0-9]*)-([0-9]*)");

    /**
     * Parses the header {@code Range}. Returns nothing if it is malformed or has several ranges, in which case RFC 9110 allows
     * sending the whole object.
     *
     * @throws S3Exception InvalidRange if the object has none of the bytes
     */
    public static Optional<ByteRange> parse(String header, long size) {
        Matcher range = SINGLE.matcher(header);
        if (!range.matches() || (range.group(1).isEmpty() && range.group(2).isEmpty())) {
            return Optional.empty();
        }
        boolean isSuffix = range.group(1).isEmpty();
        long first = isSuffix ? Math.max(0, size - number(range.group(2))) : number(range.group(1));
        long last = isSuffix ? Long.MAX_VALUE : number(range.group(2));
        if (last < first) {
            return Optional.empty();
        }
        if (first >= size) {
            throw new S3Exception(S3Error.INVALID_RANGE, "range: " + header + " (the object has " + size + " bytes)");
        }
        return Optional.of(new ByteRange(first, Math.min(last, size - 1) - first + 1));
    }

    /** A position that is missing or too large is beyond any object. */
    private static long number(String digits) {
        return Objects.requireNonNullElse(Longs.tryParse(digits), Long.MAX_VALUE);
    }

    /** Parses the header {@code x-amz-copy-source-range}, which must lie within the source. */
    public static ByteRange parseExact(String header, long size) {
        Matcher range = SINGLE.matcher(header);
        if (!range.matches() || number(range.group(1)) > number(range.group(2)) || number(range.group(2)) >= size) {
            throw S3Exception.invalid(
                    "x-amz-copy-source-range", header, "bytes=FIRST-LAST within the " + size + " bytes of the source");
        }
        return new ByteRange(number(range.group(1)), number(range.group(2)) - number(range.group(1)) + 1);
    }

    /** The offset after the last byte. */
    public long end() {
        return offset + length;
    }
}
