package io.dbfs.rpc.bulk;

/**
 * Combines the CRC32C values of consecutive parts, like zlib's crc32_combine. A CRC is linear, so the result is the
 * first part's CRC, shifted by one zero byte for each byte of the second part, plus the second part's CRC.
 */
final class Crc32cSums {
    private static final int POLYNOMIAL = 0x82f6_3b78;
    private static final int BITS = Integer.SIZE;
    /** SHIFTS[k] has, for each bit of a CRC, what becomes of it after 2^k zero bytes. */
    private static final int[][] SHIFTS = shifts();

    private Crc32cSums() {}

    /** The CRC32C of {@code first} followed by {@code second}, which has this many bytes. */
    static int concat(int first, int second, int secondBytes) {
        int shifted = first;
        for (int rest = secondBytes; rest != 0; rest &= rest - 1) {
            shifted = times(SHIFTS[Integer.numberOfTrailingZeros(rest)], shifted);
        }
        return shifted ^ second;
    }

    private static int times(int[] matrix, int vector) {
        int sum = 0;
        for (int rest = vector; rest != 0; rest &= rest - 1) {
            sum ^= matrix[Integer.numberOfTrailingZeros(rest)];
        }
        return sum;
    }

    private static int[][] shifts() {
        int[] shift = new int[BITS];
        shift[0] = POLYNOMIAL;
        for (int bit = 1; bit < BITS; bit++) {
            shift[bit] = 1 << (bit - 1);
        }
        // One zero bit, then two, four, and eight.
        shift = square(square(square(shift)));
        int[][] all = new int[BITS - 1][];
        for (int k = 0; k < all.length; k++) {
            all[k] = shift;
            shift = square(shift);
        }
        return all;
    }

    private static int[] square(int[] matrix) {
        int[] squared = new int[BITS];
        for (int bit = 0; bit < BITS; bit++) {
            squared[bit] = times(matrix, matrix[bit]);
        }
        return squared;
    }
}
