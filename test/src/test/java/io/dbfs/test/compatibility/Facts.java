package io.dbfs.test.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Describes a public interface as lines of the form {@code SUBJECT: FACT}, such as {@code dbfs gc --dry-run: flag}.
 *
 * <p>Most facts are guarantees: a later release may add them, but must not remove them. Requirements, such as {@code dbfs user add: requires
 * --uid}, are the opposite: a later release may remove them, but must not add them to an existing subject.
 */
final class Facts {
    private static final String SEPARATOR = ": ";
    private static final String REQUIRES = "requires ";

    private final SortedMap<String, SortedSet<String>> bySubject = new TreeMap<>();

    /** Parses the output of {@link #lines}. Empty lines and comments are ignored. */
    static Facts parse(List<String> lines) {
        Facts facts = new Facts();
        for (String line : lines) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            int separator = line.indexOf(SEPARATOR);
            if (separator < 0) {
                throw new IllegalArgumentException("invalid line: " + line + " (expected: SUBJECT: FACT)");
            }
            facts.add(line.substring(0, separator), line.substring(separator + SEPARATOR.length()));
        }
        return facts;
    }

    void add(String subject, String fact) {
        if (subject.contains(SEPARATOR)) {
            throw new IllegalArgumentException(
                    "invalid subject: " + subject + " (expected: no colon followed by a space)");
        }
        bySubject.computeIfAbsent(subject, _ -> new TreeSet<>()).add(fact);
    }

    /** Adds something that a user of the subject must provide. */
    void require(String subject, String what) {
        add(subject, REQUIRES + what);
    }

    /** Returns the facts about a subject, or an empty list if the subject is unknown. */
    List<String> about(String subject) {
        SortedSet<String> facts = bySubject.get(subject);
        return facts == null ? List.of() : List.copyOf(facts);
    }

    /** Returns all facts, sorted by subject. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        bySubject.forEach((subject, facts) -> facts.forEach(fact -> lines.add(subject + SEPARATOR + fact)));
        return lines;
    }

    /** Returns one message for each difference that can break a program written against {@code released}. */
    List<String> incompatibilitiesWith(Facts released) {
        List<String> problems = new ArrayList<>();
        released.bySubject.forEach((subject, before) -> {
            List<String> now = about(subject);
            if (now.isEmpty()) {
                problems.add("removed: " + subject);
                return;
            }
            before.stream()
                    .filter(fact -> !fact.startsWith(REQUIRES) && !now.contains(fact))
                    .forEach(fact -> problems.add("changed: " + subject + ": was \"" + fact + "\", is now " + now));
            now.stream()
                    .filter(fact -> fact.startsWith(REQUIRES) && !before.contains(fact))
                    .forEach(fact -> problems.add("new requirement: " + subject + " " + fact));
        });
        return problems;
    }
}
