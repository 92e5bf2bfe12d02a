package io.dbfs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class NamePatternTest {
    @Test
    void patternsMatchAsInAShell() {
        assertTrue(matches("*", "name") && matches("n?m*", "name") && matches("[!a-m]*", "name"));
        assertTrue(matches("a\\*", "a*") && matches("a[]]", "a]") && matches("[a", "[a") && matches(".*", ".hidden"));
        assertTrue(matches("[&&a]", "&") && matches("(a|b)", "(a|b)") && matches("[\\^]", "^"));
        assertFalse(matches("*", ".hidden") || matches("?", "ab") || matches("[!a-z]", "b") || matches("a\\*", "ab"));
        assertEquals("a*", new NamePattern("a\\*").name());
        assertTrue(new NamePattern("a\\*").isLiteral());
    }

    private static boolean matches(String pattern, String name) {
        return new NamePattern(pattern).matches(name);
    }
}
