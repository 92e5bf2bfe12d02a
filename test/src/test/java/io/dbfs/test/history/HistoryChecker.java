package io.dbfs.test.history;

import io.dbfs.test.harness.Shrinker;
import io.dbfs.test.history.CallKind.Group;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Checks recorded histories. Each group's calls must have the results that the model gives them in the order of the group's log, and that
 * order must be one that the programs can have seen: a call that ended before another started comes first.
 */
final class HistoryChecker {
    private static final int SHRINKING_TRIES_MAX = 2000;

    private HistoryChecker() {}

    /** The first wrong answer of a group; empty if the history is right. */
    static Optional<HistoryViolation> check(Collection<RecordedCall> history) {
        for (Group group : Group.values()) {
            Optional<HistoryViolation> violation = check(group, history);
            if (violation.isPresent()) {
                return violation;
            }
        }
        return Optional.empty();
    }

    private static Optional<HistoryViolation> check(Group group, Collection<RecordedCall> history) {
        List<RecordedCall> calls =
                history.stream().filter(call -> call.kind().group() == group).toList();
        if (group == Group.JOURNALS) {
            return JournalCheck.check(calls);
        }
        LogOrder order = new LogOrder(calls);
        return order.contradiction().or(() -> {
            Replay replay = new Replay(order, calls);
            return replay.run().map(violation -> withCause(violation, order, replay));
        });
    }

    private static HistoryViolation withCause(HistoryViolation violation, LogOrder order, Replay replay) {
        OptionalInt match = replay.lastMatch(violation.call());
        return match.isPresent() && match.getAsInt() < order.calls().size()
                ? new HistoryViolation(
                        violation.call(),
                        violation.expected(),
                        Optional.of(order.calls().get(match.getAsInt())))
                : violation;
    }

    /** The calls of a wrong history that alone lead to the same violation. */
    static List<RecordedCall> shrink(List<RecordedCall> history, HistoryViolation violation) {
        Optional<HistoryViolation> same = Optional.of(violation);
        return new Shrinker<RecordedCall>(part -> check(part).equals(same), SHRINKING_TRIES_MAX).shrink(history);
    }
}
