package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An SQLite database with a rollback journal, into which both mounts insert rows during one round. It must stay intact and
 * keep every committed row, unless a statement has failed or may have lost its lock: neither the journal nor its removal is
 * fenced. Thread-safe.
 */
final class SqliteDatabase {
    /** A mount grants locks for this long after a renewal, so a lock can expire that much sooner than a whole lease. */
    private static final int DELEGATION_SECONDS = 5;

    private final Thrasher run;
    private final Round round;
    private final String path;
    private final AtomicLong lastRow = new AtomicLong();
    private final Set<Long> committed = ConcurrentHashMap.newKeySet();

    /** The start time of each mount's current statement. SQLite holds no locks between statements. */
    private final Map<ClientMount, Long> running = new ConcurrentHashMap<>();

    private volatile boolean mayBeDamaged;

    SqliteDatabase(Thrasher run, Round round, String path) {
        this.run = run;
        this.round = round;
        this.path = path;
    }

    /** Checks the database and inserts a row. Skips either step if the other mount has the lock. */
    void step(Program program, ClientMount mount) {
        long start = System.nanoTime();
        try {
            var _ = tryCheck(program, mount);
            long row = lastRow.incrementAndGet();
            if (execute(program, mount, "insert into rows values(" + row + ", randomblob(500))")
                    .isPresent()) {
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
                            mayBeDamaged()
                                    || round.had(Round.Event.NO_SPACE)
                                    || round.allowsWithLock(failure, mount, elapsed));
            if (!round.hasCrashed(mount)) {
                mayBeDamaged = true;
            }
        }
    }

    /** Returns whether any state of the database must be accepted. */
    boolean mayBeDamaged() {
        return running.keySet().stream().anyMatch(this::mayHaveLostLock) || mayBeDamaged || round.hasReleasedAllLocks();
    }

    private boolean mayHaveLostLock(ClientMount mount) {
        Long start = running.get(mount);
        return start != null
                && round.wasDisconnected(mount.host())
                && System.nanoTime() - start
                        >= TimeUnit.SECONDS.toNanos(run.site().shape().lockLeaseSeconds() - DELEGATION_SECONDS);
    }

    /** Waits for as long as a crashed mount has its locks. */
    void check(Program program, ClientMount mount) {
        boolean done = mayBeDamaged();
        while (!done) {
            done = tryCheck(program, mount);
        }
    }

    /** Returns false if the database is locked. */
    private boolean tryCheck(Program program, ClientMount mount) {
        Set<Long> missing = new TreeSet<>(committed);
        Optional<List<String>> integrity = execute(program, mount, "pragma integrity_check");
        Optional<List<String>> rows = execute(program, mount, "select id from rows");
        if (integrity.isEmpty() || rows.isEmpty()) {
            return false;
        }
        if (!mayBeDamaged()) {
            assertEquals(List.of("ok"), integrity.get(), path);
            rows.get().forEach(row -> missing.remove(Long.valueOf(row)));
            assertEquals(Set.of(), missing, "committed rows that are missing from " + path);
            run.journal().countStep("SQLITE_CHECK");
        }
        return true;
    }

    /** Returns the first column of the result, or empty if the database is locked. */
    private Optional<List<String>> execute(Program program, ClientMount mount, String statement) {
        // No faults are injected after the round.
        if (!round.isOver()) {
            running.put(mount, System.nanoTime());
        }
        try {
            return Optional.of(program.call("sql", mount.at(path), statement))
                    .filter(JsonElement::isJsonArray)
                    .map(rows -> rows.getAsJsonArray().asList().stream()
                            .map(JsonElement::getAsString)
                            .toList());
        } finally {
            if (mayHaveLostLock(mount)) {
                mayBeDamaged = true;
            }
            running.remove(mount);
        }
    }
}
