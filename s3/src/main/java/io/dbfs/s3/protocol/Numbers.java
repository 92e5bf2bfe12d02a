package io.dbfs.s3.protocol;

import com.google.common.primitives.Longs;

/** Parses the numbers in headers, parameters and elements. */
public final class Numbers {
    private Numbers() {}

    /** Returns a decimal number; fails with InvalidArgument if it is not in the range. */
    public static long parse(String name, String text, long min, long max) {
        Long value = Longs.tryParse(text.strip());
        if (value == null || value < min || value > max) {
            throw S3Exception.invalid(name, text, "a whole number from " + min + " to " + max);
        }
        return value;
    }
}
