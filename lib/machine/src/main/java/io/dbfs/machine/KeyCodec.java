package io.dbfs.machine;

import com.google.protobuf.ByteString;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * Encodes keys that consist of parts, so that their unsigned byte order is the order of the parts: big-endian numbers, and at the
 * end possibly a name. Immutable.
 */
public final class KeyCodec<K> {
    /** A name, which can only be the last part. */
    public static final KeyCodec<ByteString> NAME = new KeyCodec<>(
            new int[] {0},
            ByteString::size,
            (name, out, at) -> name.copyTo(out, at),
            (in, at) -> ByteString.copyFrom(in, at, in.length - at));

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    /** Bytes of each part; 0 for a name. */
    private final int[] partBytes;

    private final ToIntFunction<K> size;
    private final Writer<K> writer;
    private final Reader<K> reader;

    private KeyCodec(int[] partBytes, ToIntFunction<K> size, Writer<K> writer, Reader<K> reader) {
        this.partBytes = partBytes;
        this.size = size;
        this.writer = writer;
        this.reader = reader;
    }

    /** One unsigned 64-bit number. */
    public static <K> KeyCodec<K> ofLong(ToLongFunction<K> number, LongFunction<K> key) {
        return fixed(
                Long.BYTES,
                (value, out, at) -> LONG.set(out, at, number.applyAsLong(value)),
                (in, at) -> key.apply((long) LONG.get(in, at)));
    }

    /**
     * Encodes two unsigned 64-bit numbers. It equals {@link #of} with two {@link #ofLong} codecs, but does not box
     * them.
     */
    public static <K> KeyCodec<K> ofLongs(ToLongFunction<K> first, ToLongFunction<K> second, LongPairFunction<K> key) {
        return new KeyCodec<>(
                new int[] {Long.BYTES, Long.BYTES},
                value -> 2 * Long.BYTES,
                (value, out, at) -> {
                    LONG.set(out, at, first.applyAsLong(value));
                    LONG.set(out, at + Long.BYTES, second.applyAsLong(value));
                },
                (in, at) -> key.apply((long) LONG.get(in, at), (long) LONG.get(in, at + Long.BYTES)));
    }

    /** One unsigned 32-bit number. */
    public static <K> KeyCodec<K> ofInt(ToIntFunction<K> number, IntFunction<K> key) {
        return fixed(
                Integer.BYTES,
                (value, out, at) -> INT.set(out, at, number.applyAsInt(value)),
                (in, at) -> key.apply((int) INT.get(in, at)));
    }

    /** One number from 0 to 255. */
    public static <K> KeyCodec<K> ofByte(ToIntFunction<K> number, IntFunction<K> key) {
        return fixed(
                1,
                (value, out, at) -> out[at] = (byte) number.applyAsInt(value),
                (in, at) -> key.apply(Byte.toUnsignedInt(in[at])));
    }

    private static <K> KeyCodec<K> fixed(int bytes, Writer<K> writer, Reader<K> reader) {
        return new KeyCodec<>(new int[] {bytes}, key -> bytes, writer, reader);
    }

    /** The parts of one key followed by those of another. */
    public static <A, B, K> KeyCodec<K> of(
            KeyCodec<A> first,
            Function<K, A> firstOf,
            KeyCodec<B> second,
            Function<K, B> secondOf,
            BiFunction<A, B, K> key) {
        int[] parts = Arrays.copyOf(first.partBytes, first.partBytes.length + second.partBytes.length);
        System.arraycopy(second.partBytes, 0, parts, first.partBytes.length, second.partBytes.length);
        int firstBytes = Arrays.stream(first.partBytes).sum();
        return new KeyCodec<>(
                parts,
                both -> firstBytes + second.size.applyAsInt(secondOf.apply(both)),
                (both, out, at) -> {
                    first.writer.write(firstOf.apply(both), out, at);
                    second.writer.write(secondOf.apply(both), out, at + firstBytes);
                },
                (in, at) -> key.apply(first.reader.read(in, at), second.reader.read(in, at + firstBytes)));
    }

    /** The key of a record in the table with this tag. */
    byte[] encode(byte tag, K key) {
        byte[] out = new byte[1 + size.applyAsInt(key)];
        out[0] = tag;
        writer.write(key, out, 1);
        return out;
    }

    K decode(byte[] encoded) {
        return reader.read(encoded, 1);
    }

    /** The beginning of an encoded key, with the tag and {@code parts} parts. */
    byte[] prefix(byte[] encoded, int parts) {
        int bytes = 1;
        for (int part = 0; part < parts; part++) {
            if (partBytes[part] == 0) {
                throw new IllegalArgumentException("parts: " + parts + " (expected: without the name)");
            }
            bytes += partBytes[part];
        }
        return Arrays.copyOf(encoded, bytes);
    }

    /** Makes a key of two numbers. */
    @FunctionalInterface
    public interface LongPairFunction<K> {
        /** The key of these parts. */
        K apply(long first, long second);
    }

    /** Writes parts at a position of an array: a buffer for each key would be a measurable part of a small command. */
    private interface Writer<K> {
        void write(K key, byte[] out, int at);
    }

    private interface Reader<K> {
        K read(byte[] in, int at);
    }
}
