package io.dbfs.commands;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.Quoting;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A pattern for names, as in a shell: {@code *}, {@code ?}, {@code [a-z]}, {@code [!a-z]}; a backslash escapes the next
 * character. Names that begin with a dot match only patterns that begin with one.
 */
public final class NamePattern {
    private final String text;
    private final Pattern expression;
    private boolean literal = true;

    NamePattern(String text) {
        this.text = text;
        try {
            this.expression = Pattern.compile(translate(), Pattern.DOTALL);
        } catch (PatternSyntaxException e) {
            throw CommandFailure.usage(
                    Quoting.name(text) + ": invalid range in the pattern (use --no-glob for a literal name)");
        }
    }

    /** Returns the pattern that matches exactly this name or path. */
    public static String escape(String literal) {
        return literal.replaceAll("[\\\\*?\\[]", "\\\\$0");
    }

    /** Whether it matches one name alone, {@link #name}. */
    boolean isLiteral() {
        return literal;
    }

    /** The name that a literal pattern matches. */
    public String name() {
        return text.replaceAll("(?s)\\\\(.)", "$1");
    }

    boolean matches(String name) {
        return (!name.startsWith(".") || text.startsWith("."))
                && expression.matcher(name).matches();
    }

    private String translate() {
        StringBuilder regex = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            int end = letter == '[' ? text.indexOf(']', i + (text.startsWith("[!", i) ? 3 : 2)) : -1;
            if (end > 0) {
                regex.append(set(text.substring(i + 1, end)));
                literal = false;
                i = end;
            } else if (letter == '*' || letter == '?') {
                regex.append(letter == '*' ? ".*" : ".");
                literal = false;
            } else {
                boolean escapes = letter == '\\' && i + 1 < text.length();
                int point = text.codePointAt(escapes ? ++i : i);
                regex.append("\\x{").append(Integer.toHexString(point)).append('}');
                i += Character.charCount(point) - 1;
            }
        }
        return regex.toString();
    }

    private static String set(String members) {
        boolean inverted = members.startsWith("!");
        String escaped = members.substring(inverted ? 1 : 0).replaceAll("[\\\\\\[\\]&^]", "\\\\$0");
        return (inverted ? "[^" : "[") + escaped + "]";
    }
}
