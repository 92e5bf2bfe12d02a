package io.dbfs.client.lock;

import io.dbfs.common.InodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The owners that hold or request locks at one cluster, and those that lost theirs. Guarded by its owner. */
final class LockOwners {
    /** A number that is never assigned to a program. */
    static final long NO_OWNER = 0;

    private final Map<Owner, Uses> owners = new HashMap<>();
    /** Owners that lost their locks and have not been notified yet. */
    private final Set<Owner> lost = new HashSet<>();

    /** The number of owners with granted locks in each file. Every commit asks for it. */
    private final Map<InodeId, Integer> holdersByFile = new HashMap<>();

    /** The number of owners in {@link #lost} for each file. Every read and write asks for it. */
    private final Map<InodeId, Integer> lostByFile = new HashMap<>();

    /** The number of files in which each owner has granted locks. */
    private final Map<Long, Integer> filesByOwner = new HashMap<>();

    /** An owner in one file. */
    record Owner(InodeId inode, long id) {}

    /** Pending requests of an owner, and the number of locks granted to it. */
    private static final class Uses {
        private final HeldRanges ranges = new HeldRanges();
        private int pending;
        private long grants;
    }

    /** Starts a lock request; {@link #end} must follow. */
    void begin(Owner owner) {
        owners.computeIfAbsent(owner, first -> new Uses()).pending++;
    }

    /** Ends a lock request. */
    void end(Owner owner, boolean granted) {
        Uses uses = owners.get(owner);
        if (uses == null) {
            return;
        }
        uses.pending--;
        if (granted && uses.grants++ == 0) {
            countHolder(owner, 1);
        }
        if (uses.pending == 0 && uses.grants == 0) {
            owners.remove(owner);
        }
    }

    /** Returns the ranges that were confirmed to an owner; empty if it has no lock or request. */
    Optional<HeldRanges> ranges(Owner owner) {
        return Optional.ofNullable(owners.get(owner)).map(uses -> uses.ranges);
    }

    /** Whether the owner has a pending request. */
    boolean hasPending(Owner owner) {
        Uses uses = owners.get(owner);
        return uses != null && uses.pending > 0;
    }

    /** Number of locks granted to the owner; negative if it certainly holds none. */
    long grants(Owner owner) {
        Uses uses = owners.get(owner);
        return uses == null ? -1 : uses.grants;
    }

    /** Removes the owner, unless more was granted or requested since {@code grants} was read. */
    void forget(Owner owner, long grants) {
        Uses uses = owners.get(owner);
        if (uses != null && uses.pending == 0 && uses.grants == grants) {
            owners.remove(owner);
            if (grants > 0) {
                countHolder(owner, -1);
            }
        }
    }

    boolean isEmpty() {
        return owners.isEmpty();
    }

    /** Whether any owner holds a lock. */
    boolean hold() {
        return !holdersByFile.isEmpty();
    }

    /** Whether any owner holds a lock on this file. */
    boolean hold(InodeId inode) {
        return holdersByFile.containsKey(inode);
    }

    /** Whether the owner with this number may hold a lock on any file. */
    boolean holdsAny(long number) {
        return filesByOwner.containsKey(number);
    }

    /** Marks all locks as lost. */
    void loseAll() {
        owners.forEach((owner, uses) -> {
            if (uses.grants > 0) {
                if (lost.add(owner)) {
                    count(lostByFile, owner.inode(), 1);
                }
                uses.grants = 0;
            }
        });
        holdersByFile.clear();
        filesByOwner.clear();
        owners.values().removeIf(uses -> uses.pending == 0);
    }

    int lostCount() {
        return lost.size();
    }

    boolean isLost(Owner owner) {
        return lost.contains(owner);
    }

    /** Whether an owner lost its locks on this file and has not been notified yet. */
    boolean isLost(InodeId inode) {
        return lostByFile.containsKey(inode);
    }

    /** Returns whether the owner lost its locks, and clears that state, because the caller reports it. */
    boolean takeLost(Owner owner) {
        boolean wasLost = lost.remove(owner);
        if (wasLost) {
            count(lostByFile, owner.inode(), -1);
        }
        return wasLost;
    }

    private void countHolder(Owner owner, int change) {
        count(holdersByFile, owner.inode(), change);
        count(filesByOwner, owner.id(), change);
    }

    private static <K> void count(Map<K, Integer> counts, K key, int change) {
        counts.merge(key, change, (old, added) -> old + added == 0 ? null : old + added);
    }
}
