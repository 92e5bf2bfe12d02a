package io.dbfs.s3.protocol;

/**
 * Computes the CRC of concatenated parts from the CRCs of the parts, as zlib's {@code crc32_combine} does. Completing an upload
 * therefore reads no data.
 *
 * @param reversed the coefficients, with that of x^0 in the highest of the {@code bits}
 */
record CrcPolynomial(long reversed, int bits) {
    long concatenate(long first, long second, long secondBytes) {
        // Appending n bytes multiplies the first CRC by x^(8n), which is built from repeated squares of x^8.
        long shifted = first;
        long square = 1L << (bits - 1 - Byte.SIZE);
        for (long left = secondBytes; left != 0; left >>>= 1) {
            if ((left & 1) != 0) {
                shifted = multiply(shifted, square);
            }
            square = multiply(square, square);
        }
        return shifted ^ second;
    }

    private long multiply(long left, long right) {
        long product = 0;
        long multiple = right;
        for (int bit = bits - 1; bit >= 0; bit--) {
            product ^= -((left >>> bit) & 1) & multiple;
            multiple = (multiple >>> 1) ^ (-(multiple & 1) & reversed);
        }
        return product;
    }
}
