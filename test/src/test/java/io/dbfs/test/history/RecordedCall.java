package io.dbfs.test.history;

import io.dbfs.common.Errno;
import java.util.Arrays;
import java.util.List;

/**
 * A call of a program, as it was recorded.
 *
 * @param process who made it, one call at a time
 * @param result if the answer is missing, the error that the program got instead, or empty
 * @param startNanos on a monotonic clock that all processes share
 * @param endNanos when the result was there, or the process gave up
 */
record RecordedCall(
        String process,
        CallKind kind,
        List<String> arguments,
        String result,
        long startNanos,
        long endNanos,
        AnswerSource source) {
    RecordedCall {
        if (arguments.size() != kind.arguments()) {
            throw new IllegalArgumentException(
                    "arguments of " + kind + ": " + arguments.size() + " (expected: " + kind.arguments() + ")");
        }
        if (endNanos < startNanos) {
            throw new IllegalArgumentException("end: " + endNanos + " (expected: >= " + startNanos + ")");
        }
        arguments = List.copyOf(arguments);
    }

    List<String> objects() {
        return kind.objects(arguments);
    }

    /** The objects that caches have to invalidate before the call returns. */
    List<String> changedObjects() {
        if (!kind.changes() || isRefused()) {
            return List.of();
        }
        return kind == CallKind.CLONE ? List.of(arguments.get(1)) : objects();
    }

    boolean isAnswered() {
        return !(source instanceof AnswerSource.Missing);
    }

    RecordedCall withSource(AnswerSource other) {
        return new RecordedCall(process, kind, arguments, result, startNanos, endNanos, other);
    }

    /** Whether the result is an errno. What is refused changes nothing. */
    boolean isRefused() {
        return Arrays.stream(Errno.values()).anyMatch(errno -> errno.name().equals(result));
    }

    /** The same call, had it had this result. */
    RecordedCall withResult(String other) {
        return new RecordedCall(process, kind, arguments, other, startNanos, endNanos, source);
    }
}
