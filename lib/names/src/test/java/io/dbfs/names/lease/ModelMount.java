package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.Intent;
import io.dbfs.names.JournalRules;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.FetchEntriesReply;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalReplay;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One life of a mount: a real {@link LeaseHolder} with its messages, and a cache of names in directories of others. */
final class ModelMount {
    private static final long RETRY_MILLIS = 100;
    private static final long RETRY_MILLIS_MAX = 1_600;
    private static final long TICK_MILLIS = 100;
    private static final long DELAY_NANOS = 100_000_000;
    private static final long CACHE_NANOS = 5 * DELAY_NANOS;
    private static final long IDLE_NANOS = 15 * DELAY_NANOS;

    final int host;
    final long session;

    private final Simulation simulation;
    private final Mistake mistake;
    private final ModelSupernode supernode;

    /** Milliseconds of this host's clock in a thousand real ones. */
    private final long clockRate;

    private final Map<Long, Cached> cache = new HashMap<>();

    /** Go on at the next change of the holder, as the threads of a mount do. */
    private final List<Runnable> waiting = new ArrayList<>();

    private @Nullable LeaseHolder holder;
    private boolean shipping;
    private boolean dead;
    private long drops;

    private record Cached(List<EntryRecord> entries, long askedNanos) {}

    ModelMount(int host, Simulation simulation, Mistake mistake, ModelSupernode supernode) {
        this.host = host;
        this.simulation = simulation;
        this.mistake = mistake;
        this.supernode = supernode;
        clockRate = 950L + simulation.random.nextInt(100);
        session = supernode.names.openSession();
        open();
    }

    private long clock() {
        return simulation.nanos() * clockRate / 1_000;
    }

    void crash() {
        dead = true;
    }

    private void wake() {
        waiting.forEach(thread -> after(simulation.random.nextInt(3), thread));
        waiting.clear();
    }

    void after(long millis, Runnable action) {
        simulation.after(millis, () -> {
            if (!dead) {
                action.run();
            }
        });
    }

    /** Repeats a request until one of its answers arrives. */
    private <A> void call(Consumer<Consumer<A>> request, Consumer<A> answer) {
        call(RETRY_MILLIS, request, answer);
    }

    private <A> void call(long timeoutMillis, Consumer<Consumer<A>> request, Consumer<A> answer) {
        boolean[] answered = {false};
        attempt(timeoutMillis, request, () -> answered[0], (A reply) -> {
            if (!answered[0] && !dead) {
                answered[0] = true;
                answer.accept(reply);
            }
        });
    }

    private <A> void attempt(
            long timeoutMillis, Consumer<Consumer<A>> request, BooleanSupplier answered, Consumer<A> answer) {
        if (!answered.getAsBoolean()) {
            simulation.send(host, () -> request.accept(reply -> simulation.send(host, () -> answer.accept(reply))));
            after(
                    timeoutMillis,
                    () -> attempt(Math.min(4 * timeoutMillis, RETRY_MILLIS_MAX), request, answered, answer));
        }
    }

    private void ask(Supplier<JournalReply> request, Consumer<JournalReply> answer) {
        call(reply -> reply.accept(request.get()), answer);
    }

    private void open() {
        ask(() -> supernode.open(session), reply -> {
            LeaseHolder opened = new LeaseHolder(reply, this::clock, this::clock);
            holder = opened;
            supernode.reference.opened(opened);
            renew(opened);
            tick(opened);
        });
    }

    private boolean succeeded(LeaseHolder of, JournalReply reply) {
        if (reply.getRefusal().getErrno() == Errno.ESTALE.code() && of.equals(holder) && !of.isRevoked()) {
            of.revoked();
            replay(of);
        }
        wake();
        return !reply.hasRefusal() && !of.isRevoked();
    }

    /** Sends the rest of a revoked journal, and opens a new one. */
    private void replay(LeaseHolder of) {
        LeaseJournal journal = of.journal();
        JournalBatch batch = journal.batch(journal.applied() + simulation.random.nextInt(4)).message().toBuilder()
                .setReplay(JournalReplay.newBuilder().setHost("host" + host))
                .build();
        List<Long> files =
                journal.pending().stream().map(LeaseJournal.Pending::newFile).toList();
        Runnable names = () -> this.<JournalReply>call(reply -> supernode.replay(batch, reply), reply -> {
            if (reply.hasRefusal()) {
                assertTrue(
                        journal.pending().stream().noneMatch(LeaseJournal.Pending::isChange),
                        "a pause has lost changes");
            } else {
                for (LeaseJournal.Pending lost : of.replayed(reply.getJournal())) {
                    assertFalse(lost.entry().getDecided().getOperation().hasCreate(), "a new file was not saved");
                }
            }
            if (!reply.hasRefusal() && journal.applied() < journal.length()) {
                replay(of);
            } else {
                holder = null;
                open();
                wake();
            }
        });
        this.<Boolean>call(reply -> reply.accept(supernode.contents.addAll(files)), stored -> names.run());
    }

    private void renew(LeaseHolder of) {
        if (of.isRevoked()) {
            return;
        }
        if (!of.isActive()) {
            waiting.add(() -> renew(of));
            return;
        }
        long sent = clock();
        boolean waits = of.validNanos() > 2 * LeaseTimes.POLL.toNanos();
        this.<JournalReply>call(
                LeaseTimes.POLL.toMillis() + RETRY_MILLIS,
                reply -> supernode.keep(of.journal().id(), waits, reply),
                reply -> {
                    if (succeeded(of, reply)) {
                        of.renewed(reply, sent);
                        shipDue(of);
                        renew(of);
                    }
                });
    }

    private void tick(LeaseHolder of) {
        if (!of.equals(holder)) {
            return;
        }
        of.giveBackIdle(IDLE_NANOS);
        shipDue(of);
        if (of.isActive()) {
            after(TICK_MILLIS, () -> tick(of));
        } else {
            waiting.add(() -> tick(of));
        }
    }

    private void shipDue(LeaseHolder of) {
        ship(of, of.journal().due(clock(), DELAY_NANOS));
    }

    private void ship(LeaseHolder of, long upTo) {
        if (shipping || of.isRevoked() || upTo <= of.journal().applied()) {
            return;
        }
        shipping = true;
        LeaseJournal.Batch batch = of.journal().batch(upTo);
        List<Long> files = of.journal().pending().stream()
                .map(LeaseJournal.Pending::newFile)
                .filter(file -> file <= batch.newestFile())
                .toList();
        Runnable names = () -> ask(() -> supernode.ship(batch.message()), reply -> {
            shipping = false;
            if (succeeded(of, reply)) {
                of.received(reply);
            }
        });
        this.<Boolean>call(reply -> reply.accept(supernode.contents.addAll(files)), stored -> names.run());
        if (mistake == Mistake.NAMES_BEFORE_CONTENTS) {
            names.run();
        }
    }

    /** Goes on when the journal so far is shipped or lost; at once if {@code skipping} is the planted mistake. */
    private void flush(Mistake skipping, Runnable then) {
        if (holder == null || mistake == skipping) {
            then.run();
        } else {
            flush(holder, holder.journal().length(), then);
        }
    }

    private void flush(LeaseHolder of, long upTo, Runnable then) {
        if (!of.equals(holder) || (!of.isRevoked() && of.journal().applied() >= upTo)) {
            then.run();
        } else {
            ship(of, upTo);
            waiting.add(() -> flush(of, upTo, then));
        }
    }

    /** fsync(2). */
    void sync(Runnable done) {
        LeaseHolder of = holder;
        long length = of == null ? 0 : of.journal().length();
        flush(Mistake.SYNC_WITHOUT_ANSWER, () -> {
            if (of != null && supernode.reference.isOpen(of)) {
                assertTrue(
                        supernode.table().journal(of.journal().id()).getApplied() >= length, "synced, but not durable");
            }
            done.run();
        });
    }

    private void acquire(LeaseHolder of, long lease, Runnable then) {
        long other = ModelNames.TREE
                .get(simulation.random.nextInt(ModelNames.TREE.size()))
                .getInode()
                .getId();
        List<Long> further = simulation.oneIn(4) && of.request(other) ? List.of(other) : List.of();
        wake();
        flush(Mistake.GRANT_OVERTAKES_RETURN, () -> {
            long sent = clock();
            this.<JournalReply>call(reply -> supernode.acquire(of.journal().id(), lease, further, reply), reply -> {
                if (succeeded(of, reply)) {
                    of.granted(lease, reply, sent);
                    if (mistake == Mistake.LATE_GRANT_ACCEPTED && of.request(lease)) {
                        of.granted(lease, reply, sent);
                    }
                } else {
                    of.notGranted(lease);
                }
                further.forEach(along -> of.answered(along, reply, sent));
                then.run();
            });
        });
    }

    /** Runs {@code local} if the leases cover it, or can be made to; otherwise {@code remote}. */
    private void run(List<Name> names, Consumer<LeaseHolder> local, Runnable remote) {
        LeaseHolder current = holder;
        if (current != null
                && current.isActive()
                && current.validNanos() <= 0
                && mistake != Mistake.HOLDER_IGNORES_ITS_TIME) {
            waiting.add(() -> run(names, local, remote));
            return;
        }
        if (current != null && fetchesOne(current, names, () -> run(names, local, remote))) {
            return;
        }
        try {
            if (current != null) {
                local.accept(current);
                assertTrue(!current.isActive() || supernode.reference.isOpen(current), "a revoked lease was used");
                return;
            }
        } catch (NotLeasedException missing) {
            if (current != null && simulation.random.nextBoolean() && current.request(missing.inode())) {
                acquire(current, missing.inode(), () -> run(names, local, remote));
                return;
            }
        }
        flush(Mistake.DIRECT_REQUEST_OVERTAKES_JOURNAL, remote);
    }

    /** Fetches the first of these names that is unknown under a partial lease; false if there is none. */
    private boolean fetchesOne(LeaseHolder of, List<Name> names, Runnable then) {
        Optional<EntryFetch> missing = names.stream()
                .flatMap(name -> of.missingEntry(name.inode(), name.name()).stream())
                .findFirst();
        missing.ifPresent(fetch ->
                this.<Optional<FetchEntriesReply>>call(reply -> supernode.fetch(fetch.request(), reply), reply -> {
                    reply.ifPresent(entries -> of.fetched(fetch, entries));
                    then.run();
                }));
        return missing.isPresent();
    }

    private static List<Name> namesOf(NameOperation operation) {
        return List.of(
                new Name(
                        operation.getCreate().getParent(), operation.getCreate().getName()),
                new Name(operation.getLink().getParent(), operation.getLink().getName()),
                new Name(
                        operation.getUnlink().getParent(), operation.getUnlink().getName()),
                new Name(
                        operation.getRemoveDirectory().getParent(),
                        operation.getRemoveDirectory().getName()),
                new Name(
                        operation.getRename().getParent(), operation.getRename().getName()),
                new Name(
                        operation.getRename().getNewParent(),
                        operation.getRename().getNewName()));
    }

    void change(NameOperation operation, Consumer<NameOutcome> done) {
        Object id = new Object();
        run(
                namesOf(operation),
                leases -> {
                    NameOutcome outcome = decide(leases, operation);
                    simulation.note(() -> "journal " + leases.journal().id() + ": " + operation + outcome.getRefusal());
                    supernode.reference.changed(operation, outcome);
                    JournalRules.changed(outcome).forEach(inode -> drop(inode.getId()));
                    if (!outcome.hasRefusal()) {
                        supernode.mounts.forEach(ModelMount::checkCache);
                    }
                    done.accept(outcome);
                },
                () -> call(reply -> supernode.execute(id, operation, reply), done));
    }

    private NameOutcome decide(LeaseHolder leases, NameOperation operation) {
        try {
            return leases.decide(Intent.NONE, operation);
        } catch (NotLeasedException missing) {
            long ancestor = missing.inode();
            long target = operation.getRename().getNewParent();
            if (mistake != Mistake.ANCESTORS_NOT_LEASED
                    || target == 0
                    || !leases.covers(target)
                    || leases.names().inode(new InodeId(target)).orElseThrow().getParent() != ancestor
                    || ancestor == operation.getRename().getParent()
                    || !leases.request(ancestor)) {
                throw missing;
            }
            leases.granted(
                    ancestor,
                    JournalReply.newBuilder()
                            .setNames(LeasedRecords.read(supernode.names.reader(), ancestor))
                            .build(),
                    0);
            return decide(leases, operation);
        }
    }

    void list(long directory, Runnable done) {
        long asked = clock();
        long dropsBefore = drops;
        checkCache();
        run(
                List.of(),
                leases -> {
                    supernode.reference.listed(directory, ModelNames.list(leases.names(), directory));
                    done.run();
                },
                () -> this.<List<EntryRecord>>call(reply -> supernode.list(session, directory, reply), entries -> {
                    if (drops == dropsBefore) {
                        cache.put(directory, new Cached(entries, asked));
                    }
                    done.run();
                }));
    }

    /** A program could use any of it now. */
    private void checkCache() {
        cache.values().removeIf(cached -> clock() - cached.askedNanos() > CACHE_NANOS);
        cache.forEach((id, cached) -> supernode.reference.cached(id, cached.entries()));
    }

    /** Invalidates the names of a directory, also those that are being read. */
    void drop(long directory) {
        drops++;
        cache.remove(directory);
    }
}
