package io.dbfs.search;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A name as a sequence of characters. Names are bytes, as a rule UTF-8; a byte that belongs to no character is kept as a symbol of its
 * own, so that each name has one sequence and each sequence one name.
 */
final class NameText {
    /** Added to a byte that is not part of a character: a range that no character is in. */
    private static final int LONE_BYTE = 0xDC00;

    private static final int CONTINUATION_BITS = 6;

    private NameText() {}

    /** The characters of a name, and its lone bytes as 0xDC80 to 0xDCFF. */
    static int[] symbols(byte[] name) {
        int[] symbols = new int[name.length];
        int count = 0;
        int at = 0;
        while (at < name.length) {
            int length = characterLength(name, at);
            symbols[count++] = length == 0 ? LONE_BYTE + (name[at] & 0xFF) : character(name, at, length);
            at += Math.max(1, length);
        }
        return Arrays.copyOf(symbols, count);
    }

    /** Returns the name in lower case. */
    static byte[] fold(byte[] name) {
        return isAscii(name) ? foldAscii(name) : bytes(fold(symbols(name)));
    }

    /** Returns the symbols in lower case. */
    static int[] fold(int[] symbols) {
        return Arrays.stream(symbols).map(NameText::fold).toArray();
    }

    static int fold(int symbol) {
        return Character.toLowerCase(symbol);
    }

    /** The name that has these symbols. */
    static byte[] bytes(int[] symbols) {
        ByteArrayOutputStream name = new ByteArrayOutputStream(symbols.length * 2);
        for (int symbol : symbols) {
            if (symbol >= Character.MIN_SURROGATE && symbol <= Character.MAX_SURROGATE) {
                name.write(symbol - LONE_BYTE);
            } else {
                name.writeBytes(Character.toString(symbol).getBytes(StandardCharsets.UTF_8));
            }
        }
        return name.toByteArray();
    }

    private static boolean isAscii(byte[] name) {
        for (byte letter : name) {
            if (letter < 0) {
                return false;
            }
        }
        return true;
    }

    private static byte[] foldAscii(byte[] name) {
        byte[] folded = name.clone();
        for (int i = 0; i < folded.length; i++) {
            if (folded[i] >= 'A' && folded[i] <= 'Z') {
                folded[i] = (byte) (folded[i] + 'a' - 'A');
            }
        }
        return folded;
    }

    /** Bytes of the character that begins there; 0 if none does. */
    private static int characterLength(byte[] name, int at) {
        int first = name[at] & 0xFF;
        if (first < 0x80) {
            return 1;
        }
        int length = first >= 0xF0 ? 4 : first >= 0xE0 ? 3 : 2;
        if (first < 0xC2 || first > 0xF4 || at + length > name.length) {
            return 0;
        }
        for (int i = at + 1; i < at + length; i++) {
            if ((name[i] & 0xC0) != 0x80) {
                return 0;
            }
        }
        return isCanonical(character(name, at, length), length) ? length : 0;
    }

    /** Rejects overlong encodings, surrogates and values beyond Unicode, as RFC 3629 requires. */
    private static boolean isCanonical(int character, int length) {
        return switch (length) {
            case 3 -> character >= 0x800 && (character < 0xD800 || character > 0xDFFF);
            case 4 -> character >= 0x10000 && character <= Character.MAX_CODE_POINT;
            default -> true;
        };
    }

    private static int character(byte[] name, int at, int length) {
        if (length == 1) {
            return name[at];
        }
        int character = name[at] & (0x7F >> length);
        for (int i = at + 1; i < at + length; i++) {
            character = (character << CONTINUATION_BITS) | (name[i] & 0x3F);
        }
        return character;
    }
}
