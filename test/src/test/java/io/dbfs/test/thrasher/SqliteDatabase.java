package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * An SQLite database with a rollback journal, into which both mounts insert rows. It must stay intact and keep every committed
 * row, unless a lock was lost or a call has failed: neither the journal nor its removal is fenced. Thread-safe.
 */
final class SqliteDatabase {
    private final Thrasher run;
    private final String path;
    private final AtomicLong lastRow = new AtomicLong();
    private final Set<Long> committed = ConcurrentHashMap.newKeySet();
    private volatile boolean mayBeDamaged;

    SqliteDatabase(Thrasher run, String path) {
        this.run = run;
        this.path = path;
    }

    void work(Round round, ClientMount mount, Program program, Dice dice) {
        while (run.locks().awaitTurn(round, mount, dice)) {
            long start = System.nanoTime();
            long row = lastRow.incrementAndGet();
            try {
                if (!program.call("sql", mount.at(path), "insert into rows values(" + row + ", randomblob(500))")
                        .isJsonNull()) {
                    committed.add(row);
                    run.journal().countStep("SQLITE");
                }
            } catch (CallFailure failure) {
                Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
                // SQLite does not report the errno.
                run.journal()
                        .error(
                                failure,
                                elapsed,
                                mayBeDamaged
                                        || round.mayHaveLostLocks()
                                        || round.had(Round.Event.NO_SPACE)
                                        || round.allowsWithLock(failure, mount, elapsed));
                if (!round.hasCrashed(mount)) {
                    forget();
                }
                break;
            }
        }
        if (round.mayHaveLostLocks()) {
            forget();
        }
    }

    /** Accepts any state of the database. */
    private void forget() {
        mayBeDamaged = true;
    }

    void check(Program program, ClientMount mount) {
        if (!mayBeDamaged) {
            assertEquals(List.of("ok"), query(program, mount, "pragma integrity_check"));
            Set<Long> missing = new TreeSet<>(committed);
            query(program, mount, "select id from rows").forEach(row -> missing.remove(Long.valueOf(row)));
            assertEquals(Set.of(), missing, "committed rows that are missing from " + path);
            run.journal().countStep("SQLITE_CHECK");
        }
    }

    /** Waits for as long as a crashed mount has its locks. */
    private List<String> query(Program program, ClientMount mount, String statement) {
        return Stream.generate(() -> program.call("sql", mount.at(path), statement))
                .filter(JsonElement::isJsonArray)
                .findFirst()
                .orElseThrow()
                .getAsJsonArray()
                .asList()
                .stream()
                .map(JsonElement::getAsString)
                .toList();
    }
}
