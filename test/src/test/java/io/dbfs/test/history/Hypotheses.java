package io.dbfs.test.history;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A set of hypotheses without redundant ones. Otherwise each call without an answer whose effect is overwritten would double their number.
 * They must not change while they are in here.
 */
final class Hypotheses {
    private final Map<ModelState, List<Hypothesis>> byState = new LinkedHashMap<>();
    private int size;

    Hypotheses(List<Hypothesis> first) {
        first.forEach(this::add);
    }

    /** Returns false if it is redundant. */
    @CanIgnoreReturnValue
    boolean add(Hypothesis added) {
        List<Hypothesis> alike = byState.computeIfAbsent(added.state(), first -> new ArrayList<>());
        if (alike.stream().anyMatch(other -> allowsAllOf(other, added))) {
            return false;
        }
        size -= alike.size();
        alike.removeIf(other -> allowsAllOf(added, other));
        alike.add(added);
        size += alike.size();
        return true;
    }

    private static boolean allowsAllOf(Hypothesis wider, Hypothesis other) {
        return wider.unmade().containsAll(other.unmade()) && other.unread().containsAll(wider.unread());
    }

    int size() {
        return size;
    }

    List<Hypothesis> toList() {
        return byState.values().stream().flatMap(List::stream).toList();
    }
}
