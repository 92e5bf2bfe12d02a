package io.dbfs.common.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.testing.Seeds;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinTokenTest {
    private static final int RUNS = 100_000;
    private static final String HASH = "0123456789abcdef".repeat(4);
    private static final String SECRET = "fedcba9876543210".repeat(2);
    private static final JoinToken TOKEN =
            new JoinToken(HASH, Set.of(Role.MOUNT, Role.NODE), SECRET, List.of("a.example:7400", "[fe80::1]:7400"));
    private static final String TEXT = "DBFS1-" + HASH + "-node+mount-" + SECRET + "@a.example:7400,[fe80::1]:7400";

    @Test
    void theTextHoldsAll() {
        assertEquals(TEXT, TOKEN.text());
        assertEquals(TOKEN, JoinToken.parse(TEXT));
        assertEquals(TOKEN, JoinToken.parse(" " + TEXT + "\n"), "as copied from a terminal");
    }

    @Test
    void aTokenIsFoundInWhatPeoplePaste() {
        assertEquals(TOKEN, JoinToken.parse("\"" + TEXT + "\""));
        assertEquals(
                TOKEN, JoinToken.parse("  sudo dbfs join '" + TEXT + "' --mount /mnt/dbfs\nKeep this command secret."));
        for (int at = 1; at < TEXT.length(); at++) {
            assertEquals(
                    TOKEN, JoinToken.parse(TEXT.substring(0, at) + "\r\n  " + TEXT.substring(at)), "break at " + at);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "DBFS1, DBFS2, malformed",
        "0123, 012, 64 hexadecimal digits",
        "node+, king+, role: king",
        "fedc, fed, 32 hexadecimal digits",
        "a.example:7400, a.example, host:port",
        "a.example:7400, a.example:74000, host:port",
        "'@', '', truncated"
    })
    void aDamagedTokenIsRefusedWithTheReason(String part, String damage, String reason) {
        String damaged = TEXT.replaceFirst(part, damage);
        String message = refusal(damaged);
        assertTrue(message.contains(reason), message);
    }

    @Test
    void theSecretIsInNoMessageAndNoLog() {
        assertFalse(TOKEN.toString().contains(SECRET));
        String cut = TEXT.substring(0, TEXT.indexOf('@'));
        String message = refusal(cut);
        assertFalse(message.contains(SECRET), message);
    }

    private static String refusal(String text) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> JoinToken.parse(text))
                .getMessage());
    }

    /** Either it is a token, whose text is read again as the same, or it is refused. */
    @Test
    void anyTextIsReadOrRefused() {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        int read = 0;
        for (int i = 0; i < RUNS; i++) {
            StringBuilder text = new StringBuilder(TEXT);
            for (int changes = random.nextInt(4); changes > 0; changes--) {
                change(text, random);
            }
            try {
                JoinToken token = JoinToken.parse(text.toString());
                assertEquals(token, JoinToken.parse(token.text()));
                read++;
            } catch (IllegalArgumentException refused) {
                assertTrue(String.valueOf(refused.getMessage()).startsWith("token: "), () -> "refusal: " + refused);
            }
        }
        assertTrue(read > RUNS / 5 && read < RUNS, "read: " + read);
    }

    private static void change(StringBuilder text, SplittableRandom random) {
        int at = random.nextInt(text.length());
        switch (random.nextInt(4)) {
            case 0 -> text.setCharAt(at, (char) random.nextInt(0x80));
            case 1 -> text.insert(at, (char) random.nextInt(0x10000));
            case 2 -> text.delete(at, Math.min(text.length(), at + 1 + random.nextInt(20)));
            default -> text.insert(at, text.substring(random.nextInt(text.length())));
        }
        if (text.isEmpty()) {
            text.append('-');
        }
    }
}
