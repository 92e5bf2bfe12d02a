package io.dbfs.common.text;

import com.google.protobuf.ByteString;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Makes text that users control safe to print on a terminal or in a log. Strings may contain raw bytes as in {@link ByteText}. */
public final class Quoting {
    private static final String SHELL_SPECIAL = " !\"$&'()*;<=>?[\\^`|";
    private static final String SPECIAL_WITH_APOSTROPHE = "!\"$&()*;<=>?[\\^`|#~{}";
    private static final String NAMED_CONTROLS = "\007\b\t\n\013\f\r";
    private static final String CONTROL_NAMES = "abtnvfr";

    private Quoting() {}

    /** Quotes a name as {@link #name(String)} does. */
    public static String name(ByteString name) {
        return name(ByteText.decode(name));
    }

    /** Quotes a name or path if necessary, as {@code ls --quoting-style=shell-escape} does. A shell reads it back as the same bytes. */
    public static String name(String name) {
        if (name.codePoints().allMatch(Quoting::isPrintable)) {
            if (!needsQuotes(name)) {
                return name;
            }
            if (name.contains("'") && !containsAny(name, SPECIAL_WITH_APOSTROPHE)) {
                return '"' + name + '"';
            }
        }
        StringBuilder quoted = new StringBuilder("'");
        boolean escaping = false;
        for (int point : name.codePoints().toArray()) {
            if (point == '\'') {
                quoted.append("'\\''");
            } else if (isPrintable(point)) {
                quoted.append(escaping ? "''" : "").appendCodePoint(point);
            } else {
                quoted.append(escaping ? "" : "'$'").append(escape(point));
            }
            escaping = !isPrintable(point);
        }
        return quoted.append('\'').toString();
    }

    /** Returns a message as one line, in which unprintable characters are replaced by C escape sequences. */
    public static String line(String message) {
        return replaceUnprintable(message, Quoting::escape);
    }

    /** Escapes the unprintable characters that JSON allows in strings, and replaces raw bytes as {@link ByteText#toUnicode} does. */
    public static String json(String json) {
        return replaceUnprintable(json, point -> {
            String character = Character.toString(point);
            if (point == '\n') {
                return character;
            }
            return Character.getType(point) == Character.SURROGATE
                    ? ByteText.toUnicode(character).replace("\\", "\\\\")
                    : character
                            .chars()
                            .mapToObj(unit -> String.format("\\u%04x", unit))
                            .collect(Collectors.joining());
        });
    }

    private static String replaceUnprintable(String text, IntFunction<String> replacement) {
        StringBuilder safe = new StringBuilder(text.length());
        text.codePoints().forEach(point -> {
            if (isPrintable(point)) {
                safe.appendCodePoint(point);
            } else {
                safe.append(replacement.apply(point));
            }
        });
        return safe.toString();
    }

    private static boolean needsQuotes(String name) {
        return name.isEmpty()
                || name.startsWith("#")
                || name.startsWith("~")
                || name.equals("{")
                || name.equals("}")
                || containsAny(name, SHELL_SPECIAL);
    }

    private static boolean containsAny(String text, String characters) {
        return text.chars().anyMatch(character -> characters.indexOf(character) >= 0);
    }

    private static boolean isPrintable(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                false;
            // Bidirectional overrides and isolates reorder the rest of the line.
            default -> (point < 0x202a || point > 0x202e) && (point < 0x2066 || point > 0x2069);
        };
    }

    private static String escape(int point) {
        int named = NAMED_CONTROLS.indexOf(point);
        if (named >= 0) {
            return "\\" + CONTROL_NAMES.charAt(named);
        }
        StringBuilder octal = new StringBuilder();
        for (byte value : ByteText.encode(Character.toString(point)).toByteArray()) {
            octal.append(String.format("\\%03o", Byte.toUnsignedInt(value)));
        }
        return octal.toString();
    }
}
