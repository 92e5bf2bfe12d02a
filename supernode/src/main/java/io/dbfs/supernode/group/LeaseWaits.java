package io.dbfs.supernode.group;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.SessionId;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateView;
import io.dbfs.names.lease.LeaseRecalls;
import io.dbfs.names.state.LeaseConflicts;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.JournalState;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Recalls the directory leases that conflict with a request, and then retries the request. Thread-safe; never blocks.
 */
final class LeaseWaits {
    /** After this time, the request fails with EAGAIN, before its client considers this process dead. */
    private static final long WAIT_MILLIS = 3_500;

    private final ReplicatedGroup group;
    private final LongSupplier nanoTime;
    private LeaseRecalls recalls;
    private long term;

    /** Ends an attempt that needs these leases. */
    static final class Conflict extends RuntimeException {
        private final Collection<Long> leases;

        Conflict(Collection<Long> leases) {
            super(null, null, false, false);
            this.leases = leases;
        }
    }

    LeaseWaits(ReplicatedGroup group, LongSupplier nanoTime) {
        this.group = group;
        this.nanoTime = nanoTime;
        recalls = new LeaseRecalls(nanoTime);
    }

    /** Returns the recalls of the current term. */
    synchronized LeaseRecalls recalls() {
        long now = group.leadership().term();
        if (term != now) {
            term = now;
            recalls = new LeaseRecalls(nanoTime);
        }
        return recalls;
    }

    /** Makes attempts until one does not fail with a {@link Conflict}. */
    <R> CompletableFuture<R> retrying(Supplier<CompletableFuture<R>> attempt) {
        return retrying(attempt, ServedRequest.current());
    }

    private <R> CompletableFuture<R> retrying(Supplier<CompletableFuture<R>> attempt, @Nullable ServedRequest request) {
        return attempt.get()
                .exceptionallyCompose(failure -> failure.getCause() instanceof Conflict conflict
                        ? recall(conflict.leases, request).thenCompose(returned -> retrying(attempt, request))
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Void> recall(Collection<Long> leases, @Nullable ServedRequest request) {
        CompletableFuture<Void> returned;
        try (StateView view = group.view(KvStore.NEWEST)) {
            LeaseTable table = new NamesReader(view).leases();
            returned = recalls().recall(table, leases);
            List<Long> sessions = leases.stream()
                    .map(table::holder)
                    .distinct()
                    .filter(journal -> journal != LeaseTable.NOBODY)
                    .map(journal -> table.journal(journal).getSession())
                    .toList();
            ServedRequest.run(request, () -> ServedRequest.waitFor(new Recall(returned, sessions)));
        }
        // A lease may have been returned since that view was taken.
        update();
        return returned.orTimeout(WAIT_MILLIS, TimeUnit.MILLISECONDS).exceptionally(late -> {
            throw new FsException(Errno.EAGAIN, "a mount has not returned its directory lease yet; see: dbfs slow");
        });
    }

    /** As {@link LeaseRecalls#barrier}; also completes after some seconds, so that one mount cannot block all readers. */
    CompletableFuture<Void> barrier(List<JournalState> journals) {
        return recalls()
                .barrier(journals, ThreadLocalRandom.current().nextLong(Long.MIN_VALUE, 0))
                .completeOnTimeout(null, WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** As {@link #barrier}, and completes with the sessions whose journals may have entries that the state lacks. */
    CompletableFuture<List<SessionId>> unflushed(List<JournalState> journals) {
        Set<Long> missing = ConcurrentHashMap.newKeySet();
        List<CompletableFuture<Void>> barriers = new ArrayList<>();
        for (JournalState journal : journals) {
            if (journal.getLeases() > 0 || journal.getRevokedNanos() != 0) {
                missing.add(journal.getSession());
                if (journal.getRevokedNanos() == 0 && recalls().isResponsive(journal.getId())) {
                    barriers.add(recalls()
                            .barrier(
                                    List.of(journal),
                                    ThreadLocalRandom.current().nextLong(Long.MIN_VALUE, 0))
                            .thenRun(() -> missing.remove(journal.getSession())));
                }
            }
        }
        return CompletableFuture.allOf(barriers.toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .thenApply(done -> missing.stream().map(SessionId::new).toList());
    }

    /** Resumes the requests whose leases have been returned. */
    void update() {
        if (!recalls().isRecalling()) {
            // A view would wait for the last commit to be written to the store.
            return;
        }
        try (StateView view = group.view(KvStore.NEWEST)) {
            recalls().update(new NamesReader(view).leases());
        }
    }

    /** Runs a query, unless it needs a lease that another session holds. */
    static <R> R answer(NamesReader names, long session, Function<NamesReader, R> question) {
        if (names.namespace().getJournals() == 0) {
            return question.apply(names);
        }
        LeaseConflicts conflicts = LeaseConflicts.ofReader(names.leases(), session);
        try {
            R answer = question.apply(names.observed(conflicts));
            requireNone(conflicts.leases());
            return answer;
        } catch (FsException refused) {
            requireNone(conflicts.leases());
            throw refused;
        }
    }

    static void requireNone(Collection<Long> conflicts) {
        if (!conflicts.isEmpty()) {
            throw new Conflict(conflicts);
        }
    }

    private record Recall(CompletableFuture<Void> returned, Collection<Long> sessions) implements RequestWait {
        @Override
        public String describe() {
            return returned.isDone() ? "" : "the recall of a directory lease";
        }
    }
}
