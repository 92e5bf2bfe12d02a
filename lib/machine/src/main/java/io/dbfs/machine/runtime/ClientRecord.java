package io.dbfs.machine.runtime;

/**
 * State of a client in the {@link IdempotencyTable}.
 *
 * @param floor the low watermark
 * @param lastMinute log time of the last command, in minutes since the epoch
 * @param newest the highest applied sequence number
 */
record ClientRecord(long floor, long lastMinute, long newest) {
    private static final int BYTES_WITHOUT_NEWEST = 2 * Long.BYTES;

    byte[] encode() {
        return RuntimeKeys.encodeLongs(floor, lastMinute, newest);
    }

    static ClientRecord decode(byte[] value) {
        // Records of earlier versions lack this field: there may be outcomes for any sequence number.
        long newest = value.length == BYTES_WITHOUT_NEWEST
                ? Long.MAX_VALUE
                : RuntimeKeys.decodeLong(value, BYTES_WITHOUT_NEWEST);
        return new ClientRecord(RuntimeKeys.decodeLong(value, 0), RuntimeKeys.decodeLong(value, Long.BYTES), newest);
    }
}
