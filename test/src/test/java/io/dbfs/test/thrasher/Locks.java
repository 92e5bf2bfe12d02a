package io.dbfs.test.thrasher;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Programs on both mounts increment counters under locks. No increment that was synced may be lost. Thread-safe. */
final class Locks {
    static final String DIRECTORY = "/locks";
    /** The kinds of locks. Each protects the counter in the file of its name. */
    static final List<String> KINDS = List.of("flock", "lockf");

    /** The counter that the mounts increment in turns, so that each obtains a delegation and the other recalls it. */
    private static final String DELEGATED = "delegated";

    /** Longer than the cluster refuses a delegation after a recall. */
    private static final long TURN_MILLIS = 10_000;

    private static final long OVERLAP_MILLIS = 500;

    private final Thrasher run;
    private final Deque<SqliteDatabase> unchecked = new ConcurrentLinkedDeque<>();
    private final AtomicInteger databases = new AtomicInteger();
    private final Map<String, NavigableSet<Long>> synced = new ConcurrentHashMap<>();

    Locks(Thrasher run) {
        this.run = run;
    }

    void work(Round round, ClientMount mount, String kind, Program program, Dice dice) {
        while (!round.isOver()) {
            long start = System.nanoTime();
            try (Program.Descriptor file = program.open(mount.at(DIRECTORY + "/" + kind), "RDWR")) {
                increment(round, file, kind);
                // Some locks are held through a whole fault, and are released by a close during it.
                for (int left = dice.oneIn(4) ? dice.between(1, 30) : 0; left > 0 && !round.isOver(); left--) {
                    dice.idle(500, 500);
                }
            } catch (CallFailure failure) {
                Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
                run.journal().error(failure, elapsed, round.allowsWithLock(failure, mount, elapsed));
                return;
            }
            dice.idle(0, 300);
        }
    }

    /** Keeps the file open, and releases the lock with an uncommitted write that must never replace a later one. */
    void workInTurns(Round round, ClientMount mount, Program program, Dice dice) {
        long start = System.nanoTime();
        try (Program.Descriptor file = program.open(mount.at(DIRECTORY + "/" + DELEGATED), "RDWR")) {
            while (awaitTurn(round, mount, dice)) {
                start = System.nanoTime();
                increment(round, file, DELEGATED);
                program.call("write", file.number(), 0, program.read("pread", file.number()));
                program.call("unlockf", file.number());
            }
        } catch (CallFailure failure) {
            Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
            run.journal().error(failure, elapsed, round.allowsWithLock(failure, mount, elapsed));
        }
    }

    /** Pauses for a moment, and then until it is this mount's turn. Returns false at the end of the round. */
    private boolean awaitTurn(Round round, ClientMount mount, Dice dice) {
        List<ClientMount> mounts = run.clients().mounts();
        long offsetMillis = mounts.indexOf(mount) * TURN_MILLIS;
        do {
            dice.idle(50, 400);
        } while (!round.isOver()
                && Math.floorMod(
                                TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) + offsetMillis,
                                mounts.size() * TURN_MILLIS)
                        > TURN_MILLIS + OVERLAP_MILLIS);
        return !round.isOver();
    }

    void newDatabase(Round round) {
        unchecked.add(new SqliteDatabase(run, round, DIRECTORY + "/" + databases.incrementAndGet() + ".db"));
    }

    void workOnDatabase(Round round, ClientMount mount, Program program, Dice dice) {
        while (awaitTurn(round, mount, dice) && !round.hasCrashed(mount)) {
            currentDatabase(round).step(program, mount);
        }
    }

    /** Replaces a database that may be damaged, so that the checks continue after a fault. */
    private synchronized SqliteDatabase currentDatabase(Round round) {
        if (unchecked.isEmpty() || (unchecked.getLast().mayBeDamaged() && !round.hasReleasedAllLocks())) {
            newDatabase(round);
        }
        return unchecked.getLast();
    }

    private void increment(Round round, Program.Descriptor file, String kind) {
        Program program = file.program();
        program.call(kind.equals(DELEGATED) ? "lockf" : kind, file.number());
        long highest = values(kind).last();
        String text = program.read("pread", file.number()).toStringUtf8();
        long value = text.isEmpty() ? 0 : Long.parseLong(text);
        program.call(
                "write", file.number(), 0, ByteString.copyFromUtf8(String.format(Locale.ROOT, "%012d", value + 1)));
        program.call("fsync", file.number());
        if ((!values(kind).add(value + 1) || value < highest) && !round.had(Round.Event.FAILOVER)) {
            throw new AssertionError("the counter under " + kind + " was " + value + ", although "
                    + values(kind).last() + " had been synced");
        }
        run.journal().countStep("LOCK");
    }

    private NavigableSet<Long> values(String kind) {
        return synced.computeIfAbsent(kind, any -> new ConcurrentSkipListSet<>(Set.of(0L)));
    }

    /** Accepts that the counters have gone back. */
    synchronized void forget() {
        synced.clear();
        unchecked.clear();
    }

    /** Checks the counters while no program holds a lock. This blocks if a lock has not been released. */
    void check(Program program, ClientMount mount) {
        unchecked.forEach(database -> database.check(program, mount));
        unchecked.clear();
        for (String kind : Stream.concat(KINDS.stream(), Stream.of(DELEGATED)).toList()) {
            try (Program.Descriptor file = program.open(mount.at(DIRECTORY + "/" + kind), "RDWR CREAT")) {
                increment(new Round(), file, kind);
            }
        }
    }
}
