package io.dbfs.client.inode;

import io.dbfs.client.takeover.HandleRecords;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.buffer.HeapBudget.Reservation;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptRecord;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Assigns numbers to handles, and charges their memory to the users who opened them. Thread-safe. */
public final class Handles<H> {
    private final AtomicLong last;
    private final ConcurrentMap<Long, Charged<H>> handles = new ConcurrentHashMap<>();
    private final HeapBudget budget;
    private final HeapBudget.Use use;
    private final HandleRecords records;

    private record Charged<H>(H handle, Reservation memory, KeptRecord record) {}

    public Handles(HeapBudget budget, HeapBudget.Use use, HandleRecords records) {
        this.records = records;
        this.last = new AtomicLong(records.firstNumber());
        this.budget = budget;
        this.use = use;
    }

    /**
     * Reserves the memory of a handle and then runs {@code open}, which must {@link #add} the handle or fail. A refused
     * open therefore creates and truncates nothing.
     */
    public <T> T opening(Caller caller, Function<Reservation, T> open) {
        Reservation memory = budget.account(caller.uid()).reserve(use);
        try {
            return open.apply(memory);
        } catch (RuntimeException e) {
            memory.close();
            throw e;
        }
    }

    public HandleId add(Intent intent, H handle, Reservation memory, HandleRecords.Target target) {
        long id = last.incrementAndGet();
        handles.put(
                id,
                new Charged<>(
                        handle,
                        memory,
                        records.opened(intent, id, memory.account().uid(), target)));
        return new HandleId(id);
    }

    /**
     * Adds a handle of an earlier daemon.
     *
     * @param open runs after the memory was reserved
     * @param release closes the handle. If the kernel has never learned its number, that happens as soon as the repeated request has
     *     opened another one
     */
    public void restore(HandleRecords.Inherited inherited, Supplier<H> open, Consumer<HandleId> release) {
        Reservation memory = budget.account(inherited.uid()).reserve(use);
        handles.put(inherited.id().value(), new Charged<>(open.get(), memory, inherited.record()));
        inherited.unanswered().ifPresent(request -> request.atEnd(() -> release.accept(inherited.id())));
    }

    /** The handle with this number; EBADF if it is not open. */
    public H get(HandleId id) {
        return charged(id).handle();
    }

    /** Returns the account of the user who opened the handle; EBADF if it is not open. */
    public HeapBudget.Account account(HandleId id) {
        return charged(id).memory().account();
    }

    private Charged<H> charged(HandleId id) {
        Charged<H> charged = handles.get(id.value());
        if (charged == null) {
            throw id.value() > 0 && id.value() < records.firstNumber()
                    ? new FsException(Errno.EIO, "handle " + id.value() + " was lost with an earlier daemon")
                    : new FsException(Errno.EBADF, "handle " + id.value() + " is not open");
        }
        return charged;
    }

    public boolean isOpen(HandleId id) {
        return handles.containsKey(id.value());
    }

    @Nullable
    public H remove(HandleId id) {
        Charged<H> removed = handles.remove(id.value());
        if (removed == null) {
            return null;
        }
        removed.record().erase();
        removed.record().release();
        removed.memory().close();
        return removed.handle();
    }
}
