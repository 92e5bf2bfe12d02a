package io.dbfs.test.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the calls of one group again, on the model and in the order of the log. Takes time linear in the length of the history, as long
 * as few calls have no answer: each of those can be anywhere after its start, so all states that make a difference are followed.
 */
final class Replay {
    private static final int HYPOTHESES_MAX = 10_000;

    private final LogOrder order;
    /** Calls without a place in the log, by the first gap that they can have been in. */
    private final Map<Integer, List<RecordedCall>> unplaced;
    /** Inodes that a CREATE without an answer must have made: no other call has. */
    private final Set<String> strayInodes;

    private List<Hypothesis> hypotheses = List.of();

    Replay(LogOrder order, Collection<RecordedCall> calls) {
        this.order = order;
        this.unplaced = calls.stream()
                .filter(call -> call.source() instanceof AnswerSource.Cached
                        || (call.source() instanceof AnswerSource.Missing
                                && call.kind().changes()))
                .collect(Collectors.groupingBy(order::firstGap));
        this.strayInodes = results(calls, CallKind.LOOKUP);
        // A call without a place in the log may have returned its inode all the same.
        List<RecordedCall> answered =
                calls.stream().filter(RecordedCall::isAnswered).toList();
        strayInodes.removeAll(results(answered, CallKind.CREATE));
        strayInodes.removeAll(results(answered, CallKind.MAKE));
    }

    private static Set<String> results(Collection<RecordedCall> calls, CallKind kind) {
        return calls.stream()
                .filter(call -> call.kind() == kind)
                .map(RecordedCall::result)
                .filter(result -> result.matches("\\d.*"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The first call whose result is not that of the model. */
    Optional<HistoryViolation> run() {
        return run(gap -> {});
    }

    /** The last gap before the violation in which the wrong answer would have been right. */
    OptionalInt lastMatch(RecordedCall wrong) {
        int[] last = {-1};
        run(gap -> {
            if (hypotheses.stream().anyMatch(each -> wouldBeRight(each.state(), wrong))) {
                last[0] = gap;
            }
        });
        return last[0] < 0 ? OptionalInt.empty() : OptionalInt.of(last[0]);
    }

    private Optional<HistoryViolation> run(IntConsumer beforeGap) {
        hypotheses = List.of(new Hypothesis());
        for (int gap = 0; gap <= order.calls().size(); gap++) {
            beforeGap.accept(gap);
            for (RecordedCall call : unplaced.getOrDefault(gap, List.of())) {
                boolean cached = call.source() instanceof AnswerSource.Cached;
                hypotheses.forEach(each -> (cached ? each.unread() : each.unmade()).add(call));
            }
            Optional<HistoryViolation> violation = readCaches(gap);
            if (violation.isEmpty() && gap < order.calls().size()) {
                violation = make(order.calls().get(gap));
            }
            if (violation.isPresent()) {
                return violation;
            }
        }
        return Optional.empty();
    }

    private Optional<HistoryViolation> readCaches(int gap) {
        for (RecordedCall call : union(Hypothesis::unread)) {
            branch(call);
            hypotheses.stream()
                    .filter(each -> each.unread().contains(call) && wouldBeRight(each.state(), call))
                    .forEach(each -> each.unread().remove(call));
            if (order.lastGap(call) <= gap) {
                Optional<HistoryViolation> violation =
                        keep(call, each -> each.unread().contains(call) ? expected(each.state(), call) : call.result());
                if (violation.isPresent()) {
                    return violation;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<HistoryViolation> make(RecordedCall call) {
        branch(call);
        return keep(call, each -> each.state().apply(call));
    }

    /** Goes on with the hypotheses that give the call its result; it is wrong if there is none. */
    private Optional<HistoryViolation> keep(RecordedCall call, Function<Hypothesis, String> expected) {
        Set<String> others = new TreeSet<>();
        List<Hypothesis> kept = new ArrayList<>();
        for (Hypothesis each : hypotheses) {
            String result = expected.apply(each);
            if (result.equals(call.result())) {
                kept.add(each);
            } else {
                others.add(result);
            }
        }
        if (kept.isEmpty()) {
            return Optional.of(new HistoryViolation(call, String.join(" or ", others)));
        }
        hypotheses = kept.size() == 1 ? kept : new Hypotheses(kept).toList();
        return Optional.empty();
    }

    /** Adds what comes of calls without an answer that are made now, in any order, if they can matter to this one. */
    private void branch(RecordedCall answered) {
        Set<RecordedCall> related = related(answered);
        if (related.isEmpty()) {
            return;
        }
        Hypotheses found = new Hypotheses(hypotheses);
        Deque<Hypothesis> left = new ArrayDeque<>(hypotheses);
        while (!left.isEmpty()) {
            Hypothesis from = left.remove();
            from.unmade().stream()
                    .filter(related::contains)
                    .flatMap(call -> successes(call).flatMap(result -> from.after(call, result).stream()))
                    .filter(found::add)
                    .forEach(left::add);
            if (found.size() > HYPOTHESES_MAX) {
                throw new IllegalStateException("states that calls without an answer can have led to: more than "
                        + HYPOTHESES_MAX + "; record fewer such calls on the same objects");
            }
        }
        hypotheses = found.toList();
    }

    private Set<RecordedCall> related(RecordedCall answered) {
        Set<RecordedCall> unmade = union(Hypothesis::unmade);
        if (answered.kind() == CallKind.LINK || unmade.stream().anyMatch(call -> call.kind() == CallKind.LINK)) {
            return unmade;
        }
        Set<RecordedCall> related = new HashSet<>();
        Set<String> reached = new HashSet<>(answered.objects());
        boolean grows = !unmade.isEmpty();
        while (grows) {
            grows = false;
            for (RecordedCall call : unmade) {
                if (call.objects().stream().anyMatch(reached::contains) && related.add(call)) {
                    reached.addAll(call.objects());
                    grows = true;
                }
            }
        }
        return related;
    }

    /** The results that it can have had if it changed anything. */
    private Stream<String> successes(RecordedCall call) {
        return call.kind().makesInode()
                ? Stream.concat(
                        strayInodes.stream(),
                        Stream.of(call.startNanos() + " of " + call.process() + ModelState.typeSuffix(call)))
                : Stream.of(ModelState.OK);
    }

    private Set<RecordedCall> union(Function<Hypothesis, Set<RecordedCall>> part) {
        return hypotheses.stream().flatMap(each -> part.apply(each).stream()).collect(Collectors.toSet());
    }

    private static boolean wouldBeRight(ModelState state, RecordedCall call) {
        return expected(state, call).equals(call.result());
    }

    /** Leaves the state as it is: what a cache answers has changed nothing, and must not have had to. */
    private static String expected(ModelState state, RecordedCall call) {
        if (!call.kind().changes()) {
            return state.apply(call);
        }
        ModelState tried = state.copy();
        String result = tried.apply(call);
        boolean isLost = call.source() instanceof AnswerSource.Cached && !tried.equals(state);
        return isLost && result.equals(call.result()) ? "a place in the log" : result;
    }
}
