package io.dbfs.test.history;

import io.dbfs.test.history.AnswerSource.Logged;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * The calls that one group's log answered, in its order, and where between them other calls can have been: gap n is before the nth,
 * from 0.
 */
final class LogOrder {
    private final List<RecordedCall> calls;
    /** Of the calls from the nth on, the earliest end. */
    private final long[] endsFrom;
    /** Of the calls before the nth, the latest start. */
    private final long[] startsBefore;
    /** By object, the places of what changed it. */
    private final Map<String, TreeSet<Integer>> changes = new HashMap<>();

    LogOrder(List<RecordedCall> answered) {
        calls = answered.stream()
                .filter(call -> call.source() instanceof Logged)
                .sorted(Comparator.comparingLong(
                                (RecordedCall call) -> place(call).index())
                        .thenComparingInt(call -> place(call).position())
                        .thenComparingLong(RecordedCall::startNanos))
                .toList();
        endsFrom = new long[calls.size() + 1];
        endsFrom[calls.size()] = Long.MAX_VALUE;
        for (int i = calls.size() - 1; i >= 0; i--) {
            endsFrom[i] = Math.min(endsFrom[i + 1], calls.get(i).endNanos());
        }
        startsBefore = new long[calls.size() + 1];
        startsBefore[0] = Long.MIN_VALUE;
        for (int i = 0; i < calls.size(); i++) {
            startsBefore[i + 1] = Math.max(startsBefore[i], calls.get(i).startNanos());
            for (String object : calls.get(i).changedObjects()) {
                changes.computeIfAbsent(object, first -> new TreeSet<>()).add(i);
            }
        }
    }

    List<RecordedCall> calls() {
        return calls;
    }

    /** Two changes at one place, or a call that has a place before one that had ended when it started. */
    Optional<HistoryViolation> contradiction() {
        for (int i = 0; i + 1 < calls.size(); i++) {
            RecordedCall call = calls.get(i);
            RecordedCall next = calls.get(i + 1);
            if (place(call).isEntry() && place(call).equals(place(next))) {
                return Optional.of(
                        new HistoryViolation(next, "another place in the log than " + call.process() + "'s"));
            }
            if (endsFrom[i + 1] < call.startNanos()) {
                RecordedCall earlier = calls.subList(i + 1, calls.size()).stream()
                        .filter(other -> other.endNanos() < call.startNanos())
                        .findFirst()
                        .orElseThrow();
                String expected = "a place in the log after " + place(earlier) + ", which had been answered before";
                return Optional.of(new HistoryViolation(call, expected, Optional.of(earlier)));
            }
        }
        return Optional.empty();
    }

    /** The first gap that a call can have been in: behind all that had ended when it started. */
    int firstGap(RecordedCall call) {
        return call.source() instanceof AnswerSource.Cached cached
                ? firstGap(call, cached)
                : firstWhere(i -> endsFrom[i] >= call.startNanos());
    }

    /**
     * A cache is behind the entry that filled it, and behind every change of its objects that had been acknowledged. A change that is
     * still in progress may be visible elsewhere already: it is acknowledged when all caches are invalidated.
     */
    private int firstGap(RecordedCall call, AnswerSource.Cached cached) {
        int gap = firstWhere(i -> i == calls.size() || place(calls.get(i)).index() > cached.since());
        for (String object : call.objects()) {
            gap = Math.max(
                    gap,
                    changes.getOrDefault(object, new TreeSet<>()).headSet(lastGap(call), false).descendingSet().stream()
                            .filter(place -> calls.get(place).endNanos() < call.startNanos())
                            .findFirst()
                            .map(place -> place + 1)
                            .orElse(0));
        }
        return gap;
    }

    /** The last gap that a call can have been in: before all that started when it had ended. */
    int lastGap(RecordedCall call) {
        return firstWhere(i -> i == calls.size() || startsBefore[i + 1] > call.endNanos());
    }

    /** The first gap with a property that all later ones have too, the last one at least. */
    private int firstWhere(IntPredicate property) {
        int low = 0;
        int high = calls.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (property.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private static Logged place(RecordedCall call) {
        return (Logged) call.source();
    }
}
