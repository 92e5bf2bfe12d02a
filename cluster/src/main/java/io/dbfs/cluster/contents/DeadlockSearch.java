package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ContentsTables.LockWait;
import io.dbfs.cluster.contents.state.LockTables;
import io.dbfs.common.InodeId;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.lock.FileLock;
import io.dbfs.machine.lock.FileLock.Owner;
import io.dbfs.machine.lock.LockTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out whether an fcntl lock would wait for its own owner through a chain of waiting owners. It assumes that an owner
 * releases nothing while it waits, which is true for a single-threaded process; POSIX permits the same.
 *
 * <p>The cluster knows every wait that can be part of a cycle, because a mount queues a request itself only if its owner
 * holds no lock. It does not know who holds the locks of a delegated file.
 */
final class DeadlockSearch {
    private static final int HOLDER_PARTS = 1;
    private static final int OWNER_PARTS = 2;

    private final StateReader state;
    private final FileLock request;

    /** Whether every owner of a mount is assumed to hold the locks of the files that are delegated to it. */
    private boolean assumesWorstCase;

    private boolean foundDelegation;

    enum Result {
        NONE,
        DEADLOCK,
        /** The result depends on a delegation, which must be returned first. */
        UNKNOWN
    }

    private DeadlockSearch(StateReader state, FileLock request) {
        this.state = state;
        this.request = request;
    }

    static Result run(StateReader state, LockTable table, FileLock request) {
        if (request.flock()) {
            return Result.NONE;
        }
        DeadlockSearch search = new DeadlockSearch(state, request);
        if (search.findsCycle(table)) {
            return Result.DEADLOCK;
        }
        search.assumesWorstCase = true;
        return search.foundDelegation && search.findsCycle(table) ? Result.UNKNOWN : Result.NONE;
    }

    private boolean findsCycle(LockTable table) {
        Deque<Owner> pending = new ArrayDeque<>(blockers(table, request));
        Set<Owner> seen = new HashSet<>(pending);
        while (!pending.isEmpty() && seen.size() <= ContentsLimits.DEADLOCK_OWNERS_MAX) {
            for (Owner next : awaitedBy(pending.remove())) {
                if (next.equals(request.owner())) {
                    return true;
                }
                if (seen.add(next)) {
                    pending.add(next);
                }
            }
        }
        return false;
    }

    private Set<Owner> awaitedBy(Owner owner) {
        Set<Owner> awaited = new HashSet<>();
        ContentsTables.LOCK_WAITS.scan(state, new LockWait(owner, 0), OWNER_PARTS, file -> {
            LockTable table = LockTables.read(state, new InodeId(file.inode()));
            for (LockTable.Waiting wait : table.waiting()) {
                if (wait.wanted().owner().equals(owner) && !wait.wanted().flock()) {
                    awaited.addAll(blockers(table, wait.wanted()));
                }
            }
            return true;
        });
        return awaited;
    }

    private List<Owner> blockers(LockTable table, FileLock wanted) {
        Optional<LockTable.Delegate> delegate =
                table.delegateOtherThan(wanted.owner().holder());
        if (delegate.isEmpty()) {
            return table.blockers(wanted);
        }
        foundDelegation = true;
        return assumesWorstCase ? waitingOwnersOf(delegate.get().holder()) : List.of();
    }

    private List<Owner> waitingOwnersOf(long holder) {
        if (holder == request.owner().holder()) {
            return List.of(request.owner());
        }
        List<Owner> owners = new ArrayList<>();
        ContentsTables.LOCK_WAITS.scan(state, new LockWait(new Owner(holder, 0), 0), HOLDER_PARTS, wait -> {
            owners.add(wait.owner());
            return owners.size() < ContentsLimits.DEADLOCK_OWNERS_MAX;
        });
        return List.copyOf(owners);
    }
}
