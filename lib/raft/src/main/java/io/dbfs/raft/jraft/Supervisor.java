package io.dbfs.raft.jraft;

import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.machine.ReplicaHealth;
import io.dbfs.machine.ReplicaHealth.State;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.raft.DamagedStorageException;
import io.dbfs.raft.jraft.peer.VoteGate;
import io.dbfs.raft.jraft.storage.ReplicaFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica open. After a disk failure or a full disk it is reopened once there is space, with increasing delays. Damaged
 * storage is set aside and refilled by the other members if possible ({@link RefillPolicy}, {@link VoteGate}). If the replica
 * cannot be reopened, this is reported once, so that the process ends. All work is done by one dedicated thread.
 */
final class Supervisor {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    /** The time between attempts with less than {@link ReplicaSpace#WORKING_BYTES}. */
    private static final Duration SHORT_OF_SPACE_RETRY = Duration.ofSeconds(30);

    private static final Duration SPACE_POLL = Duration.ofSeconds(1);
    private static final Duration REFILL_POLL = Duration.ofMillis(200);
    /** Number of election timeouts after which no message that this replica sent before its data loss is still in transit. */
    private static final int SETTLE_TIMEOUTS = 10;

    private static final long CLOSE_TIMEOUT_SECONDS = 30;

    /** Opens the replica once. */
    @FunctionalInterface
    interface Opener {
        JRaftGroup open(List<Member> initialMembers, LeadershipPublisher.FailureListener failures) throws IOException;
    }

    private final ReplicaSpec spec;
    private final String name;
    private final Opener opener;
    private final ReplicaFiles files;
    private final LongSupplier nanoTime;
    private final Runnable released;
    private final SupervisedGroup group;
    private final ReopenPolicy reopen = new ReopenPolicy();
    private final ScheduledExecutorService thread;

    private @Nullable JRaftGroup open;
    private @Nullable CommitIndexQuery query;
    private long openedNanos;
    private long nextShortAttemptNanos;
    private boolean waitsForSpace;
    private volatile boolean closed;

    /** @param released called after the replica has been closed permanently */
    Supervisor(ReplicaSpec spec, Opener opener, InstantSource clock, LongSupplier nanoTime, Runnable released) {
        this.spec = spec;
        this.name = spec.config().groupId() + "@" + spec.config().raftAddress();
        this.opener = opener;
        this.group = new SupervisedGroup(spec.config(), this::close);
        this.files = new ReplicaFiles(spec.config().directory(), spec.state(), clock);
        this.nanoTime = nanoTime;
        this.nextShortAttemptNanos = nanoTime.getAsLong();
        this.released = released;
        this.thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("raft-supervisor-" + name));
    }

    /**
     * Opens the replica for the first time.
     *
     * @throws IOException if it can neither be opened nor refilled; the message is one line, and the replica is closed
     */
    ReplicatedGroup start() throws IOException {
        try {
            thread.submit(() -> {
                        first();
                        return null;
                    })
                    .get();
            return group;
        } catch (ExecutionException e) {
            close();
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close();
            throw new IOException("interrupted while opening the replica " + name, e);
        }
    }

    private void first() throws IOException {
        try {
            open();
        } catch (DamagedStorageException e) {
            Optional<String> hopeless = refill(e);
            if (hopeless.isPresent()) {
                throw new IOException(hopeless.get(), e);
            }
        }
    }

    /** Opens the replica, or first starts to refill it. */
    private void open() throws IOException {
        long usable = spec.usableBytes().getAsLong();
        if (usable < ReplicaSpace.WORKING_BYTES) {
            if (tryOpenShortOfSpace()) {
                return;
            }
            halted("the file system of " + spec.config().directory() + " has " + (usable >> 20)
                    + " MiB left (expected: " + (ReplicaSpace.WORKING_BYTES >> 20) + " MiB or more)");
            if (!waitsForSpace) {
                LOG.error(
                        "replica {} is waiting for disk space: {}",
                        name,
                        group.health().detail());
            }
            waitsForSpace = true;
            later(SPACE_POLL, this::tryOpen);
            return;
        }
        waitsForSpace = false;
        if (files.isRefilling()) {
            beginRefill();
            return;
        }
        openWith(spec.config().initialMembers());
        group.setHealth(ReplicaHealth.RUNNING);
    }

    /**
     * Deleting files may be the only way to free space, and needs this replica. It can run for a while
     * on a disk that is almost full. A failure is attributed to the lack of space, and neither ends the process nor sets data aside.
     */
    private boolean tryOpenShortOfSpace() {
        if (files.isRefilling() || nanoTime.getAsLong() - nextShortAttemptNanos < 0) {
            return false;
        }
        postponeShortAttempt();
        try {
            openWith(spec.config().initialMembers());
        } catch (IOException | RuntimeException e) {
            LOG.warn("replica {} cannot be opened while its disk is almost full: {}", name, e.toString());
            closeOpen();
            return false;
        }
        waitsForSpace = false;
        group.setHealth(ReplicaHealth.RUNNING);
        return true;
    }

    private void postponeShortAttempt() {
        nextShortAttemptNanos = nanoTime.getAsLong() + SHORT_OF_SPACE_RETRY.toNanos();
    }

    private void openWith(List<Member> initialMembers) throws IOException {
        JRaftGroup[] opened = new JRaftGroup[1];
        opened[0] = opener.open(initialMembers, (what, cause) -> soon(() -> failed(opened[0], what, cause)));
        open = opened[0];
        openedNanos = nanoTime.getAsLong();
        group.use(opened[0]);
        files.storeMembers(opened[0].members());
        checkStorage(opened[0]);
    }

    /** Repeats until this replica is closed. */
    private void checkStorage(JRaftGroup replica) {
        if (replica == open) {
            replica.checkStorage();
            later(spec.config().snapshots().checkPeriod(), () -> checkStorage(replica));
        }
    }

    private void tryOpen() {
        try {
            open();
            if (open != null && group.health().state() == State.RUNNING) {
                LOG.info("replica {} has been reopened", name);
            }
        } catch (DamagedStorageException e) {
            damaged(e);
        } catch (IOException | RuntimeException e) {
            retry(e.getMessage() == null ? e.toString() : e.getMessage(), Duration.ZERO, e);
        }
    }

    /** An open replica has stopped participating. */
    private void failed(@Nullable JRaftGroup which, String what, @Nullable Throwable cause) {
        if (which == null || which != open) {
            return;
        }
        Duration ran = Duration.ofNanos(nanoTime.getAsLong() - openedNanos);
        closeOpen();
        DamagedStorageException damage = DamagedStorageException.in(cause);
        if (damage != null) {
            damaged(damage);
            return;
        }
        postponeShortAttempt();
        if (isShortOfSpace()) {
            // This does not count as an attempt, because ending the process would not help.
            halted(rootMessage(what, cause));
            LOG.error("replica {} has halted: {}", name, group.health().detail());
            later(SPACE_POLL, this::tryOpen);
        } else {
            retry(rootMessage(what, cause), ran, cause);
        }
    }

    private boolean isShortOfSpace() {
        try {
            return spec.usableBytes().getAsLong() < ReplicaSpace.WORKING_BYTES;
        } catch (UncheckedIOException e) {
            LOG.warn("cannot read the free space of replica {}: {}", name, e.toString());
            return false;
        }
    }

    private void retry(String what, Duration ran, @Nullable Throwable cause) {
        halted(what);
        reopen.failed(ran)
                .ifPresentOrElse(
                        delay -> {
                            LOG.error("replica {} will be reopened in {} s: {}", name, delay.toSeconds(), what, cause);
                            later(delay, this::tryOpen);
                        },
                        () -> fatal("replica " + name + " cannot be opened: " + what));
    }

    private void damaged(DamagedStorageException damage) {
        try {
            refill(damage).ifPresent(this::fatal);
        } catch (IOException | RuntimeException e) {
            retry("moving the damaged data aside failed: " + e.getMessage(), Duration.ZERO, e);
        }
    }

    /**
     * Starts to copy all data from the other members; if they cannot provide it, returns the instructions for the administrator.
     */
    private Optional<String> refill(DamagedStorageException damage) throws IOException {
        closeOpen();
        List<Member> stored = files.members();
        List<Member> members = stored.isEmpty() ? spec.config().initialMembers() : stored;
        if (!RefillPolicy.othersSuffice(spec.config().raftAddress(), members)) {
            halted(damage.getMessage());
            return Optional.of(damage.getMessage() + "; " + advice(damage, members));
        }
        files.beginRefill();
        List<Path> moved =
                files.setAside(damage.isIn(ReplicaFiles.vote(spec.config().directory())));
        LOG.error(
                "replica {}: {}; moved aside to {}, and will be refilled from the other replicas",
                name,
                damage.getMessage(),
                moved);
        beginRefill();
        return Optional.empty();
    }

    private String advice(DamagedStorageException damage, List<Member> members) {
        String others = members.size() > 1 ? "the other voters do not form a quorum" : "there is no other member";
        return damage.isIn(spec.state())
                ? others + ": move " + spec.state()
                        + " away and start again, which rebuilds it from the last snapshot and the log"
                : others + ": restore " + spec.config().directory() + " and " + spec.state() + " from a backup";
    }

    private void beginRefill() {
        VoteGate gate = VoteGate.close(spec.config().groupId(), spec.config().raftAddress());
        refilling("is waiting for a leader confirmed by a quorum of the other voters");
        Duration settle = spec.config().electionTimeout().multipliedBy(SETTLE_TIMEOUTS);
        later(settle, () -> askLeader(gate));
    }

    private void askLeader(VoteGate gate) {
        CommitIndexQuery current = query == null ? new CommitIndexQuery(spec.config()) : query;
        query = current;
        OptionalLong commit = gate.leader().isEmpty() ? OptionalLong.empty() : current.ask(gate.leader());
        if (commit.isEmpty()) {
            later(REFILL_POLL, () -> askLeader(gate));
            return;
        }
        endQuery();
        try {
            // The replica receives the membership with the data, and is not part of any quorum until then.
            openWith(List.of());
            refilling("is copying its data from " + gate.leader() + " up to index " + commit.getAsLong());
            LOG.info("replica {} {}", name, group.health().detail());
            awaitFilled(commit.getAsLong());
        } catch (DamagedStorageException e) {
            damaged(e);
        } catch (IOException | RuntimeException e) {
            retry(e.getMessage() == null ? e.toString() : e.getMessage(), Duration.ZERO, e);
        }
    }

    private void awaitFilled(long commit) {
        JRaftGroup filled = open;
        if (filled == null) {
            return;
        }
        if (filled.appliedIndex() < commit) {
            later(REFILL_POLL, () -> awaitFilled(commit));
            return;
        }
        try {
            files.endRefill();
        } catch (IOException e) {
            LOG.warn("cannot clear the refill mark of replica {}: {}", name, e.toString());
            later(SPACE_POLL, () -> awaitFilled(commit));
            return;
        }
        VoteGate.open(spec.config().groupId(), spec.config().raftAddress());
        group.setHealth(ReplicaHealth.RUNNING);
        LOG.info("replica {} has been refilled up to index {}", name, commit);
    }

    private void halted(String detail) {
        group.setHealth(new ReplicaHealth(State.HALTED, detail));
    }

    private void refilling(String detail) {
        group.setHealth(new ReplicaHealth(State.REFILLING, detail));
    }

    private void fatal(String line) {
        LOG.error("{}", line);
        spec.fatal().accept(line);
    }

    private void closeOpen() {
        open = null;
        JRaftGroup left = group.leave();
        if (left != null) {
            left.close();
        }
    }

    private void endQuery() {
        if (query != null) {
            query.close();
            query = null;
        }
    }

    private void soon(Runnable task) {
        later(Duration.ZERO, task);
    }

    private void later(Duration delay, Runnable task) {
        try {
            ScheduledFuture<?> _ = thread.schedule(
                    () -> {
                        if (!closed) {
                            attempt(task);
                        }
                    },
                    delay.toNanos(),
                    TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("supervise {}: closed", name);
        }
    }

    private void attempt(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("supervise {}", name, e);
            fatal("replica " + name + " cannot be supervised: " + e);
            throw e;
        }
    }

    private void close() {
        if (closed) {
            return;
        }
        closed = true;
        CountDownLatch ended = new CountDownLatch(1);
        thread.execute(() -> {
            try {
                closeOpen();
                endQuery();
                VoteGate.open(spec.config().groupId(), spec.config().raftAddress());
            } finally {
                ended.countDown();
            }
        });
        thread.shutdown();
        try {
            if (!ended.await(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("close {}: not done within {} s", name, CLOSE_TIMEOUT_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        released.run();
    }

    private static String rootMessage(String what, @Nullable Throwable cause) {
        Throwable root = cause;
        while (root != null && root.getCause() != null) {
            root = root.getCause();
        }
        return root == null || root.getMessage() == null || what.contains(root.getMessage())
                ? what
                : what + ": " + root.getMessage();
    }
}
