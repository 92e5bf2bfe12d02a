package io.dbfs.client.handle;

import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.buffer.HeapBudget.Reservation;
import io.dbfs.common.fs.HandleId;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Assigns numbers to handles, and charges their memory to the users who opened them. Thread-safe. */
public final class Handles<H> {
    private final AtomicLong last = new AtomicLong();
    private final ConcurrentMap<Long, Charged<H>> handles = new ConcurrentHashMap<>();
    private final HeapBudget budget;
    private final HeapBudget.Use use;

    private record Charged<H>(H handle, Reservation memory) {}

    public Handles(HeapBudget budget, HeapBudget.Use use) {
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

    public HandleId add(H handle, Reservation memory) {
        long id = last.incrementAndGet();
        handles.put(id, new Charged<>(handle, memory));
        return new HandleId(id);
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
            throw new FsException(Errno.EBADF, "handle " + id.value() + " is not open");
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
        removed.memory().close();
        return removed.handle();
    }
}
