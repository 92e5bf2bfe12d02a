package io.dbfs.test.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.history.AnswerSource.Cached;
import io.dbfs.test.history.AnswerSource.Logged;
import io.dbfs.test.history.AnswerSource.Missing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Histories made by hand: right ones, and ones with a mistake that a system could make. */
final class HistoryCheckerTest {
    private final List<RecordedCall> history = new ArrayList<>();

    @Test
    void callsOfOneProcessAreRight() {
        change(0, 1, "5", CallKind.CREATE, "/a");
        change(2, 2, "EEXIST", CallKind.CREATE, "/a");
        change(4, 3, "ok", CallKind.LINK, "5", "/b");
        change(6, 4, "ok", CallKind.RENAME, "/a", "/b");
        read(8, 4, "5", CallKind.LOOKUP, "/a");
        change(10, 5, "ok", CallKind.UNLINK, "/a");
        read(12, 5, "ENOENT", CallKind.LOOKUP, "/a");
        read(14, 5, "5", CallKind.LOOKUP, "/b");
        assertRight();
    }

    @Test
    void contentsHaveALogOfTheirOwn() {
        change(0, 9, "5", CallKind.CREATE, "/a");
        change(2, 1, "ok", CallKind.WRITE, "5", "2", "cd");
        change(4, 2, "ok", CallKind.APPEND, "5", "ef");
        read(6, 2, "\0\0cdef", CallKind.READ, "5");
        change(8, 3, "ok", CallKind.TRUNCATE, "5", "3");
        read(10, 3, "\0\0c", CallKind.READ, "5");
        assertRight();
    }

    @Test
    void concurrentCallsAreRightInTheOrderOfTheLog() {
        call("p1", 0, 10, new Logged(2, 0), "EEXIST", CallKind.CREATE, "/a");
        call("p2", 1, 9, new Logged(1, 1), "5", CallKind.CREATE, "/a");
        call("p3", 2, 8, new Logged(1, 0), "ENOENT", CallKind.UNLINK, "/a");
        assertRight();
    }

    @Test
    void aLostUpdateIsFound() {
        change(0, 1, "ok", CallKind.WRITE, "5", "0", "old");
        RecordedCall lost = change(2, 2, "ok", CallKind.WRITE, "5", "0", "new");
        RecordedCall wrong = read(4, 2, "old", CallKind.READ, "5");
        assertWrong(wrong, "new", lost);
    }

    @Test
    void anAnswerFromAnOldLeaderIsFound() {
        change(0, 1, "5", CallKind.CREATE, "/a");
        RecordedCall unlinked = change(2, 2, "ok", CallKind.UNLINK, "/a");
        RecordedCall stale = read(4, 1, "5", CallKind.LOOKUP, "/a");
        assertWrong(stale, "a place in the log after 2.0, which had been answered before", unlinked);
    }

    @Test
    void aRetryThatActsTwiceIsFound() {
        change(0, 1, "ok", CallKind.APPEND, "5", "x");
        RecordedCall wrong = read(2, 2, "xx", CallKind.READ, "5");
        assertEquals(Optional.of(new HistoryViolation(wrong, "x")), HistoryChecker.check(history));
    }

    @Test
    void aLockThatIsGrantedTwiceIsFound() {
        RecordedCall holder = change(0, 1, "ok", CallKind.LOCK, "5", "p1");
        RecordedCall second = change(2, 2, "ok", CallKind.LOCK, "5", "p2");
        assertWrong(second, "EAGAIN", holder);
    }

    @Test
    void oneInodeIdForTwoFilesIsFound() {
        RecordedCall first = change(0, 1, "5", CallKind.CREATE, "/a");
        RecordedCall second = change(2, 2, "5", CallKind.CREATE, "/b");
        assertWrong(second, "the id of a new inode", first);
    }

    @Test
    void aChangeThatNeverReachedTheLogIsFound() {
        change(0, 1, "ok", CallKind.WRITE, "5", "0", "x");
        call("p2", 2, 3, new Cached(0), "ok", CallKind.WRITE, "5", "0", "x");
        assertRight();
        RecordedCall lost = call("p2", 4, 5, new Cached(0), "ok", CallKind.WRITE, "5", "0", "y");
        assertEquals(Optional.of(new HistoryViolation(lost, "a place in the log")), HistoryChecker.check(history));
    }

    @Test
    void twoChangesAtOnePlaceAreFound() {
        change(0, 1, "ok", CallKind.APPEND, "5", "x");
        RecordedCall second = change(2, 1, "ok", CallKind.APPEND, "5", "y");
        assertEquals(second, HistoryChecker.check(history).orElseThrow().call());
    }

    @Test
    void aCacheMayBeOldWhileAChangeIsInProgress() {
        change(0, 1, "5", CallKind.CREATE, "/a");
        call("p2", 10, 20, new Logged(2, 0), "ok", CallKind.UNLINK, "/a");
        call("p1", 12, 13, new Cached(1), "5", CallKind.LOOKUP, "/a");
        call("p3", 12, 13, new Cached(2), "ENOENT", CallKind.LOOKUP, "/a");
        assertRight();
    }

    /** The change is acknowledged once all caches have forgotten the name; a mount that has not cached it sees it before. */
    @Test
    void aCacheMayBeOldWhileOthersSeeTheChangeAlready() {
        change(0, 1, "5", CallKind.CREATE, "/a");
        call("p2", 10, 20, new Logged(2, 0), "ok", CallKind.UNLINK, "/a");
        call("p3", 12, 13, Logged.after(2), "ENOENT", CallKind.LOOKUP, "/a");
        call("p3", 14, 15, new Logged(3, 0), "6", CallKind.CREATE, "/b");
        call("p1", 16, 17, new Cached(1), "5", CallKind.LOOKUP, "/a");
        assertRight();
    }

    @Test
    void aCacheThatMissesAnInvalidationIsFound() {
        change(0, 1, "5", CallKind.CREATE, "/a");
        RecordedCall unlinked = call("p2", 10, 20, new Logged(2, 0), "ok", CallKind.UNLINK, "/a");
        RecordedCall stale = call("p1", 21, 22, new Cached(1), "5", CallKind.LOOKUP, "/a");
        change(30, 3, "6", CallKind.CREATE, "/a");
        assertWrong(stale, "ENOENT", unlinked);
    }

    @Test
    void aCacheThatKnowsTheFutureIsFound() {
        RecordedCall early = call("p1", 1, 2, new Cached(0), "5", CallKind.LOOKUP, "/a");
        change(10, 1, "5", CallKind.CREATE, "/a");
        assertEquals(Optional.of(new HistoryViolation(early, "ENOENT")), HistoryChecker.check(history));
    }

    @Test
    void aCallWithoutAnAnswerIsMadeOnceOrNever() {
        change(0, 1, "ok", CallKind.WRITE, "5", "0", "aaaa");
        call("p2", 2, 9, new Missing(), "", CallKind.APPEND, "5", "x");
        call("p3", 2, 9, new Missing(), "", CallKind.WRITE, "5", "0", "bbbb");
        change(10, 2, "ok", CallKind.WRITE, "5", "1", "c");
        read(12, 2, "bcbb", CallKind.READ, "5");
        read(20, 3, "bcbbx", CallKind.READ, "5");
        assertRight();
        RecordedCall twice = read(22, 4, "bcbbxx", CallKind.READ, "5");
        assertEquals(Optional.of(new HistoryViolation(twice, "bcbbx")), HistoryChecker.check(history));
    }

    @Test
    void aCallWithoutAnAnswerIsNotMadeBeforeItStarts() {
        RecordedCall early = read(0, 1, "x", CallKind.READ, "5");
        call("p2", 2, 9, new Missing(), "", CallKind.APPEND, "5", "x");
        assertEquals(Optional.of(new HistoryViolation(early, "")), HistoryChecker.check(history));
    }

    @Test
    void aFileThatWasMadeAtAnUnknownPlaceInTheLogMayHaveTheInodeThatWasReturned() {
        call("p2", 0, 1, new Missing(), "7", CallKind.CREATE, "/a");
        read(2, 1, "7", CallKind.LOOKUP, "/a");
        assertRight();
    }

    @Test
    void aFileThatWasMadeWithoutAnAnswerHasOneInode() {
        call("p2", 0, 1, new Missing(), "", CallKind.CREATE, "/a");
        call("p3", 0, 1, new Missing(), "", CallKind.RENAME, "/a", "/b");
        read(2, 1, "7", CallKind.LOOKUP, "/a");
        read(4, 2, "7", CallKind.LOOKUP, "/b");
        assertRight();
        RecordedCall other = read(6, 3, "8", CallKind.LOOKUP, "/b");
        assertEquals(other, HistoryChecker.check(history).orElseThrow().call());
    }

    @Test
    void manyCallsWithoutAnAnswerOnManyFilesAreCheckedFast() {
        for (int i = 0; i < 2000; i++) {
            String file = Integer.toString(i);
            call("p2", 4 * i, 4 * i + 1, new Missing(), "", CallKind.APPEND, file, "x");
            read(4 * i + 2, i, i % 2 == 0 ? "x" : "", CallKind.READ, file);
        }
        assertRight();
    }

    @Test
    void manyOverwrittenCallsWithoutAnAnswerOnOneFileAreCheckedFast() {
        for (int i = 0; i < 50; i++) {
            call("p2", 4 * i, 4 * i + 1, new Missing(), "", CallKind.WRITE, "5", "0", Character.toString('A' + i));
            change(4 * i + 2, i, "ok", CallKind.WRITE, "5", "0", "z");
        }

        assertRight();
    }

    @Test
    void aLinkFailsIfACallWithoutAnAnswerHasRemovedTheLastName() {
        RecordedCall made = change(0, 1, "5", CallKind.CREATE, "/a");
        RecordedCall link = change(4, 3, "ENOENT", CallKind.LINK, "5", "/b");
        assertWrong(link, "ok", made);

        call("p2", 2, 3, new Missing(), "", CallKind.UNLINK, "/a");
        assertRight();
    }

    @ParameterizedTest
    @CsvSource({"ab,true", "abc,true", "abcd,true", "a,false", "abd,false", "abcde,false", "EIO,false"})
    void aJournalKeepsWhatWasSyncedAndAPrefixOfTheRest(String left, boolean isRight) {
        call("p1", 0, 1, new Cached(0), "ok", CallKind.JOURNAL_WRITE, "5", "0", "ab");
        call("p1", 2, 3, new Cached(0), "ok", CallKind.JOURNAL_FSYNC, "5");
        call("p1", 4, 5, new Cached(0), "ok", CallKind.JOURNAL_WRITE, "5", "2", "cd");
        call("p1", 6, 7, new Missing(), "", CallKind.JOURNAL_FSYNC, "5");
        call("p2", 8, 9, new Cached(0), left, CallKind.JOURNAL_READ, "5");

        assertEquals(isRight, HistoryChecker.check(history).isEmpty());
    }

    @Test
    void theStoryHasOnlyTheCallsThatMatter() {
        for (int i = 0; i < 100; i++) {
            change(2 * i, i + 1, Integer.toString(1000 + i), CallKind.CREATE, "/" + i);
        }
        change(300, 101, "ok", CallKind.UNLINK, "/17");
        change(302, 102, "ok", CallKind.UNLINK, "/18");
        read(304, 102, "1017", CallKind.LOOKUP, "/17");
        String story = ViolationStory.of(history, HistoryChecker.check(history).orElseThrow());
        assertEquals("""
                Wrong: p1: lookup /17 -> "1017" (after entry 102)
                Expected: ENOENT
                It would have been right before: p1: unlink /17 -> "ok" (entry 101.0)

                     0.000 to      0.001 ms  p1: create /17 -> "1017" (entry 18.0)
                     0.266 to      0.267 ms  p1: unlink /17 -> "ok" (entry 101.0)
                     0.270 to      0.271 ms  p1: lookup /17 -> "1017" (after entry 102)""", story);
    }

    private RecordedCall change(int start, long index, String result, CallKind kind, String... arguments) {
        return call("p1", start, start + 1, new Logged(index, 0), result, kind, arguments);
    }

    private RecordedCall read(int start, long index, String result, CallKind kind, String... arguments) {
        return call("p1", start, start + 1, Logged.after(index), result, kind, arguments);
    }

    /** Times are in microseconds. */
    private RecordedCall call(
            String process,
            int start,
            int end,
            AnswerSource source,
            String result,
            CallKind kind,
            String... arguments) {
        RecordedCall call =
                new RecordedCall(process, kind, Arrays.asList(arguments), result, 1000L * start, 1000L * end, source);
        history.add(call);
        return call;
    }

    private void assertRight() {
        assertEquals(Optional.empty(), HistoryChecker.check(history));
    }

    /** The violation is found, also once the history is shrunk. */
    private void assertWrong(RecordedCall wrong, String expected, RecordedCall cause) {
        HistoryViolation violation = new HistoryViolation(wrong, expected, Optional.of(cause));
        assertEquals(Optional.of(violation), HistoryChecker.check(history));
        assertTrue(HistoryChecker.shrink(history, violation).containsAll(List.of(wrong, cause)));
    }
}
