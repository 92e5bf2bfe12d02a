package io.dbfs.s3.protocol;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.zip.Checksum;

/** CRC-64/NVME, the default checksum of the AWS CLI. It processes eight bytes in each step ("slicing-by-8"). Not thread-safe. */
final class Crc64Nvme implements Checksum {
    /** The polynomial, with its bits reversed. */
    static final long POLYNOMIAL = 0x9A6C9329AC4BC9B5L;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    /** At {@code 256 * n + b}, the remainder of the byte b followed by n zero bytes. */
    private static final long[] TABLE = table();

    private long remainder = -1;

    private static long[] table() {
        long[] table = new long[256 * Long.BYTES];
        for (int at = 0; at < table.length; at++) {
            long value = at < 256 ? at : table[at - 256];
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                value = (value >>> 1) ^ (-(value & 1) & POLYNOMIAL);
            }
            table[at] = value;
        }
        return table;
    }

    @Override
    public void update(int next) {
        remainder = (remainder >>> Byte.SIZE) ^ TABLE[(int) (remainder ^ next) & 0xff];
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        int at = offset;
        long value = remainder;
        for (; at <= offset + length - Long.BYTES; at += Long.BYTES) {
            value ^= (long) LONGS.get(bytes, at);
            value = entry(7, value)
                    ^ entry(6, value >>> 8)
                    ^ entry(5, value >>> 16)
                    ^ entry(4, value >>> 24)
                    ^ entry(3, value >>> 32)
                    ^ entry(2, value >>> 40)
                    ^ entry(1, value >>> 48)
                    ^ entry(0, value >>> 56);
        }
        remainder = value;
        for (; at < offset + length; at++) {
            update(bytes[at]);
        }
    }

    private static long entry(int zeros, long value) {
        return TABLE[256 * zeros + ((int) value & 0xff)];
    }

    @Override
    public long getValue() {
        return ~remainder;
    }

    @Override
    public void reset() {
        remainder = -1;
    }
}
