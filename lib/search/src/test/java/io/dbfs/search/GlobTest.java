package io.dbfs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Patterns match as fnmatch(3) does for find. */
@Timeout(60)
final class GlobTest {
    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "*, .hidden, true",
        "*.txt, a.txt, true",
        "*.txt, a.txt~, false",
        "a*b*c, axxbxbxc, true",
        "a*b*c, axxbxbx, false",
        "?, é, true",
        "??, é, false",
        "[a-c]x, bx, true",
        "[!a-c]x, bx, false",
        "[]x], ], true",
        "[a-], -, true",
        "\\*, *, true",
        "\\*, x, false",
        "README, readme, false"
    })
    void matches(String pattern, String name, boolean expected) {
        assertEquals(expected, new Glob(bytes(pattern), false).matches(bytes(name)));
    }

    @Test
    void caseCanBeIgnored() {
        assertTrue(new Glob(bytes("ÄRGER*"), true).matches(bytes("Ärger.txt")));
        assertTrue(new Glob(bytes("[A-C]x"), true).matches(bytes("bX")));
    }

    @Test
    void aByteThatIsNoCharacterCountsAsOne() {
        byte[] name = {'a', (byte) 0xE4, 'b'};
        assertTrue(new Glob(bytes("a?b"), false).matches(name));
        assertTrue(new Glob(name, false).matches(name));
        assertFalse(new Glob(bytes("aäb"), false).matches(name));
    }

    @Test
    void aThousandStarsAreOne() {
        Glob glob = new Glob(bytes("*".repeat(1000) + "x"), false);
        assertFalse(glob.matches(bytes("a".repeat(255))));
        assertTrue(glob.matches(bytes("a".repeat(254) + "x")));
    }

    @Test
    void manyStarsTakeNoLongerThanTheProductOfTheLengths() {
        Glob glob = new Glob(bytes("*a".repeat(500) + "b"), false);
        for (int i = 0; i < 1000; i++) {
            assertFalse(glob.matches(bytes("a".repeat(255))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"[abc", "abc\\", "[", "[]"})
    void aPatternWithoutAnEndIsRefused(String pattern) {
        FsException refused = assertThrows(FsException.class, () -> new Glob(bytes(pattern), false));
        assertEquals(Errno.EINVAL, refused.errno());
    }

    @Test
    void literalPartsAreWhatTheIndexIsAskedFor() {
        List<String> parts = new Glob(bytes("Ab?cd*E[xy]f\\*G"), false)
                .literals().stream()
                        .map(part -> new String(part.folded(), StandardCharsets.UTF_8) + part.isEnd())
                        .toList();
        assertEquals(List.of("abfalse", "cdfalse", "efalse", "f*gtrue"), parts);
    }
}
