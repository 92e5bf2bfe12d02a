package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run: a system that is drawn from a seed, and rounds of workload, administration and faults on it. */
final class Thrasher implements AutoCloseable {

    private final Dice dice;
    private final Site site;
    private final Journal journal;
    private final Tasks tasks;
    private final Admin admin;
    private final SystemHealth health;
    /** The first workspace rarely changes, so that there is cold data. */
    private final List<Workspace> workspaces =
            Stream.of("cold", "w1", "w2", "w3").map(Workspace::new).toList();

    private final Snapshots snapshots = new Snapshots(this);
    private final Locks locks = new Locks(this);
    private final RoutineCommands routine = new RoutineCommands(this);
    private final MirrorActions mirror = new MirrorActions(this);
    private final ChangeFeed feed = new ChangeFeed(this);
    private final Checks checks = new Checks(this);
    private @Nullable Clients clients;

    Thrasher(Path directory, long seed) throws IOException {
        dice = new Dice(seed);
        site = new Site(directory, Shape.draw(dice.split()));
        journal = new Journal(directory);
        tasks = new Tasks(journal, site::requireNoCrash);
        admin = new Admin(tasks, journal);
        health = new SystemHealth(site, admin);
        journal.print("seed " + seed + ": " + site.shape());
    }

    /** Performs the actions, and throws an {@link AssertionError} if there is a finding. */
    void run(Iterator<Action> actions) throws IOException {
        journal.print("starting the servers and mounts");
        site.create();
        health.awaitServers();
        clients = new Clients(site, admin);
        clients.start();
        withProgram(
                "setup",
                program -> Stream.of(Workspace.PARENT, Locks.DIRECTORY)
                        .forEach(path ->
                                program.call("mkdir", clients().mounts().get(0).at(path))));
        tasks.join(workspaces.stream()
                .map(workspace -> startProgram(
                        workspace.name(),
                        (program, own) -> new Worker(this, new Round(), workspace, program, own).populate()))
                .toList());
        if (!dice.oneIn(4)) {
            admin.run("cluster set " + Site.MAIN + " --yes --after 1s --erasure "
                    + dice.oneOf(site.shape().erasureShapes()));
        }
        checks.storeObject();
        checks.contents();
        while (actions.hasNext()) {
            actions.next().perform(this, dice());
        }
        checks.nothingLeaks();
        checks.logs();
        assertTrue(journal.findings().isEmpty(), String.join("\n", journal.findings()));
    }

    /** Runs a round, and then all checks. */
    void round(String name, String group, Set<Round.Event> events, Consumer<Round> action) {
        thrash(name, group, events, action);
        checks.all();
    }

    /**
     * Runs an action together with the workload, the routine commands and faults.
     *
     * @param group the Raft group at which faults are aimed
     * @param events what the action is known to cause
     */
    void thrash(String name, String group, Set<Round.Event> events, Consumer<Round> action) {
        journal.print("round " + name);
        Round round = new Round();
        events.forEach(round::record);
        Supplier<Set<FaultKind>> injected = round.watchFaults();
        Faults faults = new Faults(this, round, dice());
        faults.damageChunks();
        snapshots.chooseSource(round, dice());
        Dice pace = dice();
        List<Thread> workload = startWorkload(round);
        try {
            Thread acting = tasks.start(name, () -> {
                action.accept(round);
                journal.countAction(name, injected.get());
            });
            int waves = pace.oneIn(8) ? 0 : site.shape().waves();
            for (int wave = 0; wave < waves; wave++) {
                faults.wave(group);
                pace.idle(3_000, 10_000);
            }
            tasks.join(List.of(acting));
            // The workload continues while the servers recover.
            health.awaitServers();
            pace.idle(1_000, 4_000);
        } finally {
            round.end();
        }
        tasks.join(workload);
        journal.print("  workload stopped");
    }

    /** Injects faults while the workload is stopped. */
    void disturb(String name, String group) {
        Round round = new Round();
        Supplier<Set<FaultKind>> injected = round.watchFaults();
        new Faults(this, round, dice()).wave(group);
        journal.countAction(name, injected.get());
        health.awaitServers();
        clients().start();
    }

    private List<Thread> startWorkload(Round round) {
        List<Thread> threads = new ArrayList<>();
        for (Workspace workspace : workspaces.subList(dice.oneIn(8) ? 0 : 1, workspaces.size())) {
            threads.add(startProgram(
                    workspace.name(), (program, own) -> new Worker(this, round, workspace, program, own).work()));
        }
        locks.newDatabase(round);
        for (ClientMount mount : clients().mounts()) {
            threads.add(startProgram(
                    "sqlite-" + mount.name(), (program, own) -> locks.workOnDatabase(round, mount, program, own)));
            threads.add(startProgram(
                    "turns-" + mount.name(), (program, own) -> locks.workInTurns(round, mount, program, own)));
            for (String kind : Locks.KINDS) {
                threads.add(startProgram(
                        kind + "-" + mount.name(), (program, own) -> locks.work(round, mount, kind, program, own)));
            }
        }
        Dice own = dice();
        threads.add(tasks.start("routine", () -> routine.work(round, own)));
        return threads;
    }

    private Thread startProgram(String name, BiConsumer<Program, Dice> body) {
        Dice own = dice();
        return tasks.start(name, () -> {
            try (Program program = new Program(journal)) {
                body.accept(program, own);
            }
        });
    }

    /** Makes system calls, and fails if they block. */
    void withProgram(String name, Consumer<Program> body) {
        try (Program program = new Program(journal)) {
            tasks.run(name, () -> body.accept(program));
        }
    }

    /** Returns an independent source of choices. Only the main thread may call this. */
    Dice dice() {
        return dice.split();
    }

    Site site() {
        return site;
    }

    Clients clients() {
        return Objects.requireNonNull(clients);
    }

    Journal journal() {
        return journal;
    }

    Tasks tasks() {
        return tasks;
    }

    Admin admin() {
        return admin;
    }

    SystemHealth health() {
        return health;
    }

    List<Workspace> workspaces() {
        return workspaces;
    }

    Snapshots snapshots() {
        return snapshots;
    }

    Locks locks() {
        return locks;
    }

    RoutineCommands routine() {
        return routine;
    }

    MirrorActions mirror() {
        return mirror;
    }

    ChangeFeed feed() {
        return feed;
    }

    Checks checks() {
        return checks;
    }

    /** Saves the logs with the stacks of all processes, the calls, and the state as the commands report it. */
    void saveEvidence(Path target) throws IOException {
        tasks.cancel();
        ProcessHandle.current()
                .descendants()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .forEach(process -> Shell.tryRun(Path.of("/"), Duration.ofSeconds(10), "kill -QUIT " + process.pid()));
        site.write(
                "state.txt",
                Stream.of("status", "status --lost", "slow", "tasks")
                        .map(command -> admin.attempt(command + " --timeout 3s"))
                        .map(result -> result.out() + result.err())
                        .collect(Collectors.joining("\n")));
        Shell.run(
                site.file(""),
                "cp *.log *.trace *.txt '" + Files.createDirectories(target).toAbsolutePath() + "'");
    }

    @Override
    public void close() {
        feed.stop();
        tasks.cancel();
        try (journal;
                site) {
            if (clients != null) {
                clients.close();
            }
        }
    }
}
