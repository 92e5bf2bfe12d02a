package io.dbfs.common.text;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/**
 * Converts between arbitrary bytes and strings without loss. A byte that is not part of valid UTF-8 becomes an unpaired surrogate from
 * U+DC80 to U+DCFF, as in Python (PEP 383).
 */
public final class ByteText {
    private static final int ESCAPE_BASE = 0xdc00;

    private ByteText() {}

    /** Returns the string that {@link #encode} converts back to these bytes. */
    public static String decode(ByteString bytes) {
        if (bytes.isValidUtf8()) {
            return bytes.toStringUtf8();
        }
        ByteBuffer input = bytes.asReadOnlyByteBuffer();
        CharBuffer text = CharBuffer.allocate(bytes.size());
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        while (decoder.decode(input, text, true).isError()) {
            text.put((char) (ESCAPE_BASE | Byte.toUnsignedInt(input.get())));
        }
        return text.flip().toString();
    }

    /** Returns the bytes that a string stands for. */
    public static ByteString encode(String text) {
        ByteString.Output bytes = ByteString.newOutput(text.length());
        int start = 0;
        for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
            if (isRawByte(text.codePointAt(at))) {
                write(bytes, text.substring(start, at));
                bytes.write(text.charAt(at));
                start = at + 1;
            }
        }
        write(bytes, text.substring(start));
        return bytes.toByteString();
    }

    private static void write(ByteString.Output target, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        target.write(bytes, 0, bytes.length);
    }

    /** Returns valid Unicode, in which each byte that is not UTF-8 is written as {@code \xff}. */
    public static String toUnicode(String text) {
        StringBuilder valid = new StringBuilder();
        text.codePoints().forEach(point -> {
            if (isRawByte(point)) {
                valid.append("\\x").append(Integer.toHexString(point - ESCAPE_BASE));
            } else {
                valid.appendCodePoint(point);
            }
        });
        return valid.toString();
    }

    private static boolean isRawByte(int codePoint) {
        return codePoint >= ESCAPE_BASE + 0x80 && codePoint <= ESCAPE_BASE + 0xff;
    }
}
