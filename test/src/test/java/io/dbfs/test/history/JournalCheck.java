package io.dbfs.test.history;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks what crashes leave of journals: files that one mount writes from start to end, and syncs now and then. Everything up to the last
 * fsync must be there, and the whole must be a prefix of what was written.
 */
final class JournalCheck {
    private final StringBuilder written = new StringBuilder();
    private int synced;

    private JournalCheck() {}

    static Optional<HistoryViolation> check(List<RecordedCall> calls) {
        Map<String, JournalCheck> journals = new HashMap<>();
        for (RecordedCall call : calls.stream()
                .sorted(Comparator.comparingLong(RecordedCall::startNanos))
                .toList()) {
            JournalCheck journal = journals.computeIfAbsent(call.arguments().get(0), first -> new JournalCheck());
            if (!journal.accepts(call)) {
                return Optional.of(new HistoryViolation(
                        call, "the first " + journal.synced + " or more characters of " + journal.written));
            }
        }
        return Optional.empty();
    }

    private boolean accepts(RecordedCall call) {
        if (call.kind() == CallKind.JOURNAL_WRITE) {
            written.append(call.arguments().get(2));
        } else if (call.kind() == CallKind.JOURNAL_FSYNC && call.isAnswered()) {
            synced = written.length();
        } else if (call.kind() == CallKind.JOURNAL_READ && call.isAnswered()) {
            return call.result().length() >= synced && written.toString().startsWith(call.result());
        }
        return true;
    }
}
