package io.dbfs.common.text;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Decodes the text files that people write, in the encodings that editors save them in. */
public final class UserText {
    /** Stands for bytes that are not valid in the encoding, such as those of a comment in Latin-1. */
    public static final char INVALID = 0xfffd;

    private static final String BYTE_ORDER_MARK = Character.toString(0xfeff);

    private UserText() {}

    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /** Decodes UTF-8 or UTF-16, with or without a byte order mark. The text must begin with an ASCII character. */
    public static String decode(byte[] bytes) {
        String text = new String(bytes, charsetOf(bytes));
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /** Returns the encoding in which {@link #decode} reads these bytes. */
    public static Charset charsetOf(byte[] bytes) {
        if (bytes.length < 2) {
            return StandardCharsets.UTF_8;
        }
        if (bytes[0] == 0 || (bytes[0] == (byte) 0xfe && bytes[1] == (byte) 0xff)) {
            return StandardCharsets.UTF_16BE;
        }
        boolean isLittleEndian = bytes[1] == 0 || (bytes[0] == (byte) 0xff && bytes[1] == (byte) 0xfe);
        return isLittleEndian ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }
}
