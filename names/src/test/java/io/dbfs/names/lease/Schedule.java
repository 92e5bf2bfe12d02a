package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.names.JournalRules;
import io.dbfs.names.RandomOperations;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Some seconds of three mounts with three programs each, under faults that a seed decides. */
final class Schedule {
    private static final int HOSTS = 3;
    private static final long WORK_MILLIS = 8_000;
    private static final long REST_MILLIS = 12_000;
    private static final long SESSION_MILLIS = 5_000;

    private final long seed;
    private final Mistake mistake;
    private final Simulation simulation;
    private final ModelSupernode supernode;

    /** Once for each program that has not ended. */
    private final List<ModelMount> running = new ArrayList<>();

    Schedule(long seed, Mistake mistake) {
        this.seed = seed;
        this.mistake = mistake;
        simulation = new Simulation(seed);
        supernode = new ModelSupernode(simulation, mistake);
    }

    /** Fails with the last events if anything is wrong. */
    void run() {
        try {
            IntStream.range(0, HOSTS).forEach(this::mount);
            simulation.after(simulation.random.nextInt(2_000), this::fault);
            simulation.runUntil(WORK_MILLIS);
            simulation.heal();
            simulation.runUntil(WORK_MILLIS + REST_MILLIS);
            assertTrue(running.stream().allMatch(ModelMount::isDead), "a call never returns");
            supernode.reference.requireShipped();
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
        for (int i = 0; i < 2; i++) {
            running.add(mount);
            step(mount, operations);
        }
        fill(mount, InodeId.ROOT.value());
    }

    /** A program that stays within its own new directories, as tar(1) does, and so goes on while its mount is cut off. */
    private void fill(ModelMount mount, long directory) {
        if (simulation.millis() >= WORK_MILLIS) {
            return;
        }
        boolean descends = directory == InodeId.ROOT.value() || simulation.random.nextInt(10) == 0;
        CreateOperation.Builder create = CreateOperation.newBuilder()
                .setParent(directory)
                .setName(ByteString.copyFromUtf8(mount.host + "-" + simulation.millis()))
                .setType(descends ? InodeType.DIRECTORY : InodeType.REGULAR);
        mount.change(NameOperation.newBuilder().setCreate(create).build(), outcome -> {
            long next = !outcome.getCreated()
                    ? InodeId.ROOT.value()
                    : descends ? outcome.getInode().getId() : directory;
            mount.after(simulation.random.nextInt(1, 400), () -> fill(mount, next));
        });
    }

    private void step(ModelMount mount, RandomOperations operations) {
        if (simulation.millis() >= WORK_MILLIS) {
            running.remove(mount);
            return;
        }
        Runnable next = () -> mount.after(simulation.random.nextInt(1, 20), () -> step(mount, operations));
        NameOperation operation = operations.next().build();
        if (JournalRules.isLocal(operation)) {
            mount.change(operation, outcome -> {
                operations.add(outcome);
                next.run();
            });
        } else if (simulation.random.nextInt(4) == 0) {
            mount.sync(next);
        } else {
            List<Inode> shipped = supernode.names.reader().inodesAfter(0, Integer.MAX_VALUE);
            Inode found = shipped.get(simulation.random.nextInt(shipped.size()));
            // From now on it also works in what another mount has made.
            operations.add(NameOutcome.newBuilder()
                    .setCreated(found.getId() > 0)
                    .setInode(found)
                    .build());
            mount.list(Math.max(found.getParent(), InodeId.ROOT.value()), next);
        }
    }

    private void fault() {
        if (simulation.millis() >= WORK_MILLIS) {
            return;
        }
        ModelMount mount = supernode.mounts.get(simulation.random.nextInt(HOSTS));
        switch (simulation.random.nextInt(5)) {
            case 0 -> {
                mount.crash();
                supernode.mounts.remove(mount);
                simulation.after(SESSION_MILLIS, () -> supernode.names.endSession(mount.session));
                mount(mount.host);
            }
            case 1, 2 -> simulation.cutOff(mount.host, simulation.random.nextInt(50, 5_000));
            default -> supernode.elect();
        }
        simulation.after(simulation.random.nextInt(200, 4_000), this::fault);
    }
}
