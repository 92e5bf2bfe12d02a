package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.names.JournalRules;
import io.dbfs.names.RandomOperations;
import io.dbfs.proto.Inode;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.RenameOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Some seconds of mounts and their programs under faults. The seed also decides how many there are, and how much they do ("swarm testing",
 * Groce et al. 2012). Most schedules are short, since a race needs few operations but a rare order.
 */
final class Schedule {
    private static final int STEPS = 14;
    private static final int LONG_ONE_IN = 100;
    private static final int LONG_FACTOR = 10;
    private static final long FAULTY_MILLIS_PER_STEP = 500;

    /** Without faults, all calls return and all journals are shipped or revoked in this time. */
    private static final long REST_MILLIS = 12_000;

    private static final long SESSION_MILLIS = 5_000;

    /** Programs that pause go on at the same moment, so that they meet. */
    private static final int BURST_MILLIS = 1_200;

    private final long seed;
    private final Mistake mistake;
    private final Simulation simulation;
    private final ModelSupernode supernode;
    private final int steps;
    private final boolean sharesFile;

    /** Once for each program that has not ended. */
    private final List<ModelMount> running = new ArrayList<>();

    private int calls;

    Schedule(long seed, Mistake mistake) {
        this.seed = seed;
        this.mistake = mistake;
        simulation = new Simulation(seed);
        supernode = new ModelSupernode(simulation, mistake);
        steps = simulation.oneIn(LONG_ONE_IN) ? LONG_FACTOR * STEPS : STEPS;
        sharesFile = simulation.oneIn(5);
    }

    /** Returns how many calls programs have made. Fails with the last events if anything is wrong. */
    int run() {
        try {
            IntStream.range(0, simulation.oneIn(3) ? 3 : 2).forEach(this::mount);
            simulation.after(untilFault(), this::fault);
            simulation.runUntil(running::isEmpty, steps * FAULTY_MILLIS_PER_STEP);
            simulation.heal();
            simulation.runUntil(() -> false, REST_MILLIS);
            assertTrue(running.isEmpty(), "a call never returns");
            assertTrue(supernode.isQuiet(), "a journal or a recall never ends");
            supernode.reference.requireShipped();
            return calls;
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed " + seed + " at " + simulation.millis() + " ms: "
                            + e.toString().replaceAll("\\s+", " ") + "\n" + simulation.story(),
                    e);
        }
    }

    private void mount(int host) {
        ModelMount mount = new ModelMount(host, simulation, mistake, supernode);
        supernode.mounts.add(mount);
        RandomOperations operations = new RandomOperations(simulation.random);
        ModelNames.TREE.forEach(operations::add);
        for (int programs = simulation.random.nextInt(1, 3); programs > 0; programs--) {
            running.add(mount);
            mount.after(pause(), () -> step(mount, operations, steps));
        }
        if (simulation.oneIn(3)) {
            running.add(mount);
            mount.after(pause(), () -> fill(mount, InodeId.ROOT.value(), steps));
        }
        if (sharesFile) {
            running.add(mount);
            mount.after(pause(), () -> save(mount, steps));
        }
    }

    private boolean goesOn(ModelMount mount, int left) {
        if (left == 0 || simulation.isHealed()) {
            running.remove(mount);
            return false;
        }
        calls++;
        return true;
    }

    /** A program that stays within its own new directories, as tar(1) does, and so goes on while its mount is cut off. */
    private void fill(ModelMount mount, long directory, int left) {
        if (!goesOn(mount, left)) {
            return;
        }
        boolean descends = directory == InodeId.ROOT.value() || simulation.oneIn(10);
        NameOperation create = ModelNames.creation(directory, mount.host + "-" + simulation.millis(), descends);
        mount.change(create, outcome -> {
            long next = !outcome.getCreated()
                    ? InodeId.ROOT.value()
                    : descends ? outcome.getInode().getId() : directory;
            mount.after(simulation.random.nextInt(1, 800), () -> fill(mount, next, left - 1));
        });
    }

    /** A program that replaces a file as editors do. All mounts replace the same one, so their renames conflict in a replay. */
    private void save(ModelMount mount, int left) {
        if (!goesOn(mount, left)) {
            return;
        }
        long directory = ModelNames.TREE.get(0).getInode().getId();
        NameOperation create = ModelNames.creation(directory, "new-" + mount.host, false);
        NameOperation rename = NameOperation.newBuilder()
                .setRename(RenameOperation.newBuilder()
                        .setParent(directory)
                        .setName(create.getCreate().getName())
                        .setNewParent(directory)
                        .setNewName(ByteString.copyFromUtf8("shared")))
                .build();
        Runnable next = () -> mount.after(simulation.random.nextInt(1, 2_000), () -> save(mount, left - 1));
        mount.change(create, created -> mount.change(rename, renamed -> next.run()));
    }

    private void step(ModelMount mount, RandomOperations operations, int left) {
        if (!goesOn(mount, left)) {
            return;
        }
        Runnable next = () -> mount.after(pause(), () -> step(mount, operations, left - 1));
        NameOperation operation = operations.next().build();
        if (JournalRules.isLocal(operation) && !simulation.oneIn(10)) {
            mount.change(operation, outcome -> {
                operations.add(outcome);
                next.run();
            });
        } else if (simulation.oneIn(4)) {
            mount.sync(next);
        } else {
            Inode found = supernode.names.anyInode(simulation.random);
            // From now on it also works in what another mount has made.
            operations.add(NameOutcome.newBuilder()
                    .setCreated(found.getId() > 0)
                    .setInode(found)
                    .build());
            mount.list(Math.max(found.getParent(), InodeId.ROOT.value()), next);
        }
    }

    private long pause() {
        return simulation.random.nextInt(1, 20) + (simulation.oneIn(10) ? untilBurst() : 0);
    }

    private long untilBurst() {
        return Math.floorMod(-simulation.millis(), BURST_MILLIS);
    }

    /** Half of the faults come in the middle of a burst. */
    private long untilFault() {
        return simulation.oneIn(2)
                ? untilBurst() + simulation.random.nextInt(1, 200)
                : simulation.random.nextInt(1, 5_000);
    }

    private void fault() {
        if (simulation.isHealed()) {
            return;
        }
        ModelMount mount = supernode.mounts.get(simulation.random.nextInt(supernode.mounts.size()));
        switch (simulation.random.nextInt(5)) {
            case 0 -> {
                mount.crash();
                running.removeIf(mount::equals);
                supernode.mounts.remove(mount);
                simulation.after(SESSION_MILLIS, () -> supernode.names.endSession(mount.session));
                mount(mount.host);
            }
            case 1, 2 -> simulation.cutOff(mount.host, simulation.random.nextInt(50, 5_000));
            default -> supernode.elect();
        }
        simulation.after(untilFault(), this::fault);
    }
}
