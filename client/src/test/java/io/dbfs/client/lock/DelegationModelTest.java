package io.dbfs.client.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.lock.LockOwners.Owner;
import io.dbfs.client.lock.ModelLockCluster.Cell;
import io.dbfs.client.model.LockCommand;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.Intent;
import io.dbfs.testing.Seeds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random programs on three mounts lock, wait, write and exit, while daemons crash, replies are lost and leases expire. Locks
 * must exclude each other, each holder must read what the previous one wrote, and every wait must end.
 */
@Timeout(300)
final class DelegationModelTest {
    private static final int SEEDS = Integer.getInteger("dbfs.delegation.seeds", 300);
    private static final int STEPS = 400;

    enum Bug {
        NONE,
        RETURN_OMITS_LOCKS,
        RETURN_OMITS_WAITS,
        RETURN_DOES_NOT_COMMIT,
        UNLOCKED_WRITES_ARE_NOT_FENCED,
        DELEGATION_OUTLIVES_LEASE,
        TAKEOVER_FORGETS_DELEGATIONS
    }

    @Test
    void locksExcludeAndPassOnTheirWrites() {
        int local = 0;
        for (int round = 1; round <= SEEDS; round++) {
            local += play(round, Bug.NONE);
        }
        assertTrue(local > SEEDS, "locks that mounts have granted: " + local);
    }

    @ParameterizedTest
    @EnumSource(value = Bug.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aPlantedBugIsFound(Bug bug) {
        assertThrows(AssertionError.class, () -> IntStream.rangeClosed(1, 3_000).forEach(round -> play(round, bug)));
    }

    private static int play(int round, Bug bug) {
        long seed = Seeds.ofRound(round);
        Run run = new Run(seed, bug, round % 3 != 0);
        try {
            run.play();
        } catch (AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + String.join("\n", run.trace), e);
        }
        return run.localGrants;
    }

    private record Request(Cell cell, boolean exclusive, LockWait pending) {}

    private static final class Program {
        final ModelLockMount mount;
        final long number;
        final int expiries;

        /** Whether each lock is exclusive. */
        final Map<Cell, Boolean> held = new LinkedHashMap<>();

        @Nullable
        Request request;

        Program(ModelLockMount mount, long number) {
            this.mount = mount;
            this.number = number;
            this.expiries = mount.expiries;
        }

        Owner owner(InodeId inode) {
            return new Owner(inode, number);
        }

        boolean isVoid() {
            return expiries != mount.expiries;
        }

        @Override
        public String toString() {
            return "program " + number + " on mount " + mount.holder;
        }
    }

    private static final class Run {
        final Random random;
        final boolean faults;
        final ModelLockCluster cluster;
        final List<Program> programs = new ArrayList<>();
        final List<String> trace = new ArrayList<>();
        long lastNumber;
        int localGrants;

        Run(long seed, Bug bug, boolean faults) {
            this.random = new Random(seed);
            this.faults = faults;
            this.cluster = new ModelLockCluster(bug);
            LongStream.rangeClosed(1, 3).forEach(holder -> cluster.mounts.add(new ModelLockMount(cluster, holder)));
        }

        <T> T any(List<T> items) {
            return items.get(random.nextInt(items.size()));
        }

        void play() {
            // One mount at a time does most of the work, so that it obtains delegations.
            ModelLockMount busy = any(cluster.mounts);
            for (int step = 0; step < STEPS; step++) {
                busy = random.nextInt(40) == 0 ? any(cluster.mounts) : busy;
                step(random.nextInt(5) == 0 ? any(cluster.mounts) : busy);
                List.copyOf(programs).forEach(this::collect);
            }
            finish();
        }

        void step(ModelLockMount mount) {
            switch (random.nextInt(20)) {
                case 0 -> tick(1);
                case 1, 2 -> mount.renew();
                case 3, 4, 5 -> {
                    if (!mount.tasks.isEmpty()) {
                        mount.tasks.remove(random.nextInt(mount.tasks.size())).run();
                    }
                }
                case 6 -> attempt(() -> mount.commit(any(ModelLockCluster.FILES)));
                case 7 -> {
                    if (faults) {
                        fault(mount);
                    }
                }
                default -> {
                    if (programsOf(mount).size() < 3) {
                        programs.add(new Program(mount, ++lastNumber));
                    }
                    act(any(programsOf(mount)));
                }
            }
        }

        List<Program> programsOf(ModelLockMount mount) {
            return programs.stream().filter(program -> program.mount == mount).toList();
        }

        void tick(int seconds) {
            trace.add(seconds + " s pass");
            IntStream.range(0, seconds).forEach(second -> cluster.tick());
        }

        void fault(ModelLockMount mount) {
            int kind = mount.partitioned ? 0 : random.nextInt(1, 4);
            trace.add("mount " + mount.holder
                    + List.of(" returns", " loses a reply", " crashes", " is partitioned")
                            .get(kind));
            switch (kind) {
                case 0 -> mount.heal();
                case 1 -> mount.losesNextReply = true;
                case 2 -> crash(mount);
                default -> {
                    mount.partitioned = true;
                    tick(random.nextInt(12));
                }
            }
        }

        void crash(ModelLockMount mount) {
            mount.crash(programsOf(mount).stream()
                    .flatMap(program -> ModelLockCluster.FILES.stream().map(program::owner))
                    .collect(Collectors.toSet()));
            for (Program program : programsOf(mount)) {
                Request request = program.request;
                if (request != null) {
                    program.request = null;
                    lock(program, request.cell(), request.exclusive(), true);
                }
            }
        }

        void act(Program program) {
            int choice = random.nextInt(10);
            if (program.request != null) {
                if (choice == 0) {
                    trace.add(program + " is interrupted");
                    program.request.pending().cancel();
                }
            } else if (program.isVoid() || choice == 0) {
                exit(program);
            } else if (choice < 7 && !program.held.isEmpty()) {
                unlock(program, any(List.copyOf(program.held.keySet())));
            } else {
                Cell cell = new Cell(any(ModelLockCluster.FILES), random.nextInt(3));
                // A deadlock that includes a flock is not detected, so programs avoid it.
                boolean mayWait =
                        program.held.keySet().stream().noneMatch(held -> held.index() == 0 || cell.index() == 0);
                if (cell.index() != 0 || !program.held.containsKey(cell)) {
                    lock(program, cell, random.nextInt(3) > 0, mayWait && random.nextBoolean());
                }
            }
        }

        void lock(Program program, Cell cell, boolean exclusive, boolean waits) {
            trace.add(program + (waits ? " awaits " : " tries ") + cell + (exclusive ? " exclusive" : " shared"));
            ModelLockMount mount = program.mount;
            InodeId inode = cell.inode();
            program.held.computeIfPresent(cell, (same, before) -> before && exclusive);
            try {
                if (mount.locks.delegations().usable(inode).isEmpty()
                        || !mount.backlog(inode).isDone()) {
                    mount.commit(inode);
                }
                program.request = new Request(
                        cell,
                        exclusive,
                        mount.locks.acquire(
                                Intent.NONE,
                                program.owner(inode),
                                new LockCommand.Acquire(inode, program.number, cell.lock(exclusive), waits)));
            } catch (FsException e) {
                trace.add("  " + e.errno());
                if (e.errno() == Errno.EAGAIN || e.errno() == Errno.EDEADLK) {
                    assertEquals(waits, e.errno() == Errno.EDEADLK);
                    assertTrue(faults || isWanted(cell, program), "a free lock was refused");
                } else {
                    assertTrue(faults, e::toString);
                    exit(program);
                }
            }
        }

        boolean isWanted(Cell cell, Program except) {
            return programs.stream()
                    .filter(other -> other != except)
                    .anyMatch(other -> other.held.containsKey(cell)
                            || (other.request != null && other.request.cell().equals(cell)));
        }

        /** Delivers the outcome of a request to its program. */
        void collect(Program program) {
            Request request = program.request;
            if (request == null || !request.pending().granted().isDone()) {
                return;
            }
            program.request = null;
            if (request.pending().granted().isCompletedExceptionally() || program.isVoid()) {
                exit(program);
                return;
            }
            Cell cell = request.cell();
            trace.add(program + " has " + cell);
            localGrants += request.pending().granted().join().local() ? 1 : 0;
            for (Program other : programs) {
                Boolean exclusive = (other == program || other.isVoid()) ? null : other.held.get(cell);
                assertTrue(
                        exclusive == null || !(exclusive || request.exclusive()), () -> other + " also has the lock");
            }
            program.held.put(cell, request.exclusive());
            // Reads and writes fail while another program on the mount has not noticed the loss of its lock.
            if (attempt(() -> program.mount.locks.ledger().requireKept(cell.inode()))) {
                assertEquals(
                        cluster.expected.getOrDefault(cell, 0L), program.mount.read(cell), "the value under the lock");
                if (request.exclusive()) {
                    program.mount.write(cell, ++lastNumber);
                    cluster.expected.put(cell, lastNumber);
                }
            }
        }

        void unlock(Program program, Cell cell) {
            trace.add(program + " unlocks " + cell);
            ModelLockMount mount = program.mount;
            InodeId inode = cell.inode();
            program.held.remove(cell);
            if (!mount.locks.unlockBefore(inode, mount.committed(inode))) {
                attempt(() -> mount.commit(inode));
            }
            attempt(() -> mount.locks.release(
                    program.owner(inode),
                    new LockCommand.Release(inode, program.number, cell.lock(true)),
                    mount.backlog(inode)));
        }

        void exit(Program program) {
            trace.add(program + " exits");
            programs.remove(program);
            for (InodeId inode : ModelLockCluster.FILES) {
                attempt(() -> program.mount.commit(inode));
                attempt(() -> program.mount.locks.releaseOwner(program.owner(inode), program.mount.backlog(inode)));
            }
        }

        boolean attempt(Runnable call) {
            try {
                call.run();
                return true;
            } catch (FsException e) {
                trace.add("  " + e.errno());
                assertTrue(faults, e::toString);
                return false;
            }
        }

        void finish() {
            cluster.mounts.forEach(ModelLockMount::heal);
            for (int second = 0; second < 25; second++) {
                programs.stream()
                        .filter(program -> program.request == null)
                        .toList()
                        .forEach(this::exit);
                cluster.mounts.forEach(mount -> ModelLockCluster.FILES.forEach(mount::commit));
                cluster.tick();
                cluster.mounts.forEach(ModelLockMount::runTasks);
                List.copyOf(programs).forEach(this::collect);
            }
            assertEquals(List.of(), programs, "programs that still wait");
            cluster.expected.forEach((cell, value) -> assertEquals(value, cluster.committed.getOrDefault(cell, 0L)));
            ModelLockCluster.FILES.forEach(inode -> assertTrue(
                    cluster.machine.table(inode.value()).isEmpty(),
                    () -> "locks are left: "
                            + cluster.machine.table(inode.value()).toRecord()));
            cluster.mounts.forEach(mount -> assertEquals(0, mount.keptRecords(), "records of mount " + mount.holder));
        }
    }
}
