package io.dbfs.machine.runtime;

import java.nio.ByteBuffer;

/** Keys of the runtime: their first byte is 0, which is reserved for it. */
final class RuntimeKeys {
    private static final byte RUNTIME = 0;
    private static final byte TIME = 1;
    private static final byte CLIENT = 2;
    private static final byte ACTIVITY = 3;
    private static final byte OUTCOME = 4;

    private RuntimeKeys() {}

    static byte[] time() {
        return new byte[] {RUNTIME, TIME};
    }

    /** Key of a client's record. */
    static byte[] client(long client) {
        return key(CLIENT, client);
    }

    /** Index of clients by the minute of their last command. */
    static byte[] activityPrefix() {
        return new byte[] {RUNTIME, ACTIVITY};
    }

    static byte[] activity(long minute, long client) {
        return key(ACTIVITY, minute, client);
    }

    /** Prefix of all stored outcomes of a client. */
    static byte[] outcomePrefix(long client) {
        return key(OUTCOME, client);
    }

    static byte[] outcome(long client, long sequence) {
        return key(OUTCOME, client, sequence);
    }

    /** The n-th number in a key, from 0. */
    static long numberOf(byte[] key, int n) {
        return decodeLong(key, 2 + n * Long.BYTES);
    }

    static byte[] encodeLongs(long... numbers) {
        ByteBuffer value = ByteBuffer.allocate(numbers.length * Long.BYTES);
        for (long number : numbers) {
            value.putLong(number);
        }
        return value.array();
    }

    static long decodeLong(byte[] bytes, int offset) {
        return ByteBuffer.wrap(bytes).getLong(offset);
    }

    private static byte[] key(byte kind, long... numbers) {
        ByteBuffer key = ByteBuffer.allocate(2 + numbers.length * Long.BYTES)
                .put(RUNTIME)
                .put(kind);
        for (long number : numbers) {
            key.putLong(number);
        }
        return key.array();
    }
}
