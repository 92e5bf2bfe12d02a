package io.dbfs.console;

import com.google.protobuf.ByteString;

/** Percent-encodes paths as in URLs, because paths are bytes and JSON can only carry text. */
final class EncodedPath {
    private static final int HEX = 16;
    private static final String PLAIN = "/-._~";

    private EncodedPath() {}

    /** Encodes everything but ASCII letters, digits and {@code /-._~} as %XX. */
    static String encode(ByteString path) {
        StringBuilder text = new StringBuilder(path.size());
        for (byte next : path) {
            char letter = (char) Byte.toUnsignedInt(next);
            if (letter < 0x80 && (Character.isLetterOrDigit(letter) || PLAIN.indexOf(letter) >= 0)) {
                text.append(letter);
            } else {
                text.append('%')
                        .append(Character.toUpperCase(Character.forDigit(letter / HEX, HEX)))
                        .append(Character.toUpperCase(Character.forDigit(letter % HEX, HEX)));
            }
        }
        return text.toString();
    }

    /** @throws ConsoleRefusal if it is not encoded like this */
    static ByteString decode(String text) {
        ByteString.Output path = ByteString.newOutput(text.length());
        for (int at = 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            if (letter == '%' && at + 2 < text.length()) {
                int high = Character.digit(text.charAt(at + 1), HEX);
                int low = Character.digit(text.charAt(at + 2), HEX);
                if (high >= 0 && low >= 0) {
                    path.write(high * HEX + low);
                    at += 2;
                    continue;
                }
            }
            if (letter == '%' || letter >= 0x80) {
                throw new ConsoleRefusal(
                        Refused.BAD_REQUEST, "path: " + text + " (expected: percent-encoded, such as /caf%C3%A9)");
            }
            path.write(letter);
        }
        return path.toByteString();
    }
}
