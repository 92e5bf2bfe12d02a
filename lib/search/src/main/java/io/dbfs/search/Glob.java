package io.dbfs.search;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A pattern for whole names as in glob(7): {@code *}, {@code ?}, {@code [a-z]} and {@code [!a-z]}. A backslash escapes
 * the next character. As with {@code find -name}, a star also matches a leading dot. Matching takes at most the product
 * of both lengths. Immutable.
 */
final class Glob {
    private static final int STAR = -1;
    private static final int ANY = -2;
    private static final int SET = -3;

    private final boolean ignoresCase;
    private final List<Part> parts = new ArrayList<>();

    /**
     * @param symbol a character that stands for itself; or {@link #STAR}, {@link #ANY}, {@link #SET}
     * @param members of a set
     */
    private record Part(int symbol, IntPredicate members) {}

    /**
     * Parses a pattern.
     *
     * @throws FsException EINVAL for an unterminated set or a trailing backslash
     */
    Glob(byte[] pattern, boolean ignoresCase) {
        this.ignoresCase = ignoresCase;
        int[] symbols = NameText.symbols(pattern);
        int at = 0;
        while (at < symbols.length) {
            at = parse(symbols, at);
        }
    }

    private int parse(int[] pattern, int at) {
        switch (pattern[at]) {
            case '*' -> {
                if (parts.isEmpty() || last().symbol != STAR) {
                    parts.add(new Part(STAR, symbol -> true));
                }
            }
            case '?' -> parts.add(new Part(ANY, symbol -> true));
            case '[' -> {
                return parseSet(pattern, at + 1);
            }
            case '\\' -> {
                if (at + 1 == pattern.length) {
                    throw new FsException(Errno.EINVAL, "the pattern ends with a backslash");
                }
                parts.add(literal(pattern[at + 1]));
                return at + 2;
            }
            default -> parts.add(literal(pattern[at]));
        }
        return at + 1;
    }

    private Part last() {
        return parts.get(parts.size() - 1);
    }

    private Part literal(int symbol) {
        int wanted = cased(symbol);
        return new Part(wanted, other -> other == wanted);
    }

    private int cased(int symbol) {
        return ignoresCase ? NameText.fold(symbol) : symbol;
    }

    /** The first member may be a closing bracket. */
    private int parseSet(int[] pattern, int begin) {
        boolean inverted = begin < pattern.length && (pattern[begin] == '!' || pattern[begin] == '^');
        int first = inverted ? begin + 1 : begin;
        int at = first;
        IntPredicate members = symbol -> false;
        while (at < pattern.length && (pattern[at] != ']' || at == first)) {
            boolean isRange = at + 2 < pattern.length && pattern[at + 1] == '-' && pattern[at + 2] != ']';
            int from = cased(pattern[at]);
            int to = isRange ? cased(pattern[at + 2]) : from;
            members = members.or(symbol -> symbol >= from && symbol <= to);
            at += isRange ? 3 : 1;
        }
        if (at >= pattern.length) {
            throw new FsException(Errno.EINVAL, "the pattern has a '[' without a ']'");
        }
        parts.add(new Part(SET, inverted ? members.negate() : members));
        return at + 1;
    }

    /** Whether the whole name matches. */
    boolean matches(byte[] name) {
        int[] symbols = NameText.symbols(name);
        if (ignoresCase) {
            symbols = NameText.fold(symbols);
        }
        int part = 0;
        int at = 0;
        int star = -1;
        int starAt = 0;
        while (at < symbols.length) {
            if (part < parts.size() && parts.get(part).symbol == STAR) {
                star = part++;
                starAt = at;
            } else if (part < parts.size() && parts.get(part).members.test(symbols[at])) {
                part++;
                at++;
            } else if (star >= 0) {
                // The last star consumes one more character. Earlier stars need no backtracking.
                part = star + 1;
                at = ++starAt;
            } else {
                return false;
            }
        }
        return part == parts.size() || (part == parts.size() - 1 && last().symbol == STAR);
    }

    /** Returns the substrings that every matching name contains, in lower case. */
    List<Literal> literals() {
        List<Literal> literals = new ArrayList<>();
        int begin = 0;
        for (int end = 0; end <= parts.size(); end++) {
            if (end == parts.size() || parts.get(end).symbol < 0) {
                if (end > begin) {
                    int[] symbols = parts.subList(begin, end).stream()
                            .mapToInt(part -> NameText.fold(part.symbol))
                            .toArray();
                    literals.add(new Literal(NameText.bytes(symbols), end == parts.size()));
                }
                begin = end + 1;
            }
        }
        return literals;
    }

    /**
     * A part of a name.
     *
     * @param isEnd the name ends with it
     */
    record Literal(byte[] folded, boolean isEnd) {}
}
