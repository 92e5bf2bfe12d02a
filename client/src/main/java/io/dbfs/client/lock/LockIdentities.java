package io.dbfs.client.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.takeover.LockRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.buffer.HeapBudget.Reservation;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.takeover.KeptRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Maps the kernel's lock owners to numbers used at the cluster. The kernel identifies owners by addresses, which it reuses as
 * soon as a file or process is gone, and before this mount is notified. The numbers here are never reused, so a late request of
 * one owner cannot affect the next.
 *
 * <p>A flock belongs to its open file description, so it is identified by the handle. An fcntl lock belongs to a process (POSIX)
 * or to an open file description (OFD), which the kernel's requests do not distinguish. It is identified by the kernel's number
 * until that owner closes the file (FLUSH), or until the last handle it used is released. Thread-safe.
 */
final class LockIdentities {
    /** Ranges are not charged, because the cluster keeps all but a bounded number of delegated ones. */
    private static final HeapBudget.Use OWNER = new HeapBudget.Use("file lock", 1 << 10, Errno.ENOLCK);

    @GuardedBy("this")
    private long lastNumber;

    @GuardedBy("this")
    private final Map<Key, List<Identity>> byKey = new HashMap<>();

    @GuardedBy("this")
    private final Map<HandleId, Set<Identity>> byHandle = new HashMap<>();

    /** Owners of fcntl locks, by the kernel's number. */
    @GuardedBy("this")
    private final Map<Long, Set<Identity>> processes = new HashMap<>();

    /** Owners that ended with a handle that is being released. */
    @GuardedBy("this")
    private final Map<HandleId, List<Identity>> endedWith = new HashMap<>();

    private record Key(InodeId inode, boolean flock, long id) {}

    /** One owner in one file. Its fields are guarded by the enclosing object. */
    static final class Identity {
        private final Key key;
        private final LockOwners.Owner owner;
        private final LockedFile file;
        private final Reservation memory;
        private final Set<HandleId> handles = new HashSet<>();
        private int pending;
        private boolean retired;
        private boolean ended;
        private KeptRecord record = KeptRecord.NONE;
        /** Completes when the cluster has released the owner's locks; null before the owner ended. */
        private volatile @Nullable CompletableFuture<Void> gone;

        private Identity(Key key, LockOwners.Owner owner, LockedFile file, Reservation memory) {
            this.key = key;
            this.owner = owner;
            this.file = file;
            this.memory = memory;
        }

        LockOwners.Owner owner() {
            return owner;
        }

        LockedFile file() {
            return file;
        }

        /** Records that the owner has ended. The thread that releases its locks completes the future. */
        void ending(CompletableFuture<Void> ending) {
            gone = ending;
        }

        void gone() {
            CompletableFuture<Void> ending = gone;
            if (ending != null) {
                ending.complete(null);
            }
        }
    }

    /** Numbers new owners from {@code firstNumber} on. */
    LockIdentities(long firstNumber) {
        lastNumber = firstNumber;
    }

    private static Key key(LockOwner owner, boolean flock) {
        return new Key(owner.inode(), flock, flock ? owner.handle().value() : owner.id());
    }

    /** Starts a lock request of an owner; {@link #end} must follow. */
    synchronized Identity begin(LockOwner owner, boolean flock, LockedFile file) {
        Key key = key(owner, flock);
        Identity existing = current(key, owner.handle());
        Identity identity = existing == null ? add(key, number(key), file) : existing;
        identity.pending++;
        if (identity.handles.add(owner.handle())) {
            byHandle.computeIfAbsent(owner.handle(), first -> new HashSet<>()).add(identity);
            keep(identity);
        }
        return identity;
    }

    /** Adds an owner of an earlier daemon with those of its handles that are still open. */
    synchronized void restore(LockRecords.InheritedMapping inherited, Set<HandleId> handles, LockedFile file) {
        LockRecords.Mapping mapping = inherited.mapping();
        Identity identity = add(new Key(mapping.inode(), mapping.flock(), mapping.kernelId()), mapping.number(), file);
        identity.retired = mapping.retired();
        identity.record = inherited.record();
        for (HandleId handle : handles) {
            identity.handles.add(handle);
            byHandle.computeIfAbsent(handle, first -> new HashSet<>()).add(identity);
        }
    }

    /** Brings the record of an owner up to date. It is needed after the owner's end for as long as a request may still be granted. */
    @GuardedBy("this")
    private void keep(Identity identity) {
        LockRecords records = identity.file.locks().records();
        if (records.store().isKept()) {
            Key key = identity.key;
            KeptRecord replaced = identity.record;
            identity.record = identity.ended && identity.pending == 0
                    ? KeptRecord.NONE
                    : records.mapped(new LockRecords.Mapping(
                            key.inode(),
                            identity.owner.id(),
                            key.flock(),
                            key.id(),
                            identity.handles,
                            identity.retired));
            replaced.release();
        }
    }

    @GuardedBy("this")
    private Identity add(Key key, long number, LockedFile file) {
        Reservation memory = file.account().reserve(OWNER);
        Identity fresh = new Identity(key, new LockOwners.Owner(key.inode(), number), file, memory);
        byKey.computeIfAbsent(key, first -> new ArrayList<>()).add(fresh);
        if (!key.flock()) {
            processes.computeIfAbsent(key.id(), first -> new HashSet<>()).add(fresh);
        }
        return fresh;
    }

    /** A retired owner is still current for requests through a handle that it used before. */
    @GuardedBy("this")
    private @Nullable Identity current(Key key, HandleId handle) {
        for (Identity identity : byKey.getOrDefault(key, List.of())) {
            if (!identity.retired || identity.handles.contains(handle)) {
                return identity;
            }
        }
        return null;
    }

    /** A process has the same number in all files, which the cluster needs for deadlock detection. */
    @GuardedBy("this")
    private long number(Key key) {
        if (!key.flock()) {
            for (Identity other : processes.getOrDefault(key.id(), Set.of())) {
                if (!other.retired) {
                    return other.owner.id();
                }
            }
        }
        return ++lastNumber;
    }

    /** Ends a request. Returns whether the caller must release its lock, because the owner has ended. */
    synchronized boolean end(Identity identity) {
        identity.pending--;
        if (identity.ended) {
            keep(identity);
        }
        return identity.ended && identity.pending == 0;
    }

    /** The process is being killed, and the kernel may reuse its number soon. */
    synchronized void retire(Identity identity) {
        identity.retired = true;
        keep(identity);
    }

    /** The current owner for the kernel's number, if it has requested any lock. */
    synchronized Optional<Identity> find(LockOwner owner, boolean flock) {
        return Optional.ofNullable(current(key(owner, flock), owner.handle()));
    }

    /**
     * The owner closes a descriptor (FLUSH), which releases its locks on the file, whatever handle they were requested through.
     */
    synchronized List<Identity> closing(LockOwner owner) {
        List<Identity> closed = List.copyOf(byKey.getOrDefault(key(owner, /* flock= */ false), List.of()));
        for (Identity identity : closed) {
            // A pending request came through another descriptor, and may be granted after this one is closed.
            if (identity.pending == 0) {
                forget(identity);
            }
        }
        return closed;
    }

    /** Starts to release a handle. Returns the owners that used no other one; {@link #end} must follow for each. */
    synchronized List<Identity> closing(HandleId handle) {
        List<Identity> ended = new ArrayList<>();
        Set<Identity> users = byHandle.get(handle);
        if (users == null) {
            return ended;
        }
        for (Identity identity : List.copyOf(users)) {
            removeHandle(identity, handle);
            if (identity.handles.isEmpty()) {
                forget(identity);
                identity.pending++;
                ended.add(identity);
            }
        }
        if (!ended.isEmpty()) {
            endedWith.computeIfAbsent(handle, first -> new ArrayList<>()).addAll(ended);
        }
        return ended;
    }

    /** Owners that ended with the handle. Each is returned once. */
    synchronized List<Identity> ended(HandleId handle) {
        List<Identity> ended = endedWith.remove(handle);
        return ended == null ? List.of() : ended;
    }

    @GuardedBy("this")
    private void removeHandle(Identity identity, HandleId handle) {
        identity.handles.remove(handle);
        Set<Identity> users = byHandle.get(handle);
        if (users != null && users.remove(identity) && users.isEmpty()) {
            byHandle.remove(handle);
        }
    }

    @GuardedBy("this")
    private void forget(Identity identity) {
        identity.ended = true;
        identity.memory.close();
        for (HandleId handle : List.copyOf(identity.handles)) {
            removeHandle(identity, handle);
        }
        List<Identity> same = byKey.get(identity.key);
        if (same != null && same.remove(identity) && same.isEmpty()) {
            byKey.remove(identity.key);
        }
        Set<Identity> process = processes.get(identity.key.id());
        if (!identity.key.flock() && process != null && process.remove(identity) && process.isEmpty()) {
            processes.remove(identity.key.id());
        }
        keep(identity);
    }

    /** Whether there are no owners. */
    synchronized boolean isEmpty() {
        return byKey.isEmpty() && byHandle.isEmpty() && endedWith.isEmpty() && processes.isEmpty();
    }
}
