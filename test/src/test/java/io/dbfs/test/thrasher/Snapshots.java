package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.dbfs.test.harness.DbfsCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Takes, deletes and verifies snapshots. One thread at a time changes it. */
final class Snapshots {
    private static final int KEPT_MAX = 4;

    /** @param side the cluster of the mirror pair that served when it was taken, which alone can serve it */
    record Snapshot(String name, String side, Capture capture) {}

    private final Thrasher run;
    private final List<Snapshot> kept = new ArrayList<>();
    private final Set<String> deleted = new HashSet<>();
    private int serial;
    private volatile Optional<Snapshot> source = Optional.empty();

    Snapshots(Thrasher run) {
        this.run = run;
    }

    /** Returns the snapshot from which the workers may restore in this round. */
    Optional<Snapshot> source() {
        return source;
    }

    void chooseSource(Round round, Dice dice) {
        source = readable().isEmpty() || round.had(Round.Event.SWITCH)
                ? Optional.empty()
                : Optional.of(dice.oneOf(readable()));
    }

    private List<Snapshot> readable() {
        return kept.stream()
                .filter(snapshot -> snapshot.side().equals(run.mirror().servingSide()))
                .toList();
    }

    boolean isFull() {
        return kept.size() >= KEPT_MAX;
    }

    List<Snapshot> kept() {
        return List.copyOf(kept);
    }

    DbfsCommand.Result take() {
        Snapshot snapshot = new Snapshot("s" + ++serial, run.mirror().servingSide(), new Capture(run.workspaces()));
        DbfsCommand.Result result = run.admin().attempt("snapshot create " + snapshot.name() + " --json");
        if (result.status() == 0) {
            boolean isFlushed = JsonParser.parseString(result.out())
                    .getAsJsonObject()
                    .getAsJsonArray("unflushed_mounts")
                    .isEmpty();
            snapshot.capture().complete(isFlushed ? Workspace.Loss.NONE : Workspace.Loss.UNSYNCED);
        }
        if (!snapshot.side().equals(MirrorActions.SWITCHING)
                && snapshot.side().equals(run.mirror().servingSide())) {
            kept.add(snapshot);
        }
        return result;
    }

    DbfsCommand.Result deleteOne(Dice dice) {
        Snapshot snapshot = dice.oneOf(
                kept.stream().filter(one -> !source.equals(Optional.of(one))).toList());
        kept.remove(snapshot);
        DbfsCommand.Result result = run.admin().attempt("snapshot delete " + snapshot.name());
        if (result.status() == 0) {
            deleted.add(snapshot.name());
        }
        return result;
    }

    /** Gives up the snapshots that an action is known to destroy. The next {@link #tidy} deletes them. */
    void abandon(Predicate<Snapshot> isLost) {
        kept.removeIf(isLost);
        deleted.clear();
    }

    /** Checks the list of snapshots, and deletes the manual ones that the model does not know. */
    void tidy() {
        List<String> listed = list();
        kept.removeIf(snapshot -> !snapshot.capture().isComplete() && !listed.contains(snapshot.name()));
        kept.forEach(snapshot -> snapshot.capture().seal());
        List<String> names = kept.stream().map(Snapshot::name).toList();
        assertTrue(
                listed.containsAll(names) && Collections.disjoint(listed, deleted),
                "the snapshots are " + listed + " (expected: " + names + ")");
        listed.stream()
                .filter(name -> !names.contains(name) && !name.startsWith("auto-"))
                .forEach(this::delete);
    }

    /** Deletes the scheduled snapshots, whose contents the model does not know. */
    void deleteScheduled() {
        run.admin().run("snapshot schedule --off");
        list().stream().filter(name -> name.startsWith("auto-")).forEach(this::delete);
    }

    private void delete(String name) {
        run.admin().runUntil("snapshot delete " + name, result -> result.status() == 0 || !list().contains(name));
    }

    private List<String> list() {
        return Admin.objects(run.admin().object("snapshot list").get("snapshots")).stream()
                .map(snapshot -> Admin.text(snapshot, "name"))
                .toList();
    }

    void verify(Program program, ClientMount mount) {
        for (Snapshot snapshot : readable()) {
            for (Workspace workspace : run.workspaces()) {
                String path = "/.snapshots/" + snapshot.name() + workspace.path();
                snapshot.capture().verify(path, workspace, program.scan(mount.at(path), Set.of()));
            }
            run.journal().countStep("snapshots verified");
        }
    }
}
